// Auctions of registered cars. The contract holds the best bid of each open auction and no other,
// so no call has to visit other bids or other auctions.
import {
  cell, chain, event, map, remote, type Address, type Amount, type Asset, type Int,
} from 'vtchain';
import { Cars } from './cars';
import { checkTerms } from './checks';
import {
  BadCurrency, Ended, HasBids, NoAuction, NoExchange, NotCovered, NotOwner, OwnCar, StillOpen,
  TooLow,
} from './errors';
import type { Auction, Bid, Ending, Lot, NamedBid, State, Terms } from './model';
import { PAGE_SIZE } from './participants';

export * from './errors';

const EXCHANGE = 'vt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqysfc409';
const TIMER_GAS = 20_000_000n;
const CURRENCIES_MAX = 16;
/** Without a limit, tiny steps could keep an auction open for ever. */
const OVERTIME_MAX_MS = 86_400_000n;

interface Exchange {
  pay(to: Address, asset: Asset, amount: Amount, spend: Asset, limit: Amount, memo: string): Amount;
}

const milliseconds = (seconds: number) => BigInt(seconds) * 1000n;
const least = (a: bigint, b = a) => (a < b ? a : b);

function minimumOf({ terms, best }: Auction): Amount {
  return best ? least(best.price + terms.step, terms.buyNow) : terms.start;
}

function extendedEnd({ terms, opened, ends }: Auction): Int {
  const wanted = chain.time + milliseconds(terms.extension);
  if (wanted <= ends) return ends;
  return least(wanted, opened + milliseconds(terms.seconds) + OVERTIME_MAX_MS);
}

export default class CarAuction extends Cars {
  private count = cell<Int>();
  private currencies = cell<Asset[]>();
  private auctions = map<[Int], Auction>();
  // The last part of these keys is negated, so that the newest comes first.
  private bids = map<[Int, number], Bid>();
  private byState = map<[State, Int], boolean>();
  private byAccount = map<[Address, Int], boolean>();

  private exchange = remote<Exchange>();

  private Opened = event<{ id: Int; vin: string; seller: Address; ends: Int }>();
  private BidPlaced = event<{ id: Int; bidder: Address; price: Amount; ends: Int }>();
  /** Has all that a page shows of a bid, so that its viewers need not ask the node. */
  private BestBid = event<{
    id: Int; number: number; bidder: Address; name: string; price: Amount; time: Int; ends: Int;
    minimum: Amount;
  }>();
  private Outbid = event<{ id: Int; bidder: Address; price: Amount; currency: Asset }>();
  private Refunded = event<{ id: Int; bidder: Address; amount: Amount }>();
  private Sold = event<{ id: Int; buyer: Address; price: Amount; ending: Ending }>();
  // An event is a notice to one account, so the seller has her own.
  private SellerPaid = event<{ id: Int; seller: Address; price: Amount; currency: Asset }>();
  private Unsold = event<{ id: Int; seller: Address }>();
  private Voided = event<{ id: Int; ending: Ending }>();
  private CurrencyChanged = event<{ asset: Asset; isAccepted: boolean }>();

  init(): void {
    this.currencies.set([chain.token]);
  }

  /** Lets new auctions use an asset as their currency, or ends that. For the operator. */
  accept(asset: Asset, isAccepted: boolean): void {
    this.requireOperator();
    const others = this.listCurrencies().filter((currency) => currency !== asset);
    // Timers are prepaid from the contract's balance of the gas asset.
    if (asset === chain.gasAsset) throw new BadCurrency('the gas asset cannot be held in escrow');
    if (isAccepted && others.length >= CURRENCIES_MAX) {
      throw new BadCurrency(`there can be ${CURRENCIES_MAX} currencies; remove one first`);
    }
    this.currencies.set(isAccepted ? [...others, asset] : others);
    this.CurrencyChanged.emit({ asset, isAccepted });
  }

  /** Puts the caller's car on sale, and returns the auction's number. */
  open(vin: string, terms: Terms): Int {
    const seller = chain.caller;
    this.requireRole('seller');
    if (this.titleOf(vin).owner !== seller) throw new NotOwner(`you do not own ${vin}`);
    this.requireOffSale(vin);
    checkTerms(terms);
    if (!this.listCurrencies().includes(terms.currency)) {
      throw new BadCurrency(`the operator does not accept ${terms.currency}; see listCurrencies`);
    }
    const id = (this.count.get() ?? 0n) + 1n;
    const ends = chain.time + milliseconds(terms.seconds);
    const timer = chain.schedule(ends, 'wake', [id], TIMER_GAS);
    this.count.set(id);
    this.auctions.set(id, {
      vin, seller, terms, state: 'open', opened: chain.time, ends, timer, bids: 0,
    });
    this.onSale.set(vin, id);
    this.byState.set('open', -id, true);
    this.byAccount.set(seller, -id, true);
    this.Opened.emit({ id, vin, seller, ends });
    return id;
  }

  /**
   * Bids a price in the auction's currency; by default, what comes with the call. The exchange
   * converts any other asset at once. What is left over goes back.
   * @payable
   */
  bid(id: Int, price?: Amount): void {
    const bidder = chain.caller;
    const auction = this.openAuction(id);
    const { terms, best } = auction;
    if (chain.time >= auction.ends) throw new Ended(`auction ${id} has ended`);
    const { name } = this.requireRole('bidder');
    if (bidder === auction.seller) throw new OwnCar('you cannot bid for your own car');
    if (price === undefined && chain.asset !== terms.currency) {
      throw new NotCovered(`to pay with another asset, give a price in ${terms.currency}`);
    }
    const offer = least(price ?? chain.amount, terms.buyNow);
    const minimum = minimumOf(auction);
    if (offer < minimum) throw new TooLow(`bid at least ${minimum} smallest units`);

    this.collect(offer, terms.currency);
    if (best) this.refund(id, best, terms.currency);
    auction.best = { bidder, price: offer, time: chain.time };
    auction.bids += 1;
    auction.ends = extendedEnd(auction);
    this.bids.set(id, -auction.bids, auction.best);
    this.byAccount.set(bidder, -id, true);
    this.BidPlaced.emit({ id, bidder, price: offer, ends: auction.ends });
    this.BestBid.emit({
      id, number: auction.bids, bidder, name, price: offer, time: chain.time, ends: auction.ends,
      minimum: minimumOf(auction),
    });
    if (best && best.bidder !== bidder) {
      this.Outbid.emit({ id, bidder: best.bidder, price: offer, currency: terms.currency });
    }
    if (offer === terms.buyNow) this.settle(id, auction, 'buy_now');
  }

  /** Ends an auction that has no bid. For its seller. */
  withdraw(id: Int): void {
    const auction = this.openAuction(id);
    if (chain.caller !== auction.seller) throw new NotOwner('only the seller may withdraw a car');
    if (auction.best) throw new HasBids('there is a bid; only the operator can cancel it now');
    this.abandon(id, auction, 'withdrawn');
  }

  /** Voids an auction before its end, and refunds its bid. For the operator. */
  cancel(id: Int): void {
    this.requireOperator();
    const auction = this.openAuction(id);
    if (chain.time >= auction.ends) throw new Ended(`auction ${id} has ended; call close`);
    this.abandon(id, auction, 'cancelled');
  }

  /** Does the timer's work if that was lost, as during a pause. Anybody may call it. */
  close(id: Int): void {
    const auction = this.openAuction(id);
    if (chain.time < auction.ends) throw new StillOpen(`auction ${id} has not ended yet`);
    this.settle(id, auction, 'time');
  }

  /**
   * A late bid leaves the timer alone, which keeps bids cheap. The timer then moves itself.
   * @internal
   */
  wake(id: Int): void {
    const auction = this.openAuction(id);
    if (chain.time >= auction.ends) this.settle(id, auction, 'time');
    else auction.timer = chain.schedule(auction.ends, 'wake', [id], TIMER_GAS);
  }

  /** @view */
  lot(id: Int): Lot {
    const auction = this.auctionOf(id);
    const sellerName = this.nameOf(auction.seller);
    return { id, auction, car: this.carOf(auction.vin), sellerName, minimum: minimumOf(auction) };
  }

  /** @view */
  listCurrencies(): Asset[] {
    return this.currencies.get() ?? [];
  }

  /** @view */
  listAuctions(state: State, after?: Int): Int[] {
    const rows = this.byState.entries({
      prefix: [state], after: after === undefined ? undefined : [state, -after], limit: PAGE_SIZE,
    });
    return [...rows].map(([, id]) => -id);
  }

  /**
   * The auctions in which an account has sold or bid.
   * @view
   */
  listAuctionsOf(account: Address, after?: Int): Int[] {
    const rows = this.byAccount.entries({
      prefix: [account],
      after: after === undefined ? undefined : [account, -after],
      limit: PAGE_SIZE,
    });
    return [...rows].map(([, id]) => -id);
  }

  /**
   * The newest first. `after` is the number of a bid; the first has the number 1.
   * @view
   */
  listBids(id: Int, after?: number): NamedBid[] {
    const rows = this.bids.entries({
      prefix: [id], after: after === undefined ? undefined : [id, -after], limit: PAGE_SIZE,
    });
    return [...rows].map(([, , bid]) => ({ bid, name: this.nameOf(bid.bidder) }));
  }

  private auctionOf(id: Int): Auction {
    const auction = this.auctions.get(id);
    if (!auction) throw new NoAuction(`there is no auction ${id}`);
    return auction;
  }

  private openAuction(id: Int): Auction {
    const auction = this.auctionOf(id);
    if (auction.state !== 'open') throw new Ended(`auction ${id} is ${auction.state}`);
    return auction;
  }

  /** Turns what came with the call into exactly `price` of the currency. */
  private collect(price: Amount, currency: Asset): void {
    const spent = chain.asset === currency ? price : this.convert(price, currency);
    if (spent > chain.amount) {
      throw new NotCovered(`the bid is ${price}, but ${chain.amount} came with it`);
    }
    if (spent < chain.amount) chain.transfer(chain.caller, chain.amount - spent, chain.asset);
  }

  /** The limit keeps the exchange from spending what the contract holds for other auctions. */
  private convert(price: Amount, currency: Asset): Amount {
    try {
      return this.exchange.at(EXCHANGE)
        .pay(chain.address, currency, price, chain.asset, chain.amount, '');
    } catch (error) {
      const { message } = error as Error;
      throw message === 'over_limit'
        ? new NotCovered('the exchange asks more than came with the bid; get a new quote')
        : new NoExchange(`the exchange cannot convert this asset now (${message})`);
    }
  }

  private refund(id: Int, { bidder, price }: Bid, currency: Asset): void {
    chain.transfer(bidder, price, currency);
    this.Refunded.emit({ id, bidder, amount: price });
  }

  /** The title and the money move in this one call, or neither does. */
  private settle(id: Int, auction: Auction, ending: Ending): void {
    const { vin, seller, terms: { currency, reserve }, best } = auction;
    if (!best) return this.abandon(id, auction, 'no_bids');
    const { bidder: buyer, price } = best;
    if (price < reserve) return this.abandon(id, auction, 'below_reserve');
    if (!this.isEligible(seller, 'seller') || !this.isEligible(buyer, 'bidder')) {
      return this.abandon(id, auction, 'ineligible');
    }
    this.moveTitle(vin, buyer, { auction: id, price, currency });
    chain.transfer(seller, price, currency);
    this.end(id, auction, 'finished', ending);
    this.Sold.emit({ id, buyer, price, ending });
    this.SellerPaid.emit({ id, seller, price, currency });
  }

  private abandon(id: Int, auction: Auction, ending: Ending): void {
    if (auction.best) this.refund(id, auction.best, auction.terms.currency);
    this.end(id, auction, 'void', ending);
    this.Voided.emit({ id, ending });
    if (ending !== 'withdrawn') this.Unsold.emit({ id, seller: auction.seller });
  }

  private end(id: Int, auction: Auction, state: State, ending: Ending): void {
    chain.cancel(auction.timer);
    auction.state = state;
    auction.ending = ending;
    auction.ends = least(auction.ends, chain.time);
    this.onSale.delete(auction.vin);
    this.byState.delete('open', -id);
    this.byState.set(state, -id, true);
  }
}
