import { cell, chain, ContractError, event, map } from 'vtchain';

export class NotFound extends ContractError {}
export class BadDeal extends ContractError {}
export class NotAllowed extends ContractError {}
export class Settled extends ContractError {}

const DAY_MS = 86_400_000n;

// The buyer pays in. Each party can give the money to the other. After the deadline the buyer can
// take it back, unless there is a dispute, which the arbiter decides.
export default class Escrow {
  static types = {
    State: ['funded', 'disputed', 'released', 'refunded'],
    Deal: {
      subject: 'string',
      buyer: 'address',
      seller: 'address',
      arbiter: 'address',
      amount: 'amount',
      deadline: 'int',
      state: 'State',
    },
  };

  static methods = {
    count: 'view () -> int32',
    get: 'view (id: int32) -> Deal',
    open: 'payable (subject: string, seller: address, arbiter: address, days: int32) -> int32',
    release: '(id: int32)',
    refund: '(id: int32)',
    dispute: '(id: int32)',
  };

  lastId = cell('int32');
  deals = map('int32', 'Deal');

  Changed = event({ id: 'int32', state: 'State' });

  count() {
    return this.lastId.get() ?? 0;
  }

  get(id) {
    const deal = this.deals.get(id);
    if (!deal) throw new NotFound(`there is no deal ${id}`);
    return deal;
  }

  open(subject, seller, arbiter, days) {
    const { caller: buyer, amount } = chain;
    if (amount === 0n || chain.asset !== chain.token) throw new BadDeal(`pay in ${chain.token}`);
    if (new Set([buyer, seller, arbiter]).size < 3) {
      throw new BadDeal('the buyer, the seller and the arbiter must be three accounts');
    }
    if (subject.length > 200 || days < 1) {
      throw new BadDeal('a subject has at most 200 characters, and a deal lasts at least a day');
    }
    const id = this.count() + 1;
    const deadline = chain.time + BigInt(days) * DAY_MS;
    this.lastId.set(id);
    this.deals.set(id, { subject, buyer, seller, arbiter, amount, deadline, state: 'funded' });
    this.Changed.emit({ id, state: 'funded' });
    return id;
  }

  release(id) {
    const deal = this.#unsettled(id);
    if (chain.caller !== deal.buyer && !this.#isDeciding(deal)) {
      throw new NotAllowed('only the buyer, or the arbiter in a dispute, can release the money');
    }
    this.#setState(id, deal, 'released');
    chain.transfer(deal.seller, deal.amount);
  }

  refund(id) {
    const deal = this.#unsettled(id);
    const hasLapsed = deal.state === 'funded' && chain.time >= deal.deadline;
    const isReclaim = hasLapsed && chain.caller === deal.buyer;
    if (chain.caller !== deal.seller && !isReclaim && !this.#isDeciding(deal)) {
      throw new NotAllowed('only the seller, the arbiter in a dispute, or the buyer after the deadline can refund');
    }
    this.#setState(id, deal, 'refunded');
    chain.transfer(deal.buyer, deal.amount);
  }

  dispute(id) {
    const deal = this.#unsettled(id);
    if (chain.caller !== deal.buyer && chain.caller !== deal.seller) {
      throw new NotAllowed('only the buyer or the seller can raise a dispute');
    }
    this.#setState(id, deal, 'disputed');
  }

  #isDeciding(deal) {
    return deal.state === 'disputed' && chain.caller === deal.arbiter;
  }

  #unsettled(id) {
    const deal = this.get(id);
    if (deal.state === 'released' || deal.state === 'refunded') {
      throw new Settled(`the money was ${deal.state} already`);
    }
    return deal;
  }

  #setState(id, deal, state) {
    deal.state = state;
    this.Changed.emit({ id, state });
  }
}
