# SPDX-License-Identifier: Apache-2.0
help: >-
  Order books with price-time priority for any pair of assets, and payments that convert on the way. A price is in
  whole units of the quote asset for one of the base asset. A trade has the price of the resting order, and its total
  is rounded to a smallest unit in that order's favour. From rule version 3 on, that never takes the other order
  beyond its limit. Each trade is an event of the market's address.
since: 2
uses: [bank, governance, contracts, rates, permissions]
hooks: [holds, list_holds, end_holds, held_asset, notice, end_block, check_rules, take_exit]
node: [changes]
limits: {VT_MATCHES_MAX: 32, VT_REMOVALS_MAX: 16, VT_ORDER_READS_MAX: 512, VT_VOID_READS_MAX: 160, VT_SPREAD_MAX: 5000,
  VT_CANDLES_KEPT: 1000, VT_TRADES_KEPT: 100, VT_CANCELS_AT_ONCE: 32, VT_CANCELS_PER_BLOCK: 256, VT_SWEEP_PER_BLOCK: 256,
  VT_CONTROLLED_ORDERS_MAX: 128}

records:
  pay_limit:
    help: The asset that a payer spends, and the most of it.
    fields:
      asset: {type: hash, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The most to spend.}

transactions:
  order:
    help: >-
      Buy or sell. The result is the quantity that traded at once. From rule version 3 on, an order in the direction
      of version 2 is converted if the pair's market has the other direction.
    kind: 54
    says:
      side=buy: ["place/placed an order to buy {quantity} with {quote}{flows}", "委托以 {quote} 买入 {quantity}{flows}"]
      side=sell: ["place/placed an order to sell {quantity} for {quote}{flows}", "委托卖出 {quantity} 换取 {quote}{flows}"]
    fits: vt_contract_fits
    flags: [metered, action, callable, delegable]
    valid: p->type == VT_ORDER_PEGGED || p->spread == 0
    fields:
      id: {type: u64, json: order_id, help: A number that none of the sender's open orders has.}
      type:
        type: u8
        enum: order_type
        values: {limit: 1, market: 2, pegged: 3}
        help: >-
          What is left of a limit order rests in the book, and what is left of a market order is dropped. A pegged
          order only rests, at the live rate plus or minus its spread.
      side: {type: u8, enum: side, values: {buy: 1, sell: 2}, help: Whether the sender buys or sells the base asset.}
      base: {type: hash, history: asset, help: The id of the asset that is bought or sold.}
      quote: {type: hash, history: asset, help: The id of the asset that pays for it.}
      quantity: {type: amount, format: asset_amount, value: "p->quantity, p->base", help: The amount of the base asset.}
      price: {type: amount, format: decimal, value: "p->price, 18", help: The worst price that the sender accepts.}
      spread: {type: u32, max: VT_SPREAD_MAX, help: "The distance of a pegged order from the rate, in basis points; otherwise 0."}
      expires_ms: {type: u64, help: The time at which it is cancelled; 0 for never.}
  order_cancel:
    help: Cancel one of the sender's orders, and take back its escrow.
    kind: 55
    says: ["cancel/cancelled order {order_id}", "撤销委托 {order_id}"]
    flags: [action, callable, delegable]
    fields:
      id: {type: u64, json: order_id, help: The order's id.}
  pay:
    help: >-
      Buy an exact amount of one asset with another, and send it. It takes the cheaper of the direct market and the
      two markets of the token. The result is the amount that was spent.
    kind: 56
    says: ["pay/paid {amount} to {to} through the exchange{flows}", "通过兑换向 {to} 支付 {amount}{flows}"]
    charge: vt_payment_charge
    fits: vt_contract_fits
    flags: [metered, action, callable, delegable, names_accounts]
    fields:
      to: {type: address, history: address, help: The recipient; the sender itself for a conversion.}
      asset: {type: hash, history: asset, help: The id of the asset that the recipient gets.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      limit: {type: record, of: pay_limit, help: What the sender pays with.}
      memo: {type: text, max: VT_MEMO_MAX, help: A public note.}
  market_set:
    help: >-
      Set the terms of a market, and open it if it is new. It replaces a market in the opposite direction.
      The orders of that market are cancelled, and so are those below the minimum.
      The issuer of the base asset acts at once; governors act when enough of them have sent the same payload.
    since: 3
    kind: 113
    says: ["vote/voted for the terms of the market of {base} and {quote}", "投票赞成 {base} 与 {quote} 市场的规则"]
    summary: "give the market of {base} in {quote} the tick {tick} and the minimum {minimum}"
    hooks: [admit]
    fields:
      base: {type: hash, history: asset, help: The id of the asset that is bought and sold.}
      quote: {type: hash, history: asset, help: The id of the asset in which prices are given.}
      tick: {type: amount, format: decimal, value: "p->tick, 18", help: The step between the prices of limit orders; 0 for none.}
      minimum: {type: amount, format: asset_amount, value: "p->minimum, p->base", help: The smallest quantity that may rest; 0 for none.}

state:
  market:
    help: A pair of assets. The first order that rests creates it, or `market_set` does.
    tag: 63
    domain: VTC/market/1
    key: {base: hash, quote: hash}
    ordered: true
    fields:
      number: {type: u64, help: "Its number, from 1."}
      base: {type: hash, help: The id of the base asset.}
      quote: {type: hash, help: The id of the quote asset.}
      base_symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, format: base_symbol, value: "p->base_symbol, p->base", help: The symbol of the base asset.}
      quote_symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, format: quote_symbol, value: "p->quote_symbol, p->quote", help: The symbol of the quote asset.}
      base_decimals: {type: u8, max: 18, help: The decimal places of the base asset.}
      quote_decimals: {type: u8, max: 18, help: The decimal places of the quote asset.}
      address: {type: address, help: The source of its events. It holds no funds.}
      last_price: {type: amount, format: decimal, value: "p->last_price, 18", help: The price of the last trade; 0 if there was none.}
      orders: {type: u64, help: The number of orders that ever rested in it.}
      trades: {type: u64, help: The number of its trades.}
      tick: {type: derived, format: decimal, value: "vt_market_shown_terms(d, p).tick, 18", condition: vt_market_shows_terms(d), help: "The step between the prices of limit orders; 0 if any price of 8 significant digits is allowed. It needs rule version 3, and a proof does not cover it."}
      minimum: {type: derived, format: decimal, value: "vt_market_shown_terms(d, p).minimum, p->base_decimals", condition: vt_market_shows_terms(d), help: "The smallest quantity that may rest; 0 for none. It needs rule version 3, and a proof does not cover it."}
  market_terms:
    help: What `market_set` has set for a market.
    since: 3
    tag: 160
    domain: VTC/marketterms/1
    key: {base: hash, quote: hash}
    fields:
      tick: {type: amount, format: decimal, value: "p->tick, 18", help: The step between the prices of limit orders; 0 for none.}
      minimum: {type: amount, format: decimal, value: "p->minimum, 0", help: "The smallest quantity that may rest, in smallest units; 0 for none."}
  market_count:
    help: How many markets there are.
    tag: 64
    domain: VTC/marketcount/1
    default_zero: true
    fields:
      count: {type: u64, help: The number.}
  open_order:
    help: An order that rests in a book.
    ledger: asset
    tag: 8
    domain: VTC/order/1
    key: {owner: address, id: u64}
    ordered: true
    fields:
      owner: {type: address, help: The account that placed it.}
      id: {type: u64, help: The id that the owner gave it.}
      type: {type: u8, values: {limit: 1, pegged: 3}, help: Its type.}
      side: {type: u8, values: {buy: 1, sell: 2}, help: Its side.}
      base: {type: hash, help: The id of the base asset.}
      quote: {type: hash, help: The id of the quote asset.}
      base_symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, format: base_symbol, value: "p->base_symbol, p->base", help: The symbol of the base asset.}
      quote_symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, format: quote_symbol, value: "p->quote_symbol, p->quote", help: The symbol of the quote asset.}
      base_decimals: {type: u8, max: 18, help: The decimal places of the base asset.}
      escrow_decimals: {type: u8, max: 18, help: The decimal places of the escrow.}
      quantity: {type: amount, format: decimal, value: "p->quantity, p->base_decimals", help: What is left to buy or sell.}
      filled: {type: amount, format: decimal, value: "p->filled, p->base_decimals", help: What has traded so far.}
      price: {type: amount, format: decimal, value: "p->price, 18", help: The worst price that the owner accepts.}
      spread: {type: u32, max: VT_SPREAD_MAX, help: The spread of a pegged order in basis points.}
      escrow: {type: amount, format: decimal, value: "p->escrow, p->escrow_decimals", help: "What it holds: of the quote asset if it buys, or else of the base asset."}
      expires_ms: {type: u64, help: The time at which it is cancelled; 0 for never.}
      market: {type: u64, help: The number of its market.}
      sequence: {type: u64, help: Its place in time among the market's orders.}
      timer: {type: u64, json: false, help: The number of the timer that cancels it.}
  book_item:
    help: >-
      The place of an order in a book, best first. `book` is twice the type plus the side. The rank is the spread of
      a pegged order, the price of another that sells, and the price with all bits inverted of one that buys.
      From rule version 3 on, an order has a second place, in a `book` from 16 on that depends on the size of its escrow.
    tag: 65
    domain: VTC/book/1
    key: {market: u64, book: u8, rank_high: u64, rank_low: u64, sequence: u64}
    ordered: true
    in_index: true
    fields:
      owner: {type: address, help: The order's owner.}
      id: {type: u64, help: The order's id.}
  stopped_owner:
    help: A paused or retired contract with more than VT_CANCELS_AT_ONCE orders. Each block cancels up to VT_CANCELS_PER_BLOCK of them.
    since: 3
    tag: 145
    domain: VTC/stoppedowner/1
    key: {owner: address}
    ordered: true
    like: address_item
  controlled_order:
    help: An open order that buys or sells an asset with the control freeze, clawback or allowlist.
    since: 3
    tag: 212
    domain: VTC/controlledorder/1
    key: {owner: address, asset: hash, id: u64}
    ordered: true
    in_index: true
    fields:
      id: {type: u64, help: The id of the order.}
  pegged_order:
    help: An open order that follows the rate.
    since: 3
    tag: 161
    domain: VTC/peggedorder/1
    key: {owner: address, id: u64}
    ordered: true
    fields:
      owner: {type: address, help: The order's owner.}
      id: {type: u64, help: The order's id.}
      cap: {type: amount, format: decimal, value: "p->cap, 0", help: "For a converted order, the smallest units of the quote asset that it has left to trade; otherwise 0."}
  pegged_watch:
    help: While there are more than VT_VOID_READS_MAX pegged orders, each block checks up to VT_SWEEP_PER_BLOCK of them in turn.
    since: 3
    tag: 162
    domain: VTC/peggedwatch/1
    fields:
      count: {type: u64, help: The number of pegged orders.}
      owner: {type: address, help: The owner of the order that was checked last.}
      id: {type: u64, help: The id of that order.}
  order_sweep:
    help: The progress of a pass over all open orders, VT_SWEEP_PER_BLOCK in each block. One follows the upgrade to rule version 3, and each `market_set`.
    since: 3
    tag: 163
    domain: VTC/ordersweep/1
    fields:
      owner: {type: address, help: The owner of the order that was checked last; zero between passes.}
      id: {type: u64, help: The id of that order.}
      passes: {type: u8, max: 2, help: "The number of passes that have yet to end."}
      is_indexed: {type: bool, help: Whether all orders from rule version 2 have their places by size.}
  candle:
    help: The trades of a market in one minute, hour or day. `age` is the start with all bits inverted, so the newest is first.
    tag: 66
    domain: VTC/candle/1
    key: {market: u64, seconds: u32, age: u64}
    ordered: true
    fields:
      start_ms: {type: u64, help: The start of the interval.}
      open: {type: amount, format: decimal, value: "p->open, 18", help: The first price.}
      high: {type: amount, format: decimal, value: "p->high, 18", help: The highest price.}
      low: {type: amount, format: decimal, value: "p->low, 18", help: The lowest price.}
      close: {type: amount, format: decimal, value: "p->close, 18", help: The last price.}
      base_decimals: {type: u8, max: 18, json: false, help: The decimal places of the base asset.}
      volume: {type: amount, format: decimal, value: "p->volume, p->base_decimals", help: The amount of the base asset that traded.}
      trades: {type: u64, help: The number of trades.}
  trade:
    help: One of the last 100 trades of a market. Its place is the remainder of its number divided by 100.
    tag: 102
    domain: VTC/trade/1
    key: {market: u64, place: u32}
    fields:
      number: {type: u64, help: "Its number in the market, from 1."}
      time_ms: {type: u64, help: The time of its block.}
      side: {type: u8, values: {buy: 1, sell: 2}, help: The side of the taker.}
      price: {type: amount, format: decimal, value: "p->price, 18", help: The price.}
      base_decimals: {type: u8, max: 18, json: false, help: The decimal places of the base asset.}
      quantity: {type: amount, format: decimal, value: "p->quantity, p->base_decimals", help: The amount of the base asset.}

events:
  Trade:
    help: An order has traded with a resting one. The event belongs to the market's address.
    fields:
      side: (buy|sell) Whether the taker buys or sells the base asset.
      price: decimal The price of the resting order.
      quantity: units The amount of the base asset.
      total: units The amount of the quote asset.
      taker: address The account that traded.
      maker: address The owner of the resting order.
      order: units The id of the resting order, as a string of digits.
  OrderCut:
    help: >-
      The rest of the sender's new order was cancelled, so nothing of it is in the book. It needs rule version 3.
      Without this event, all of an order that did not trade rests in the book.
    fields:
      owner: address The account that placed it.
      order: units Its id, as a string of digits.
      filled: units The amount of the base asset that traded.
      cancelled: units The amount of the base asset that did not.
      reason: (unfilled|too_many_orders|rounding|below_minimum|self_trade) Why it was cancelled.
  OrderRemoved:
    help: An order or a payment has met a resting order and cancelled what was left of it. It needs rule version 3.
    fields:
      owner: address The owner of the resting order.
      order: units Its id, as a string of digits.
      cancelled: units The amount of the base asset that was left.
      reason: (rounding|below_minimum|self_trade|expired|beyond_limit|owner_stopped) Why it was cancelled.

queries:
  market: {entry: market, help: Look up a market.}
  markets: {entry: market, scan: [], help: List all markets.}
  order: {entry: open_order, help: Look up an open order.}
  orders: {entry: open_order, scan: [owner], help: List the open orders of an account.}
  candles: {entry: candle, scan: [market, seconds], help: "List the candles of 60, 3600 or 86400 seconds of the market with this number, newest first."}

api:
  own:
    exchange.ticker exchange.depth exchange.trades exchange.market exchange.markets exchange.candles: public
    exchange.quote: "[caller]"
    exchange.order exchange.orders: owner
  params:
    base: &asset {type: string, help: "the symbol of the token or the gas asset, a label, or an asset id of 64 hexadecimal digits"}
    quote: *asset
    pay_with: *asset
  types:
    price_level:
      price: decimal The price in whole units of the quote asset.
      quantity: decimal The amount of the base asset at this price.
      orders: number The number of orders.
  methods:
    exchange.ticker:
      help: >-
        Returns a market with its best prices at the node's present time. The assets may be named in either order.
        The answer has the market's direction, unless they are named in the direction of rule version 2, which it then has.
      compute: state
      params: base quote
      result:
        market: market The market.
        inverted?: &inverted bool Present if the market trades the other way round, and the answer was converted. `market` then has the number 0 and no terms.
        rate: &rate decimal|null The live rate, if there is one.
        bid ask: decimal|null The best prices at which somebody buys and sells.
        truncated?: &truncated bool Present if a side has more orders than were read, so that prices may be missing.
        day: candle|null The trades of this hour and the 23 before it.
        height: &height number The height of the state that was read.
    exchange.depth:
      help: Returns the best prices of a market with what is offered at each. It reads at most 500 orders on each side.
      compute: state
      params: base quote [page_size]
      result:
        market: market The market.
        inverted?: *inverted
        rate: *rate
        bids asks: price_level[] The prices at which somebody buys and sells, best first.
        truncated?: *truncated
        height: *height
    exchange.trades:
      help: Returns the latest trades of a market. The chain keeps 100; older ones are events.
      compute: state
      params: base quote [page_size]
      result:
        market: market The market.
        inverted?: *inverted
        rate: *rate
        trades: trade[] The trades, newest first.
        height: *height
    exchange.quote:
      help: Returns what a `pay` transaction for `units` of `asset` would cost now in the asset `pay_with`. From rule version 3 on, it leaves out the orders of `caller`, the payer, unless the others are not enough. If both assets are the same, the cost is the least that a transfer or a call must send for `units` to arrive after the burn.
      compute: state
      params: asset units pay_with [caller]
      result:
        code text: string The receipt code that it would get with enough funds, and its meaning; `done` is success.
        cost?: decimal What the payer would spend.
        cost_at_rate?: decimal What the amount is worth at the live rate, if there is one.
        legs?[]:
          side: (buy|sell) Whether the payer buys or sells the base asset.
          base_symbol quote_symbol: string The market.
          base_label? quote_label?: string The labels of its assets, where they are not their own symbols.
          base_origin_chain? quote_origin_chain?: hash The chains that issue them, if they are foreign.
          base_origin_closed? quote_origin_closed?: bool Present and true if that chain has closed.
          quantity total: decimal The amounts of its base and quote asset.
          orders: number The number of orders that it meets.
        height: *height

commands:
  cancel:
    send: order_cancel
    help: cancel an order and take back what it holds
    args:
      ID: {help: "the order's id, as `exchange orders` shows it"}
    example: 7 --key alice
  markets:
    call: exchange.markets
    help: list the markets
    columns: {BASE: base_symbol, QUOTE: quote_symbol, LAST PRICE: last_price, TICK: tick, MINIMUM: minimum, BASE ID: base}
    right: [last_price, tick, minimum]
    empty: no markets; the first limit order creates one
  ticker:
    call: exchange.ticker
    help: show a market's best prices and its last 24 hours
    args: &pair
      BASE: {type: asset, help: "symbol, ISSUER/SYMBOL or id"}
      QUOTE: {type: asset, help: the other asset}
    fields: {asset: market.base_symbol, prices in: market.quote_symbol, last: market.last_price, bid: bid, ask: ask,
      live rate: rate, 24 h high: day.high, 24 h low: day.low, 24 h volume: day.volume, tick: market.tick,
      minimum: market.minimum}
    example: BVC BVG
  orders:
    call: exchange.orders
    help: list the open orders of an account
    args:
      ACCOUNT: {field: owner, type: account, help: "an address, or the name of a key"}
    columns: {ID: id, TYPE: type, SIDE: side, QUANTITY: quantity, ASSET: base_symbol, PRICE: price, IN: quote_symbol,
      SPREAD BP: spread, FILLED: filled}
    right: [id, quantity, price, spread, filled]
    empty: no open orders
    example: alice
  book:
    call: exchange.depth
    print: vt_cli_print_book
    help: show the best 50 prices on each side of a market
    args: *pair
    example: BVC BVG
  trades:
    call: exchange.trades
    print: vt_cli_print_trades
    help: show a market's last 50 trades
    args: *pair
    example: BVC BVG

errors:
  bad_pair: {code: 144, text: "a market has two different assets, and this pair may trade the other way round; see `vtchain exchange markets`"}
  order_exists: {code: 145, text: the sender has an open order with this id}
  no_order: {code: 146, text: "the sender has no open order with this id; it may have traded or expired"}
  order_size: {code: 147, text: "the order's total is below one smallest unit of the quote asset, or too large"}
  order_expired: {code: 148, text: the order's expiry is in the past}
  no_liquidity: {code: 149, text: "the market has no orders of other accounts, or too little in 32 of them; look at `vtchain exchange book`, or try a smaller amount"}
  over_limit: {code: 150, text: "the payment would cost more than its limit; ask for a new quote"}
  order_rounding: {code: 260, text: "the total would be rounded beyond the order's price; choose a rounder quantity, or allow a slightly worse price"}
  order_below_minimum: {code: 261, text: "the quantity is below the market's minimum; see `vtchain exchange markets`"}
  order_off_tick: {code: 262, text: "the price is not a multiple of the market's tick; see `vtchain exchange markets`"}
  not_market_owner: {code: 263, text: only the issuer of the base asset or the governors set the terms of a market}
  controlled_orders_full: {code: 331, text: "an account can have 128 open orders in an asset with controls; cancel one first"}
