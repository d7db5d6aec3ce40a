// SPDX-License-Identifier: Apache-2.0
import { config } from '../common/index.js';

/** The second one has the backup, which no operator may take from a user. */
const ALWAYS = ['overview', 'accounts'];

/** Whether the operator shows this section. The web service's branding.c lists their names. */
export function hasSection(name: string): boolean {
  return ALWAYS.includes(name) || (config.wallet_sections?.includes(name) ?? true);
}
