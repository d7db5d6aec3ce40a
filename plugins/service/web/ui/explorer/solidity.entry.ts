// SPDX-License-Identifier: Apache-2.0
// What only Solidity needs. The explorer loads it when it first shows such a contract.
import { keccak_256 } from '@noble/hashes/sha3.js';
import { Codec } from '@solidity/codec.mjs';
import { compare, compilerOf, OUTPUTS, type Compiled, type Match } from '@solidity/compare.mjs';
import { ERC20, interfaceOf, itemsOf, signatureOf, type Abi } from '@solidity/interface.mjs';
import { fromHex, toHex } from '@vtchain/client/bytes';
import { aliasOf, ethereumAddress } from '@vtchain/client/ethereum';
import { gunzipSync } from 'fflate';
import * as AbiParameters from 'ox/AbiParameters';

const DESCRIPTION_MAX = 8 << 20;

/** The standard input of solc. */
export interface Input {
  sources: Record<string, { content?: string }>;
  settings?: object;
}

/** What a deployer states, or what a check has shown. */
export interface Description {
  name: string;
  abi: Abi;
  solcLongVersion: string;
  input?: Input;
}

export type Verified = Description & Match;

export interface Compilation {
  version: string;
  output: string;
}

interface Output {
  errors?: { severity: string; message: string }[];
  contracts?: Record<string, Record<string, { abi: Abi; evm: { deployedBytecode: Compiled } }>>;
}

/** The explorer has the words for each reason. */
export interface Failure {
  reason: 'badBuildInfo' | 'badCompiler' | 'otherCompiler' | 'doesNotCompile' | 'otherCode';
  detail: string;
}

const toEthereum = (text: string) => ethereumAddress(aliasOf(text));

const codec = new Codec({
  encode: AbiParameters.encode as Codec['tools']['encode'],
  decode: AbiParameters.decode as Codec['tools']['decode'],
  keccak: (text) => toHex(keccak_256(new TextEncoder().encode(text))),
  readAddress: toEthereum,
  showAddress: toEthereum,
  bytesPrefix: '0x',
});

function isInput(input?: Input): input is Input {
  const sources = Object.values(input?.sources ?? {});
  return sources.length > 0 && sources.every((source) => typeof source?.content === 'string');
}

/** Anybody can store any bytes, so a damaged description counts as none. */
function readDescription(hex: string): Description | undefined {
  try {
    const bytes = gunzipSync(fromHex(hex), { out: new Uint8Array(DESCRIPTION_MAX) });
    const { name, abi, solcLongVersion, input } =
      JSON.parse(new TextDecoder().decode(bytes)) as Description;
    interfaceOf(name, abi);
    return { name, abi, solcLongVersion: String(solcLongVersion), ...isInput(input) && { input } };
  } catch {
    return undefined;
  }
}

/** Takes the build information of VTChain, Hardhat or Foundry, or solc's standard input. */
async function readBuildInfo(file: Blob): Promise<Partial<Description>> {
  try {
    const json = JSON.parse(await file.text()) as Description & Input;
    return { solcLongVersion: json.solcLongVersion, input: json.input ?? json };
  } catch {
    return {};
  }
}

/** The compiler is a program that the reader has chosen, so it gets no origin and no network. */
function compile(compiler: Blob, input: object): Promise<Compilation | null> {
  const frame = document.createElement('iframe');
  const { port1, port2 } = new MessageChannel();
  frame.hidden = true;
  frame.setAttribute('sandbox', 'allow-scripts');
  frame.src = 'compiler.html';
  frame.onload = () =>
    frame.contentWindow!.postMessage({ compiler, input: JSON.stringify(input) }, '*', [port2]);
  document.body.append(frame);
  return new Promise<Compilation | null>((resolve) => {
    port1.onmessage = ({ data }) => resolve(data);
  }).finally(() => frame.remove());
}

const releaseOf = (version?: string) => /\d+\.\d+\.\d+/.exec(version ?? '')?.[0];

async function verify(
  code: string, source: Blob | Description, compiler: Blob,
): Promise<Verified | Failure> {
  const { solcLongVersion, input } = source instanceof Blob ? await readBuildInfo(source) : source;
  if (!isInput(input)) return { reason: 'badBuildInfo', detail: '' };
  const settings = { ...input.settings, outputSelection: { '*': { '*': OUTPUTS } } };
  const compiled =
    await compile(compiler, { language: 'Solidity', sources: input.sources, settings });
  if (!compiled) return { reason: 'badCompiler', detail: '' };
  const stated = releaseOf(solcLongVersion) ?? compilerOf(code);
  if (stated && stated !== releaseOf(compiled.version)) {
    return { reason: 'otherCompiler', detail: stated };
  }
  const { errors = [], contracts = {} } = JSON.parse(compiled.output) as Output;
  const error = errors.find(({ severity }) => severity === 'error');
  if (error) return { reason: 'doesNotCompile', detail: error.message };
  const version = compiled.version.replace(/(\+commit\.\w+).*/, '$1');
  const matches = Object.values(contracts).flatMap((file) => Object.entries(file))
    .flatMap(([name, { abi, evm }]) => {
      const match = compare(evm.deployedBytecode, code);
      return match ? [{ name, abi, solcLongVersion: version, input, ...match }] : [];
    });
  return matches.find(({ match }) => match === 'exact') ?? matches[0]
    ?? { reason: 'otherCode', detail: '' };
}

const hashOf = (code: string) => toHex(keccak_256(fromHex(code)));

const tools = {
  codec, compilerOf, ERC20, hashOf, interfaceOf, itemsOf, readDescription, signatureOf, verify,
};

export type Tools = typeof tools;

Object.assign(globalThis, { vtchainSolidity: tools });
