// The contract, and the pieces that several views show.
import { house, PAGE_SIZE } from './answers.js';
import { h, paged, short, t, time } from './kit.js';

/** @import { AssetInfo, Child } from './kit.js' */

export { house };

/** @type {Map<string, Promise<AssetInfo>>} */
const assets = new Map();

/** @param {string} id */
export function assetInfo(id) {
  const info = assets.get(id) ?? vtchain.asset(id);
  assets.set(id, info);
  info.catch(() => assets.delete(id));
  return info;
}

/** The accepted currencies as the options of a form. */
export async function currencyOptions() {
  const ids = await house.ask('listCurrencies');
  return Promise.all(ids.map(async (id) => [id, (await assetInfo(id)).symbol]));
}

/** @param {bigint} units @param {string} asset */
export async function money(units, asset) {
  return h('span', { className: 'amount' }, await vtchain.format(units, asset));
}

/** @template Row @param {string} key @param {(rows: Row[]) => Promise<Row[]>} read */
export function list(key, read) {
  return paged(key, PAGE_SIZE, read);
}

/** @param {string} text */
export function empty(text) {
  return h('p', { className: 'empty' }, text);
}

/** Anybody can be admitted under any name, so the address is at hand too.
 * @param {string} address @param {string | undefined} name @returns {Child} */
export function party(address, name) {
  const you = address === vtchain.account && t(' (you)', '（您）');
  return h('span', { title: address }, name ?? short(address), you);
}

/** @param {number} ends */
function timeLeft(ends) {
  const seconds = Math.ceil((ends - Date.now()) / 1000);
  if (seconds <= 0) return t('Closing…', '正在结拍…');
  const days = Math.floor(seconds / 86_400);
  const clock = new Date(seconds * 1000).toISOString().slice(11, 19);
  return days > 0 ? t(`${days} d ${clock} left`, `剩余 ${days} 天 ${clock}`)
    : t(`${clock} left`, `剩余 ${clock}`);
}

/** @param {bigint} ends */
export function countdown(ends) {
  const dateTime = new Date(Number(ends)).toISOString();
  return h('time', { dateTime, title: time(ends) }, timeLeft(Number(ends)));
}

setInterval(() => {
  for (const element of document.querySelectorAll('time')) {
    element.textContent = timeLeft(Date.parse(element.dateTime));
  }
}, 1000);
