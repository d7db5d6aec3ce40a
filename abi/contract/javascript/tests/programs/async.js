// SPDX-License-Identifier: Apache-2.0
//
// Every form of asynchronous code, partly without semicolons, and the order in which it runs.
const { log } = console
const loaded = await (async () => await Promise.resolve('loaded'))()
const odd = { async: 1, await: 2, async *[Symbol.asyncIterator]() { yield 'a'; yield Promise.resolve('b') } }

class Base {
  async name(prefix) { return `${prefix} ${await this.kind}` }
  get kind() { return 'base' }
  async async() { return /[/`]async x => '/.source.length / 2 }
}

class Child extends Base {
  #count = 3
  twice = async n => this.#count * await n
  other = async (a, { b }, c = 3, ...d) =>
    a ? await b : [c, d]
  static async make() { return new this() }
  async #hidden() { return super.kind }
  async name() {
    const inner = async () => await super.name('inner') + arguments.length
    return [await super.name('outer'), await inner(), await this.#hidden()]
  }
}

async function* numbers(limit) {
  try {
    for (let i = 1; i <= limit; i++) log('sent', yield await i)
    return 'end'
  } finally {
    await null
    log('closed', limit)
  }
}

async function* all() {
  log(yield* numbers(2))
  yield* [Promise.resolve(7), ...(function* () { yield* [8] })()]
}

async function loops() {
  for await (const n of all()) log(n)
  outer: for await (const a of numbers(3))
    for await (const b of odd)
      if (a === 1) continue outer
      else { log(a, b); break outer }
  let first
  for await ([first] of [Promise.resolve([4])]) log(first)
  try {
    for await (const n of numbers(5)) throw new RangeError(`at ${n}`)
  } catch (error) {
    log(error.message)
  }
  const source = numbers(9)
  log(await Promise.all([source.next(), source.next('x'), source.return(1), source.next()]))
}

async function order() {
  const seen = []
  const note = (name) => () => { seen.push(name) }
  const tasks = [
    (async () => { await null; note('a')(); return Promise.resolve() })().then(note('b')),
    Promise.resolve().then(note(1)).then(note(2)).then(note(3)).then(note(4)).then(note(5)).then(note(6)),
    Promise.reject(new Error()).finally(note('c')).catch(note('d')),
    (async () => { await { then(resolve) { resolve() } }; note('e')() })(),
    (async () => { for await (const x of odd) note(x + x)() })(),
    (async () => { for await (const x of ['f', 'g']) note(x)() })(),
  ]
  queueMicrotask(note('h'))
  await Promise.all(tasks)
  log(seen.join(' '))
}

export async function main() {
  const child = await Child.make()
  await log(loaded, odd.async + odd.await, await child.async(), child.other.length, numbers.length)
  log(await child.name(1, 2), await child.twice(2), await child.other(0, {}, undefined, 5), -await 2 * 3)
  log(typeof await child?.kind?.[0], await await new Promise((resolve) => resolve(child)).then((c) => c.kind))
  await loops()
  await order()
  const failing = async (a = odd.missing.deeper) => a
  log((await Promise.allSettled([1, failing()])).map(({ status, reason }) => reason?.message ?? status))
  log(await Promise.race([new Promise(() => {}), 2]), await Promise.any([failing(), 3]), Promise.resolve(4))
}
