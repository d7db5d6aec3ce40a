# SPDX-License-Identifier: Apache-2.0
help: >-
  Invoices that anybody can pay with any asset, at most once and only before they expire. An invoice is named by
  its merchant and its reference. It is never deleted, so a reference serves one payment for good.
since: 2
uses: [bank, contracts, exchange]
limits: {VT_REFERENCE_MAX: 64}

transactions:
  invoice_create:
    help: Ask for a payment to the sender.
    kind: 80
    says: ["create/created the invoice {reference} for {amount}", "创建金额为 {amount} 的账单{reference}"]
    hooks: [admit]
    flags: [action]
    fields:
      reference: &reference {type: text, length: u8, min: 1, max: VT_REFERENCE_MAX, check: vt_utf8_is_plain, help: "The merchant's public name for the invoice, such as an order number."}
      asset: {type: hash, history: asset, help: The id of the asset that the merchant wants.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount; more than zero.}
      expires_ms: {type: u64, help: The time from which it cannot be paid.}
  invoice_cancel:
    help: End one of the sender's open invoices.
    kind: 81
    says: ["cancel/cancelled the invoice {reference}", "取消账单{reference}"]
    flags: [action]
    fields:
      reference: *reference
  invoice_pay:
    help: >-
      Pay an open invoice. The payer signs its asset and amount, too. If the limit names another asset, that is
      converted as by `pay`. The result is the amount that was spent.
    kind: 82
    says: ["pay/paid {amount} to {to} for the invoice {reference}{flows}", "就账单{reference}向 {to} 支付 {amount}{flows}"]
    charge: vt_payment_charge
    fits: vt_contract_fits
    flags: [metered, action, delegable, names_accounts]
    fields:
      to: {type: address, history: address, help: The merchant.}
      reference: *reference
      asset: {type: hash, history: asset, help: The invoice's asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The invoice's amount.}
      limit: {type: record, of: pay_limit, help: What the sender pays with.}

state:
  invoice:
    help: An invoice.
    tag: 100
    domain: VTC/invoice/1
    key: {merchant: address, reference: text}
    fields:
      reference: *reference
      state: {type: u8, enum: invoice_state, values: {open: 1, paid: 2, cancelled: 3, expired: 4}, help: Only an open invoice can change.}
      amount: {type: amount, format: decimal, value: "p->amount, p->decimals", help: The amount.}
      symbol: {type: string, length: u8, max: VT_SYMBOL_MAX, format: symbol, value: "p->symbol, p->asset", help: The symbol of the asset.}
      asset: {type: hash, help: The id of the asset.}
      decimals: {type: u8, max: 18, help: Its decimal places.}
      created_ms: {type: u64, help: When it was created.}
      expires_ms: {type: u64, help: The time from which it cannot be paid.}
      ended_ms: {type: u64, help: When it stopped being open; 0 until then.}
      payer: {type: address, format: optional_address, help: Who paid it.}
      timer: {type: u64, json: false, help: The number of the timer that ends it.}
  own_invoice:
    help: An invoice in its merchant's list. `age` is the time of its creation with all bits inverted, so the newest is first.
    tag: 101
    domain: VTC/owninvoice/1
    key: {merchant: address, age: u64, reference: text}
    ordered: true
    like: invoice

queries:
  get: {entry: invoice, help: Look up an invoice.}
  list: {entry: own_invoice, scan: [merchant], help: "List the invoices of a merchant, newest first."}

commands:
  show: {query: get, help: show an invoice and its state, example: alice order-17}
  list: {query: list, help: "list the invoices of a merchant, newest first", example: alice}
  cancel: {send: invoice_cancel, help: cancel an open invoice, example: order-18 --key alice}

errors:
  invoice_exists: {code: 190, text: the sender has used this reference already; choose another}
  no_invoice: {code: 191, text: "the merchant has no invoice with this reference; see `vtchain invoices list`"}
  invoice_paid: {code: 192, text: the invoice is paid already}
  invoice_cancelled: {code: 193, text: the merchant has cancelled the invoice}
  invoice_expired: {code: 194, text: the invoice's expiry is in the past}
  invoice_differs: {code: 195, text: "the invoice has another asset or amount; see `vtchain invoices show`"}

api:
  own:
    invoices.get: merchant member:value.payer
    invoices.list: merchant
