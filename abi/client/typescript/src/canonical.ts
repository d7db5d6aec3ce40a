// SPDX-License-Identifier: Apache-2.0
// A repeat under a request id must have the bytes of the first attempt, whichever client made it.
import { formatAddress, parseAddress } from './address.js';
import { GAS, TOKEN } from './amount.js';
import type { ApiChainStatusResult } from './generated/api.js';
import { encodeInput, type Interface } from './interface.js';

const NUMBER = /^(-?)0*(0|[1-9]\d*)(\.\d+)?$/;
const CONTROLS: Record<string, string> = { b: '08', t: '09', n: '0a', f: '0c', r: '0d' };

function canonicalNumber(type: string, text: string): unknown {
  const [, sign, whole, fraction = ''] = NUMBER.exec(text) ?? [];
  if (!whole) return text;
  const number = (/[1-9]/.test(text) ? sign! : '') + whole + fraction;
  const isBare = ['int32', 'int'].includes(type) && !fraction && Number.isSafeInteger(+number);
  return isBare ? +number : number;
}

/** It leaves whatever does not fit its type, for the node to refuse. */
class Rewriter {
  #status?: ApiChainStatusResult;

  constructor(
    private readonly description: Interface,
    private readonly askStatus: () => Promise<ApiChainStatusResult>,
  ) {}

  async value(type: string, json: unknown): Promise<unknown> {
    if (type.endsWith('?')) return json === null ? null : this.value(type.slice(0, -1), json);
    if (Array.isArray(json)) {
      const item = type.endsWith('[]') ? type.slice(0, -2) : '';
      return this.list(json, () => item);
    }
    if (type === 'asset') return this.#asset(json ?? TOKEN);
    if (json !== null && typeof json === 'object') return this.#record(type, json);
    if (['int32', 'int', 'amount', 'bigint', 'decimal'].includes(type)) {
      const isText = typeof json === 'string' || typeof json === 'number';
      return isText ? canonicalNumber(type, String(json)) : json;
    }
    if (typeof json !== 'string') return json;
    if (type === 'bytes') return /^(0x)?[\da-fA-F]*$/.test(json) ? hexOf(json) : json;
    return type === 'address' ? this.#address(json) : json;
  }

  async list(items: unknown[], typeAt: (index: number) => string): Promise<unknown[]> {
    const list = [];
    for (const [i, item] of items.entries()) list.push(await this.value(typeAt(i), item));
    return list;
  }

  async #record(type: string, json: object): Promise<unknown> {
    const fields = this.description.types?.find(({ name }) => name === type)?.fields ?? [];
    const given = new Map<string, unknown>(Object.entries(json));
    const members: [string, unknown][] = [];
    for (const field of fields) {
      if (!given.has(field.name) && !field.type.endsWith('?')) return json;
      members.push([field.name, await this.value(field.type, given.get(field.name) ?? null)]);
      given.delete(field.name);
    }
    return given.size > 0 ? json : Object.fromEntries(members);
  }

  async #address(text: string): Promise<string> {
    let bytes;
    try {
      bytes = parseAddress(text);
    } catch {
      return text;
    }
    const { parent } = this.#status ??= await this.askStatus();
    return formatAddress(bytes, parent ? 'vs' : 'vt');
  }

  async #asset(json: unknown): Promise<unknown> {
    if (typeof json !== 'string' || !/^[\da-f]{64}$/i.test(json)) return json;
    if (json !== TOKEN && json !== GAS) return json.toLowerCase();
    const { token, gas } = this.#status ??= await this.askStatus();
    return (json === TOKEN ? token : gas).symbol;
  }
}

function hexOf(text: string): string {
  return text.replace(/^0x/, '').toLowerCase();
}

/** Writes the input of a call in the canonical JSON of the contract ABI. */
export async function canonicalInput(
  description: Interface,
  method: string,
  args: readonly unknown[],
  askStatus: () => Promise<ApiChainStatusResult>,
): Promise<string> {
  const params = description.methods?.find(({ name }) => name === method)?.params ?? [];
  const given = (JSON.parse(encodeInput(method, args)) as unknown[]).slice(1);
  while (params[given.length]?.type.endsWith('?')) given.push(null);
  const rewriter = new Rewriter(description, askStatus);
  const values = await rewriter.list(given, (i) => params[i]?.type ?? '');
  return JSON.stringify([method, ...values]).replace(
    /\\(.)/g, (escape, letter: string) => letter in CONTROLS ? `\\u00${CONTROLS[letter]}` : escape);
}
