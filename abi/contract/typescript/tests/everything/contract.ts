import { chain, event, map, remote } from 'vtchain';
import type { Address, Amount, Asset, Int } from 'vtchain';
import { Base, Refused, State, type Sample } from './model';

export { Refused };

export default class Everything extends Base {
  private samples = map<[string], Sample>();
  private rows = map<[State, Int], Int>();
  private grants = map<[Address, Address], Amount>();
  private Kept = event<{ key: string; state: State }>();
  private peer = remote<{ deposit(): Amount; misbehave(how: string): Int }>();

  keep(key: string, sample: Sample) {
    this.samples.set(key, sample);
    this.Kept.emit({ key, state: sample.state });
    console.log('kept', sample.large);
  }

  /** @view */
  advance(key: string): Sample | undefined {
    const sample = structuredClone(this.samples.get(key));
    if (sample === undefined) return undefined;
    sample.tree.children[0].weight += 1n;
    return {
      ...sample,
      flag: !sample.flag,
      small: sample.small + 1,
      large: sample.large + 1n,
      funds: sample.funds + 1n,
      huge: sample.huge + 1n,
      text: `${sample.text}!`,
      data: Uint8Array.of(...sample.data, 1),
      state: sample.state === State.Open ? State.Closed : State.Open,
      note: sample.note === undefined ? undefined : sample.note + 1n,
    };
  }

  drop(key: string) {
    const existed = this.samples.has(key);
    this.samples.delete(key);
    return existed;
  }

  fill(state: State, rows: number) {
    for (let i = 1n; i <= rows; i++) this.rows.set(state, i, i);
  }

  /** @view */
  sum(state: State, after?: Int, limit?: number): Int {
    const rows = this.rows.entries({
      prefix: [state],
      after: after === undefined ? undefined : [state, after],
      limit,
    });
    return [...rows].reduce((total, [, key, value]) => total + key + value, 0n);
  }

  /** @payable */
  deposit() {
    return chain.amount;
  }

  withdraw(to: Address, amount: Amount, asset?: Asset) {
    chain.transfer(to, amount, asset);
    return chain.balance(chain.address, asset);
  }

  /** @payable */
  forward(to: Address): Amount {
    const { amount, asset } = chain;
    return this.peer.at(to, { amount, asset }).deposit() + 1n;
  }

  relay(to: Address, method: string): string {
    try {
      return `${this.peer.at(to, { gas: 5_000_000 }).misbehave(method)}`;
    } catch (error) {
      return (error as Error).name;
    }
  }

  /** @view */
  people(): readonly Address[] {
    return [chain.caller, chain.address, chain.owner ?? chain.address];
  }

  /** @view */
  clock(): Array<Int> {
    const idLength = chain.height > 0n ? chain.id.length : 0;
    return [chain.time, BigInt(Date.now()), BigInt(idLength)];
  }

  later(delay: Int, cancel: boolean) {
    const timer = chain.schedule(chain.time + delay, 'tick', [10], 300_000_000);
    if (cancel) chain.cancel(timer);
  }

  /** @internal */
  tick(by: number) {
    this.bump(by);
  }

  /** @view */
  digests(text: string) {
    return [chain.sha256(text), chain.keccak256(new Uint8Array())];
  }

  /** @view */
  signed(key: Uint8Array, message: Uint8Array, signature: Uint8Array) {
    return chain.verify('schnorr', key, message, signature) !== undefined;
  }

  /** @view */
  nativeAssets() {
    return [chain.token, chain.gasAsset];
  }

  /** @view */
  roles(of: Address) {
    return chain.roles(of);
  }

  misbehave(how: string): Int {
    this.bump();
    if (how === 'refuse') throw new Refused('not "today": é');
    if (how === 'recurse') return this.#recurse();
    if (how === 'random') return BigInt(Math.random());
    if (how === 'forget') Object.assign(this, { note: 1 });
    if (how === 'nothing') this.count.set(undefined as never);
    if (how === 'inject') this.grants.get(`${chain.caller}","${chain.caller}`, '');
    if (how === 'fraction') return 0.5 as never;
    while (how === 'spin') {
      try {
        for (;;);
      } catch {
        this.bump();
      }
    }
    return 7n;
  }

  #recurse(): Int {
    return this.#recurse() + 1n;
  }
}
