// SPDX-License-Identifier: Apache-2.0
// Four hosts on loopback, which `vtchain net init` makes from a deployment file.
import { createHash, X509Certificate } from 'node:crypto';
import { copyFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setDefaultCACertificates } from 'node:tls';
import { type Description, Network, PATIENCE_MS, reservePorts, startProgram } from './network.js';

type Sections = Record<string, Record<string, string>>;

const HOSTS = ['node1', 'node2', 'node3', 'node4'];
const PEOPLE = ['bob', 'carol', 'dave', 'erin'];
/** The script of `dev --settlement` keeps keys that exist, so these can have gas from genesis. */
const SERVICES = ['operator1', 'operator2', 'operator3', 'demo-feeder1', 'demo-feeder2',
  'demo-feeder3', 'provider'];
/** In smallest units of the gas asset, on top of the charges of the economy `paper`. */
const FEES = { economy: 'paper', fee_min: '20000', 'contracts.gas_price': '1' };

function describe(port: number): Sections {
  return {
    hosts: Object.fromEntries(
      HOSTS.map((name, i) => [name, `127.0.0.1:${port + i}:${port + 10 + i}`])),
    // Tests register subchains of their own.
    nodes: { 'subchains.accept': 'auto', 'network.reconnect_max': '500ms', workers: '1' },
    'chain.main': { ...FEES, access: 'open', block_interval: '250ms' },
    'chain.trade': { ...FEES, access: 'open', 'economy.token': 'TRD', 'economy.gas': 'TGAS' },
    pages: {
      origin: `https://localhost:${port + 20}`,
      wallet_origin: `https://localhost:${port + 21}`,
      pages: `${process.env.VT_TEST_BUILD_DIR}/web-built/pages`,
    },
    index: { hosts: 'node4' },
  };
}

/** A deployment with TLS, tokens and fees. Only node1 serves the pages. Alice is its governor. */
export class Hosts extends Network {
  private constructor(about: Description, private readonly sections: Sections) {
    super(about);
  }

  static async deploy(withSettlement: boolean): Promise<Hosts> {
    const port = reservePorts();
    const sections = describe(port);
    const { origin, wallet_origin } = sections.pages!;
    const hosts = new Hosts({
      dir: resolve('net'),
      nodes: HOSTS.map((name, i) => ({ name, api: `https://127.0.0.1:${port + 10 + i}`, pid: 0 })),
      accounts: [],
      web: {
        explorer: `${origin}/explorer/`,
        apps: `${origin}/apps/`,
        wallet: `${wallet_origin}/wallet/`,
      },
    }, sections);
    try {
      await hosts.#found();
      if (withSettlement) await hosts.#startSettlement(port + 30);
    } catch (error) {
      await hosts.stop();
      throw error;
    }
    return hosts;
  }

  /** Edits the deployment file and applies it, as an operator would. */
  async change(edits: Sections): Promise<void> {
    await this.cli(...this.#init(edits), '--confirm', '--wait', `${PATIENCE_MS}ms`);
    await this.kill();
    await this.restart();
  }

  /** Chromium has no option for a further CA, so it gets the key of node1's certificates. */
  override get browserOptions(): string[] {
    const { publicKey } = new X509Certificate(readFileSync(`${this.dir}/node1/pages.crt`));
    const key = publicKey.export({ type: 'spki', format: 'der' });
    const hash = createHash('sha256').update(key).digest('base64');
    return [`--ignore-certificate-errors-spki-list=${hash}`];
  }

  /** Writes the deployment file, and returns the command that applies it. */
  #init(edits: Sections = {}): string[] {
    for (const [name, keys] of Object.entries(edits)) {
      Object.assign(this.sections[name] ??= {}, keys);
    }
    const lines = Object.entries(this.sections).flatMap(([name, keys]) =>
      [`[${name}]`, ...Object.entries(keys).map(([key, value]) => `${key} = ${value}`)]);
    writeFileSync('deployment.ini', `${lines.join('\n')}\n`);
    return ['net', 'init', 'deployment.ini', '--out', this.dir, '--no-password'];
  }

  async #found(): Promise<void> {
    const { accounts } = this.about;
    for (const name of [...PEOPLE, ...SERVICES]) {
      const { address } = await this.cli('key', 'new', name, '--keys', 'keys', '--no-password');
      accounts.push({ name, address: address as string });
    }
    const funds = Object.fromEntries(accounts.map(({ address }) => [address, '1000 BVG']));
    await this.pending(...this.#init({ 'funds.main': funds }));
    const admin = `${this.dir}/admin`;
    renameSync('keys', `${this.dir}/keys`);
    copyFileSync(`${admin}/keys/governor.key`, this.keyFile('alice'));
    const { address } = await this.cli('key', 'address', this.keyFile('alice'));
    accounts.push({ name: 'alice', address: address as string });
    this.about.token = readFileSync(`${admin}/api.token`, 'utf8').trim();
    setDefaultCACertificates([readFileSync(`${admin}/ca/trust.crt`, 'utf8')]);

    await this.run(this.nodes);
    await this.cli(...this.#init(), '--wait', `${PATIENCE_MS}ms`);
    await this.output('context', 'set', 'hosts', this.nodes.map(({ api }) => api).join(),
      '--token-file', `${admin}/api.token`, '--tls-ca', `${admin}/ca/trust.crt`,
      '--keys', `${this.dir}/keys`);
    for (const name of PEOPLE) {
      await this.cli('tx', 'send', this.address(name), '10000', '--key', 'alice');
    }
  }

  /** The script uses only the commands of the manual, so it suits any network. */
  async #startSettlement(port: number): Promise<void> {
    const script = `${process.env.VT_TEST_SRC_DIR}/core/modules/custody/cli/devnet.sh`;
    const { child, answer } = await startProgram('sh',
      [script, 'vtchain', this.dir, 'hosts', '', String(port)], 'litecoin_port');
    this.children.push(child);
    this.about.settlement = answer as Description['settlement'];
  }
}
