# SPDX-License-Identifier: Apache-2.0
help: >-
  Prices that named feeders report. Each is that of one whole unit of an asset, in a unit of account that the
  feeders agree on. An asset's rate is the median of the fresh reports, the lower one for an even number, and
  needs those of n - floor((n - 1) / 3) of the n feeders. A price has 18 decimal places and at most 8 significant digits.
  From rule version 3, a currency such as USD has a rate too. Its id is the bytes of `currency:USD`, padded with zeros.
since: 2
uses: [bank, governance, permissions]
limits: {VT_FEEDERS_MAX: 16, VT_REPORT_PRICES_MAX: 32}

records:
  asset_price:
    help: The price of an asset.
    fields:
      asset: {type: hash, help: The id of the asset.}
      price: {type: amount, format: decimal, value: "p->price, 18", help: The price of one whole unit.}
  rate_report:
    help: The latest report of one feeder.
    fields:
      feeder: {type: address, help: The feeder.}
      price: {type: amount, format: decimal, value: "p->price, 18", help: Its price.}
      time_ms: {type: u64, help: When it read that price.}

transactions:
  feeders:
    help: Approve the feeders and the limits on rates. They apply as soon as enough governors have sent them.
    kind: 52
    says: ["vote/voted for a new set of price feeders", "投票赞成新的报价方名单"]
    summary: "set the price feeders to {feeders}, with reports valid for {age_max_ms} ms and a pause of {pause_ms} ms after a jump of {jump_max} basis points"
    hooks: [admit]
    flags: [names_accounts]
    fields:
      list: {type: list, of: address_item, count: count, length: u8, max: VT_FEEDERS_MAX, ascending: true, json: feeders, help: The feeders.}
      age_max_ms: {type: u64, min: 1000, max: 604800000, help: How long a report counts.}
      jump_max: {type: u32, min: 1, max: 1000000, help: "The largest change of a rate that applies at once, in basis points."}
      pause_ms: {type: u64, max: 604800000, help: How long a rate is refused after a larger change.}
  report:
    help: Report prices as a feeder.
    kind: 53
    says: ["report/reported prices", "报告价格"]
    hooks: [admit, needs]
    fields:
      time_ms: {type: u64, help: When the feeder read them.}
      prices: {type: list, of: asset_price, count: count, length: u8, min: 1, max: VT_REPORT_PRICES_MAX, help: The prices.}

state:
  feeder_set: {help: The feeders and the limits on rates., tag: 60, domain: VTC/feeders/1, like: tx_feeders}
  feeders_next: {help: A motion to change the feeders., tag: 61, domain: VTC/feedersnext/1, like: motion}
  asset_rate:
    help: The rate of an asset. It is refused before `from_ms` and from `until_ms` on.
    tag: 62
    domain: VTC/rate/1
    key: {asset: hash}
    ordered: true
    fields:
      asset: {type: hash, help: The id of the asset.}
      symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, format: symbol, value: "p->symbol, p->asset", help: Its symbol.}
      price: {type: amount, format: decimal, value: "p->price, 18", help: The last median; 0 if there never was one.}
      from_ms: {type: u64, help: The end of the pause after the last jump.}
      until_ms: {type: u64, help: The time at which too few of the reports are fresh.}
      reports: {type: array, of: rate_report, count: report_count, length: u8, max: VT_FEEDERS_MAX, help: "The reports, by price."}

queries:
  feeders: {entry: feeder_set, help: Get the feeders and the limits on rates.}
  get: {entry: asset_rate, help: Look up the rate of an asset.}
  list: {entry: asset_rate, scan: [], help: List the rates of all assets.}

errors:
  not_feeder: {code: 140, text: "only the feeders that the governors named report prices; see `vtchain rates list`"}
  bad_price: {code: 141, text: a price must be above zero and have at most 8 significant digits}
  report_time: {code: 142, text: "the report's time is too far from the chain's; check the feeder's clock"}
  stale_rate: {code: 143, text: "the rate is stale, or paused after a jump; see `vtchain rates list`"}

api:
  own:
    rates.feeders rates.get rates.list: public
