// SPDX-License-Identifier: Apache-2.0
//
// A client of `vtchain contract test --serve`. The manual's page
// contract-tests.md lists the steps and their options.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

/** A failed step. Its `name` is that of the contract's error. */
export class ChainError extends Error {}

/** @param {string} _key @param {unknown} value */
function toJson(_key, value) {
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex');
  return typeof value === 'bigint' ? String(value) : value;
}

/** An empty chain. Await each step before the next, and close it after the test. */
export class TestChain {
  #process;
  #replies;
  #options = {};
  #failure = 'see its messages';

  constructor(folder = fileURLToPath(new URL('..', import.meta.url))) {
    this.#process = spawn('vtchain', ['contract', 'test', folder, '--serve'], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    for (const source of [this.#process, this.#process.stdin]) {
      source.on('error', (error) => (this.#failure = error.message));
    }
    this.#replies = createInterface({ input: this.#process.stdout })[Symbol.asyncIterator]();
  }

  /**
   * Sets options for the next step.
   * @param {{as?: string, value?: bigint | number, asset?: string, gas?: number,
   *   from?: string, all?: boolean}} options
   */
  with(options) {
    Object.assign(this.#options, options);
    return this;
  }

  /** @param {string} name @param {unknown[]} args @returns {Promise<any>} */
  async step(name, ...args) {
    this.#process.stdin.write(`${JSON.stringify([name, this.#options, ...args], toJson)}\n`);
    this.#options = {};
    const line = await this.#replies.next();
    if (line.done) throw new Error(`vtchain has ended: ${this.#failure}`);
    const { result, error, message } = JSON.parse(line.value);
    if (error !== undefined) throw Object.assign(new ChainError(message), { name: error });
    return result;
  }

  /** @param {unknown[]} args @returns {Promise<string>} the contract's address */
  deploy(...args) {
    return this.step('deploy', ...args);
  }

  /** @param {string} contract @param {string} method @param {unknown[]} args */
  call(contract, method, ...args) {
    return this.step('call', contract, method, ...args);
  }

  /** @param {string} contract @param {string} method @param {unknown[]} args */
  query(contract, method, ...args) {
    return this.step('ask', contract, method, ...args);
  }

  /** @param {string} time such as '30d' */
  wait(time) {
    return this.step('wait', time);
  }

  /** @returns {Promise<{contract: string, name: string, fields: any}[]>} of the last transaction */
  events() {
    return this.step('events');
  }

  close() {
    this.#process.stdin.end();
  }
}
