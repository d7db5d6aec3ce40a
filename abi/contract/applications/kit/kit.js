// Building blocks for an application's page. The application client provides the global `vtchain`;
// the manual's page application-client.md describes it.

const PAGE_SIZE = 12;
const NOTICE_MS = 8000;
const CLICK_MS = 1000;
const MARGIN_SHARE = 100n;

const main = /** @type {HTMLElement} */ (document.querySelector('main'));
const shown = new Map();
let current;
let isDrawing = false;
let isStale = false;
let noticeTimer;
let clickEnd;

/** Chooses the text in the user's language. Call it while rendering. */
export function t(english, chinese) {
  return vtchain.language === 'zh' ? chinese : english;
}

/** Makes an element. A string among the children stays text, whatever it contains. */
export function h(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children.flat(Infinity).filter((child) => child || child === 0));
  return element;
}

export const faint = (...children) => h('p', { className: 'faint' }, children);
export const tag = (text) => h('span', { className: 'tag' }, text);
export const figure = (text) => h('p', { className: 'figure' }, text);
export const number = (value) => value.toLocaleString('en');
export const short = (text) => h('code', { title: text }, `${text.slice(0, 10)}…${text.slice(-6)}`);
export const who = (address) => (address === vtchain.account ? t('You', '您') : short(address));

export function time(ms) {
  /** @type {Intl.DateTimeFormatOptions} */
  const style = { dateStyle: 'medium', timeStyle: 'short' };
  return new Date(Number(ms)).toLocaleString(t('en-GB', 'zh-CN'), style);
}

/** Lists pairs of a label and a value. */
export function facts(...pairs) {
  return h('dl', {}, pairs.map(([label, value]) => [h('dt', {}, label), h('dd', {}, value)]));
}

export function card(title, badge, ...children) {
  return h('article', {}, h('header', {}, h('h2', {}, title), badge), children);
}

/** A table with a row of titles. It scrolls sideways, but on a phone rows with buttons stack. */
export function table(titles, rows) {
  const cell = (content, i) => {
    const element = h('td', {}, content);
    element.dataset.title = titles[i]?.textContent ?? titles[i] ?? '';
    return element;
  };
  return h('div', { className: 'table', tabIndex: 0 }, h('table', {},
    h('thead', {}, h('tr', {}, titles.map((title) => h('th', {}, title)))),
    h('tbody', {}, rows.map((cells) => h('tr', {}, cells.map(cell))))));
}

/** The parts of the address after `#/`, such as ['car', '7']. */
export const route = () => location.hash.slice(2).split('/');
export const link = (path, ...children) => h('a', { href: `#/${path}` }, children);

/** Links to routes, from pairs of a path and a label. */
export function tabs(selected, ...pairs) {
  return h('nav', {}, pairs.map(([path, label]) =>
    h('a', { href: `#/${path}`, ariaCurrent: path === selected ? 'page' : null }, label)));
}

/** Converts text such as '1,250.5' to smallest units, as the wallet reads it. */
export const toUnits = (text, asset) => vtchain.parseAmount(text, asset);

/** Converts smallest units to text, for a form or for the amount of a call. */
export function toWhole(units, { decimals }) {
  const digits = String(units).padStart(decimals + 1, '0');
  const point = digits.length - decimals;
  return `${digits.slice(0, point)}.${digits.slice(point)}`.replace(/\.?0*$/, '');
}

/**
 * Returns the `amount` and `asset` with which a call brings a contract `units` of `currency`. That
 * is exact, with what the chain burns, unless the contract converts another asset. A margin then
 * covers a change of price, as far as the user has it; the contract must return what is left.
 */
export async function fundsFor(units, currency, asset = currency) {
  const price = await vtchain.quote(units, currency, asset);
  let amount = price;
  if (asset !== currency) {
    const balance = await vtchain.balance(await vtchain.connect(), asset);
    const wanted = price + price / MARGIN_SHARE + 1n;
    amount = price <= balance && balance < wanted ? balance : wanted;
  }
  return { amount: toWhole(amount, await vtchain.asset(asset)), asset };
}

/** Gives the methods of a contract in app.ini: `shop.ask('get', 1)`, `shop.call('buy', 1)`. */
export function contract(name) {
  return {
    ask: (method, ...args) => vtchain.ask(name, method, args),
    call: (method, ...args) => vtchain.call(name, method, args, { check: true }),
    pay: (amount, method, ...args) => vtchain.call(name, method, args, { amount, check: true }),
  };
}

// ---- actions ----

function explain(error) {
  return current.errors?.()[error.reason] ?? error.message;
}

function notify(text, className = '') {
  const output = /** @type {HTMLElement} */ (document.querySelector('body > output'));
  Object.assign(output, { className, textContent: text });
  clearTimeout(noticeTimer);
  noticeTimer = setTimeout(() => output.replaceChildren(), NOTICE_MS);
}

/** Something has changed that no event of a contract has to announce. */
function reload() {
  current.forget?.();
  return refresh();
}

/** Runs one piece of work at a time for a button, and shows the result of its transaction. */
async function perform(element, work, onError) {
  if (element.ariaBusy === 'true') return;
  element.ariaBusy = 'true';
  try {
    const { height } = (await work()) ?? {};
    if (height) {
      notify(t(`Confirmed in block ${height}`, `已在区块 ${height} 中确认`));
      reload();
    }
  } catch (error) {
    onError(explain(error));
  }
  element.ariaBusy = 'false';
}

export function button(label, work, className = '') {
  const onclick = () => perform(element, work, (text) => notify(text, 'error'));
  const element = h('button', { type: 'button', className, onclick }, label);
  return element;
}

/**
 * People copy 13,500 as the page prints it, but the reader refuses a lone comma. The field drops it
 * for all to see, unless the browser's language writes decimal commas.
 */
function ungroup({ target }) {
  if ((0.5).toLocaleString() !== '0.5') return;
  target.value = target.value.replace(/^ *([1-9]\d{0,2}),(\d{3}) *$/, '$1$2');
}

/** The kinds of input, with the element's properties and the way to read it. */
const kinds = {
  text: [{ maxLength: 200 }, (text) => text],
  integer: [{ inputMode: 'numeric' }, (text) => BigInt(vtchain.parseNumber(text, 0))],
  decimal: [{ inputMode: 'decimal', onchange: ungroup }, (text) => vtchain.parseNumber(text)],
  address: [{ pattern: ' *[vV][tsTS]1[0-9a-zA-Z]{40} *', placeholder: 'vt1…' }, String],
  date: [{ type: 'date' }, String],
  file: [{ type: 'file' }, (_, element) => element.files[0]],
  images: [{ type: 'file', multiple: true, accept: 'image/*' }, (_, { files }) => [...files]],
  lines: [{ rows: 4 }, (text) => text.split('\n').map((line) => line.trim()).filter(Boolean)],
};

function input({ label, type = 'text', options, optional, value, hint }) {
  const [properties, parse] = kinds[options ? 'text' : type];
  const choices = options && [...(optional ? [['', '']] : []), ...options];
  const element = choices
    ? h('select', {}, choices.map(([key, text]) => h('option', { value: key }, text)))
    : h(type === 'lines' ? 'textarea' : 'input', properties);
  element.required = !optional;
  if (value !== undefined && value !== null) element.value = value;
  return {
    row: h('label', {}, optional ? t(`${label} (optional)`, `${label}（选填）`) : label, element,
      hint && h('small', {}, hint)),
    read() {
      try {
        return element.value.trim() === '' ? null : parse(element.value.trim(), element);
      } catch (error) {
        element.focus();
        const { message } = /** @type {Error} */ (error);
        throw new Error(t(`${label}: ${message}`, `${label}：${message}`), { cause: error });
      }
    },
  };
}

/**
 * Makes a button that opens a form. A field is `{ label, type, options, optional, value }`
 * and perhaps a `hint`. `send` gets the values in order, with null for an empty field.
 */
export function form(title, fields, send, className, label = title) {
  return button(label, () => {
    const inputs = fields.map(input);
    const problem = h('p', { className: 'error', role: 'alert' });
    const submit = h('button', { className: 'main' }, t('Continue', '继续'));
    const onsubmit = (event) => {
      event.preventDefault();
      problem.textContent = '';
      perform(submit, async () => {
        const outcome = await send(...inputs.map(({ read }) => read()));
        dialog.close();
        return outcome;
      }, (text) => (problem.textContent = text));
    };
    const dialog = h('dialog', { ariaLabel: title, onclose: () => dialog.remove() },
      h('form', { onsubmit }, h('h2', {}, title), inputs.map(({ row }) => row), problem,
        h('footer', {}, button(t('Cancel', '取消'), () => dialog.close()), submit)));
    document.body.append(dialog);
    dialog.showModal();
  }, className);
}

// ---- the page ----

/** Shows the items with the ids 1 to `count`, the newest first and a page at a time. */
export async function newest(count, show, empty, key = '') {
  if (count === 0) return h('p', { className: 'empty' }, empty);
  const length = Math.min(count, shown.get(key) ?? PAGE_SIZE);
  const cards = await Promise.all(Array.from({ length }, (_, i) => show(count - i)));
  const more = () => shown.set(key, length + PAGE_SIZE) && refresh();
  return [
    h('div', { className: 'cards' }, cards),
    length < count && h('footer', {}, button(t('Show more', '显示更多'), more)),
  ];
}

/**
 * Reads a list that a contract returns `size` rows at a time. `read` gets the rows so far. Returns
 * the rows to show, and a button for more of them if there may be any.
 */
export async function paged(key, size, read) {
  const rows = [];
  const wanted = shown.get(key) ?? size;
  for (let length = 0; length < wanted && rows.length === length; length += size) {
    rows.push(...await read(rows));
  }
  const showMore = () => shown.set(key, wanted + size) && refresh();
  const more = rows.length >= wanted && h('footer', {}, button(t('Show more', '显示更多'), showMore));
  return { rows, more };
}

/** A button that is replaced while it is pressed loses the click, so drawing waits for that. */
function holdDrawing() {
  clickEnd = new Promise((resolve) => {
    addEventListener('click', () => setTimeout(resolve), { once: true });
    setTimeout(resolve, CLICK_MS);
  });
}

function lookAlikes(element) {
  return /** @type {HTMLElement[]} */ ([...main.querySelectorAll('button, a')])
    .filter(({ textContent }) => textContent === element.textContent);
}

/** Forms are dialogs outside the page, so nobody loses what they typed. */
async function draw() {
  const body = await current.body().catch((error) =>
    h('p', { className: 'error', role: 'alert' }, explain(error)));
  await clickEnd;
  const focused = /** @type {HTMLElement} */ (document.activeElement);
  const place = lookAlikes(focused).indexOf(focused);
  const [title, intro] = current.heading();
  const header = h('header', {}, h('div', {}, h('h1', {}, title), faint(intro)), current.actions?.());
  document.title = title;
  main.replaceChildren(header, h('section', {}, body));
  lookAlikes(focused)[place]?.focus({ preventScroll: true });
}

/** Draws the page again. Changes that come meanwhile share one further drawing. */
export async function refresh() {
  isStale = true;
  if (isDrawing) return;
  for (isDrawing = true; isStale;) {
    isStale = false;
    await draw().catch(reportError);
  }
  isDrawing = false;
}

/**
 * Starts the page, and keeps it current. `heading` returns the title and a sentence, `actions` the
 * buttons beside them, `body` a promise of the content, and `errors` a text for each error name.
 * A page that keeps answers drops them in `forget`.
 */
export function page(parts) {
  if (typeof vtchain === 'undefined') {
    main.textContent = 'Open this page in the application client. 请在应用客户端中打开此页面。';
    return;
  }
  current = parts;
  vtchain.on('change', refresh);
  vtchain.on('transaction', refresh);
  vtchain.on('enrolment', reload);
  // An event that names the user may be her suspension, which the client then shows.
  vtchain.on('event', ({ fields }) => Object.values(Object(fields)).includes(vtchain.account ?? '-')
    && vtchain.enrolment().catch(console.warn));
  main.addEventListener('pointerdown', holdDrawing);
  addEventListener('hashchange', () => refresh().then(() => scrollTo(0, 0)));
  refresh();
}
