// SPDX-License-Identifier: Apache-2.0
// Finds somebody who pays the fee of a payment for an account that cannot.
import { client } from '../common/index.js';
import { certificateOf } from '../enrol/model.js';
import { offerOf } from '../enrol/sponsor.js';
import { unlessRefused, type Chain } from './chains.js';

const APPLICATIONS_MAX = 50;

export interface Sponsor {
  address: string;
  /** The most that it pays for one transaction, in smallest units. */
  feeMax: bigint;
}

/**
 * The owners of applications whose offers cover this account's payments. An offer to one of its
 * roles comes first, since anybody can use up the others.
 */
export async function findSponsors(chain: Chain, account: string): Promise<Sponsor[]> {
  const [list, certificate] = await Promise.all([
    unlessRefused(client(chain.name).call('applications.list', { count: APPLICATIONS_MAX })),
    unlessRefused(certificateOf(chain.name, account)),
  ]);
  const found: Sponsor[] = [];
  for (const address of new Set(list?.items.map(({ owner }) => owner))) {
    const offer = await unlessRefused(offerOf(chain.name, address));
    if (!offer || offer.contracts.length > 0) continue;
    const sponsor = { address, feeMax: offer.feeMax };
    if (!offer.role) found.push(sponsor);
    else if (certificate?.roles.includes(offer.role)) found.unshift(sponsor);
  }
  return found;
}
