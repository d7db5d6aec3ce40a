// SPDX-License-Identifier: Apache-2.0
// The contracts, what every view needs from them, and amounts in both directions.
/** @import { Contract } from './kit.js' */
/** @import { Asset, Funds, Market, Records, Terms, World } from './model.js' */
import { contract, fundsFor, short, t, toUnits, toWhole, who } from './kit.js';
import { limits } from './texts.js';

/**
 * The contracts have one error for all bad input, so the method chooses the limits to explain.
 * @param {string} name @param {string} method @param {unknown[]} args @param {object} [funds]
 * @returns {Promise<any>}
 */
export const call = (name, method, args, funds) =>
  vtchain.call(name, method, args, { ...funds, check: true }).catch((error) => {
    throw error.reason === 'BadInput' ? new Error(limits()[method] ?? limits().other) : error;
  });

/** @type {Contract<Market>} */
export const market = { ...contract('market'), call: (id, ...args) => call('market', id, args) };
/** @type {Contract<Records>} */
export const records = { ...contract('records'), call: (id, ...args) => call('records', id, args) };
export const marketAddress = () => String(vtchain.app.contracts.market?.address);
/** The contract's lists come in pages of this size. */
export const PAGE = 40;
export const DAY_MS = 86_400_000n;

/** @type {World} */
export let world;

/** @param {string} name @returns {Promise<Asset>} */
const assetOf = async (name) => ({ ...(await vtchain.asset(name)), name });

async function loadLenders() {
  /** @type {Terms[]} */
  const all = [];
  for (;;) {
    const page = await market.ask('lenders', all.at(-1)?.lender ?? null);
    all.push(...page);
    if (page.length < PAGE) return all;
  }
}

export async function loadWorld() {
  const [overview, lenders, roles] = await Promise.all([
    market.ask('overview'), loadLenders(),
    vtchain.account ? market.ask('rolesOf', vtchain.account) : [],
  ]);
  const assets = await Promise.all(overview.assets.map(({ asset }) => assetOf(asset)));
  const currency =
    /** @type {Asset} */ (assets.find(({ name }) => name === overview.setup.currency));
  const others = assets.filter((asset) => asset !== currency);
  world = { overview, currency, assets: [currency, ...others], lenders, roles };
}

/** @param {bigint} id */
export const loadDeal = (id) => market.ask('deal', id, BigInt(Date.now()));

/** @param {string} name */
export const assetNamed = (name) => world.assets.find((one) => one.name === name) ?? world.currency;

export const assetOptions = () => world.assets.map(({ name, symbol }) => [name, symbol]);

/** @param {bigint} units */
export const whole = (units, asset = world.currency) => toWhole(units, asset);

/** @param {string} text */
export const units = (text, asset = world.currency) => toUnits(text, asset);

/** An amount with separators, and with two decimals unless it needs more. @param {bigint} value */
export function digits(value, asset = world.currency) {
  const [integer = '0', fraction = ''] = whole(value, asset).split('.');
  const shown = fraction.padEnd(Math.min(2, asset.decimals), '0');
  return BigInt(integer).toLocaleString('en') + (shown && `.${shown}`);
}

/** @param {bigint} value */
export const money = (value, asset = world.currency) => `${digits(value, asset)} ${asset.symbol}`;

/** @param {Funds} held */
export const funds = (held) => money(held.amount, assetNamed(held.asset));

/** @param {number} basisPoints */
export const percent = (basisPoints) => `${(basisPoints / 100).toFixed(2)} %`;

/** @param {string} text A percentage. */
export const basisPoints = (text) => toUnits(text, { id: '', symbol: '%', decimals: 2 });

/** @param {string} text An amount in a credit record. */
export const toCents = (text) => toUnits(text, { ...world.currency, decimals: 2 });

/** @param {bigint} ms */
export const date = (ms) =>
  new Date(Number(ms)).toLocaleDateString(t('en-GB', 'zh-CN'), { dateStyle: 'medium' });

/** @param {string} address */
export const termsOf = (address) => world.lenders.find(({ lender }) => lender === address);

/** A lender chooses its own name, so its address is shown too. @param {string} address */
export function party(address) {
  const name = address !== vtchain.account && termsOf(address)?.name;
  return name ? [`${name} `, short(address)] : who(address);
}

/**
 * Calls a method with funds in the named asset that bring the market an amount of the currency.
 * @param {bigint} amount @param {string} name @param {string} method @param {unknown[]} args
 */
export async function callWithFunds(amount, name, method, args) {
  return call('market', method, args, await fundsFor(amount, world.currency.name, name));
}
