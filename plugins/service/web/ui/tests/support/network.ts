// SPDX-License-Identifier: Apache-2.0
import { type ChildProcess, execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Client } from '@vtchain/client';

/** Long enough for a loaded machine; only a failing test waits that long. */
export const PATIENCE_MS = Number(process.env.VT_PATIENCE_MS ?? 60_000);
/** Whether the network is a deployment on four hosts, and the browser a phone. */
export const ON_HOSTS = Boolean(process.env.VT_HOSTS);
const EXIT_PENDING = 5;

/** The first of 240 ports that no other test uses while this process lives. */
export function reservePorts(): number {
  const script = `${process.env.VT_TEST_SRC_DIR}/tests/support/reserve-ports`;
  return Number(execFileSync(script, [String(process.pid)], { encoding: 'utf8' }));
}

/** What `vtchain dev --json` prints. */
export interface Description {
  dir: string;
  nodes: { name: string; api: string; pid: number }[];
  accounts: { name: string; address: string }[];
  web: { explorer: string; wallet: string; apps: string };
  settlement?: { litecoin_port: number; anvil: string };
  /** Only a deployment asks its clients for one. */
  token?: string;
}

/** Repeats `probe` until it returns something truthy without throwing, and returns that. */
export async function until<T>(what: string, probe: () => T | Promise<T>): Promise<NonNullable<T>> {
  const deadline = performance.now() + PATIENCE_MS;
  let cause: unknown;
  while (performance.now() < deadline) {
    try {
      const value = await probe();
      if (value) return value;
    } catch (error) {
      cause = error;
    }
    await sleep(50);
  }
  throw new Error(`waited in vain until ${what}`, { cause });
}

/** A development network names its nodes without a scheme. */
export function urlOf(api: string): string {
  return api.includes('://') ? api : `http://${api}`;
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.signalCode === null && child.kill()) {
    await once(child, 'exit');
  }
}

/** Starts a program that goes on running, and returns its first line: JSON with this key. */
export async function startProgram(program: string, words: string[], key: string) {
  const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'pipe'] });
  let line = '';
  let said = '';
  child.stderr.on('data', (text: Buffer) => (said = (said + text.toString()).slice(-2000)));
  for await (line of createInterface(child.stdout)) break;
  child.stdout.resume();
  if (line.includes(`"${key}"`)) return { child, answer: JSON.parse(line) as unknown };
  await stop(child);
  throw new Error(`${program} ${words.join(' ')} names no ${key}: ${said}${line}`);
}

/** A development network of four nodes with the chains main, trade and scratch. */
export class Network {
  readonly #killed = new Set<string>();

  protected constructor(
    protected readonly about: Description,
    protected readonly children: ChildProcess[] = [],
  ) {}

  /** `options` are further options of `vtchain dev`. */
  static async start(options: string[] = []): Promise<Network> {
    const words = ['dev', '--json', '--keep', 'net', `--port=${reservePorts()}`, ...options];
    const { child, answer } = await startProgram('vtchain', words, 'web');
    return new Network(answer as Description, [child]);
  }

  /** What Chromium needs to reach the pages. */
  get browserOptions(): string[] {
    return [];
  }

  /** The URLs of the three pages, each with a slash at its end. */
  get urls(): Description['web'] {
    return this.about.web;
  }

  /** The outside nodes, if the network was started with `--settlement`. */
  get settlement(): Description['settlement'] {
    return this.about.settlement;
  }

  get dir(): string {
    return this.about.dir;
  }

  get nodes(): Description['nodes'] {
    return this.about.nodes;
  }

  /** The address on the main chain of alice, bob, carol, dave or erin. */
  address(name: string): string {
    return this.about.accounts.find((account) => account.name === name)!.address;
  }

  keyFile(name: string): string {
    return `${this.dir}/keys/${name}.key`;
  }

  /** A client that bypasses the web service. */
  client(chain = 'main', options: { allowStale?: boolean } = {}): Client {
    const nodes = this.nodes.map(({ api }) => api);
    const { token } = this.about;
    return new Client({ nodes, chain, token, timeoutMs: PATIENCE_MS, ...options });
  }

  /** Lets a new account pay a few fees on the main chain, which has them only on the hosts. */
  async giveGas(address: string): Promise<void> {
    if (ON_HOSTS) await this.cli('tx', 'send', address, '0.5', 'BVG', '--key', 'alice');
  }

  /** Runs `vtchain WORDS --json` against node1, where `--key alice` works. */
  async cli<T = Record<string, unknown>>(...words: string[]): Promise<T> {
    return JSON.parse(await this.output(...words, '--json')) as T;
  }

  /** As `cli`, for a command that must leave its outcome pending. */
  async pending<T = Record<string, unknown>>(...words: string[]): Promise<T> {
    const { code = 0, stdout }: { code?: number; stdout: string } =
      await promisify(execFile)('vtchain', [...words, '--json'])
        .catch((error: { code: number; stdout: string }) => error);
    if (code !== EXIT_PENDING) {
      throw new Error(`vtchain ${words.join(' ')} exits with ${code}, not as pending: ${stdout}`);
    }
    return JSON.parse(stdout) as T;
  }

  /** As `cli` without `--json`. Returns what the command prints. */
  async output(...words: string[]): Promise<string> {
    const options = { maxBuffer: 64 << 20 };
    const { stdout } = await promisify(execFile)('vtchain', words, options)
      .catch((error: Error & { stdout: string }) => {
        throw new Error(error.message + error.stdout);
      });
    return stdout;
  }

  /** Waits until the SQL index has every block that is final now. */
  async indexed(chain = 'main'): Promise<void> {
    const { final_height } = await this.client(chain).call('chain.status', {});
    await until(`the index of ${chain} has block ${final_height}`, async () => {
      const response = await fetch(new URL(`/index/${chain}/status`, this.urls.explorer));
      const { height = -1 } = (await response.json()) as { height?: number };
      return height >= Number(final_height);
    });
  }

  /** Kills these nodes, or all. The pages have a node as long as one runs. */
  async kill(...names: string[]): Promise<void> {
    for (const { name, pid } of this.nodes) {
      if (this.#killed.has(name) || (names.length > 0 && !names.includes(name))) continue;
      process.kill(pid, 'SIGKILL');
      this.#killed.add(name);
      // A node that no longer answers may still hold its files and ports.
      await until(`${name} is gone`, () => !existsSync(`/proc/${pid}`));
    }
  }

  /** Starts the killed nodes again and waits for them. The runner does so after each test. */
  async restart(): Promise<void> {
    const killed = this.nodes.filter(({ name }) => this.#killed.delete(name));
    if (killed.length > 0) await this.run(killed);
  }

  protected async run(nodes: Description['nodes']): Promise<void> {
    for (const node of nodes) {
      const ini = `${this.dir}/${node.name}/node.ini`;
      const child = spawn('vtchain', ['node', ini], { stdio: ['ignore', 'ignore', 'pipe'] });
      let said = '';
      child.stderr.on('data', (text: Buffer) => (said = (said + text.toString()).slice(-1000)));
      child.on('close', (code) => code && console.log(`  ${node.name} has failed: ${said}`));
      node.pid = child.pid!;
      this.children.push(child);
    }
    for (const { name, api } of this.nodes) {
      await until(`${name} is ready`, async () => (await fetch(`${urlOf(api)}/ready`)).ok);
    }
    await until('the pages are served', async () => (await fetch(this.urls.explorer)).ok);
  }

  async stop(): Promise<void> {
    await Promise.all(this.children.map(stop));
  }
}
