// SPDX-License-Identifier: Apache-2.0
export { Process, ProcessBadge, useProcess } from '../common/index.js';
