// Keeps the contract's answers, and applies each bid to them from its event. Thousands may watch
// one auction, and they would otherwise all ask the node after every bid.
import { contract } from './kit.js';

/** @import { Contract } from './kit.js' */
/** @import CarAuction from '../contracts/auction/contract' */
/** @import { Lot, NamedBid } from '../contracts/auction/model' */
/**
 * @typedef {{ id: bigint, number: number, bidder: string, name: string, price: bigint,
 *   time: bigint, ends: bigint, minimum: bigint }} BestBid
 */

/** As in the contract. */
export const PAGE_SIZE = 24;
/** These come with a BestBid, or with the end of an auction, and add nothing to it. */
const COMPANIONS = ['BidPlaced', 'Outbid', 'Refunded'];

/** @type {Contract<CarAuction>} */
const node = contract('auction');
/** By method and arguments. @type {Map<string, Promise<unknown>>} */
const answers = new Map();
/** By auction and number. A bid never changes. @type {Map<string, NamedBid>} */
const bids = new Map();

/** @param {string} key @param {Promise<unknown>} answer */
function keep(key, answer) {
  answers.set(key, answer);
  answer.catch(() => answers.get(key) === answer && answers.delete(key));
  return answer;
}

/** @template T @param {string} key @param {() => Promise<T>} load */
function remembered(key, load) {
  return /** @type {Promise<T>} */ (answers.get(key) ?? keep(key, load()));
}

export function forget() {
  answers.clear();
  bids.clear();
}

/** @type {Contract<CarAuction>} */
export const house = {
  ...node,
  ask: (method, ...args) =>
    remembered([method, ...args].join('/'), () => node.ask(method, ...args)),
};

/** A page of an auction's bids, the newest first. @param {bigint} id @param {number} number */
export async function bidsBelow(id, number) {
  const length = Math.min(PAGE_SIZE, number - 1);
  const keyOf = (/** @type {number} */ i) => `${id}/${number - 1 - i}`;
  const known = Array.from({ length }, (_, i) => bids.get(keyOf(i)) ?? []).flat();
  if (known.length === length) return known;
  const page = await node.ask('listBids', id, number);
  page.forEach((bid, i) => bids.set(keyOf(i), bid));
  return page;
}

/** @param {BestBid} event */
function applyBid({ id, number, bidder, name, price, time, ends, minimum }) {
  const best = { bidder, price, time };
  const key = `lot/${id}`;
  const known = /** @type {Promise<Lot> | undefined} */ (answers.get(key));
  if (!known) return;
  bids.set(`${id}/${number}`, { bid: best, name });
  // The answer may come from a later block than the event.
  keep(key, known.then((lot) => lot.auction.bids >= number ? lot
    : { ...lot, minimum, auction: { ...lot.auction, best, ends, bids: number } }));
}

// These listeners come before the kit's, which draw the page.
if (typeof vtchain !== 'undefined') {
  let isExplained = false;
  vtchain.on('event', ({ name, fields }) => {
    const bid = /** @type {BestBid} */ (fields);
    isExplained = true;
    if (COMPANIONS.includes(name)) return;
    // The user's own bid also changes the list of their auctions.
    if (name === 'BestBid' && bid.bidder !== vtchain.account) applyBid(bid);
    else forget();
  });
  vtchain.on('transaction', () => {
    if (!isExplained) forget();
    isExplained = false;
  });
  vtchain.on('change', forget);
  // A certificate ends without an event of this contract.
  addEventListener('hashchange', forget);
}
