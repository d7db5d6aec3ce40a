# SPDX-License-Identifier: Apache-2.0
help: >-
  Checkouts: invoices that are priced in a currency and paid from outside wallets. Each has deposit addresses of its
  own, and what arrives there belongs to the merchant at once. A checkout is named by its merchant and its reference,
  and is never deleted.
since: 3
uses: [bank, contracts, custody, permissions, rates]
hooks: [arrived, screen]
node: [process]
limits:
  VT_CHECKOUT_REFERENCE_MAX: 64
  VT_CHECKOUT_CURRENCY_MAX: 12
  VT_CHECKOUT_TEXT_MAX: 200
  VT_CHECKOUT_URL_MAX: 500
  VT_CHECKOUT_ACCEPTED_MAX: 8
  VT_CHECKOUT_ASSETS_MAX: 12
  VT_CHECKOUT_REFUNDS_MAX: 16
  VT_CHECKOUT_NAME_MAX: 32

records:
  checkout_terms:
    help: What a customer pays for.
    fields:
      reference: &reference {type: string, length: u8, min: 1, max: VT_CHECKOUT_REFERENCE_MAX, check: vt_utf8_is_plain, help: "The merchant's public name for the checkout, such as an order number."}
      price: {type: amount, format: decimal, value: "p->price, 18", help: The price; more than zero.}
      currency: {type: string, length: u8, min: 1, max: VT_CHECKOUT_CURRENCY_MAX, check: vt_symbol_is_good, help: "The currency of the price, such as USD."}
      tolerance: {type: u32, max: 1000, help: "How much of the price may be missing, in basis points."}
      shop: {type: string, length: u8, max: VT_CHECKOUT_REFERENCE_MAX, check: vt_utf8_is_plain, help: The name that the payment page shows.}
      description: {type: string, length: u8, max: VT_CHECKOUT_TEXT_MAX, check: vt_utf8_is_plain, help: What is sold. It is public.}
      return_url: {type: string, length: u16, max: VT_CHECKOUT_URL_MAX, check: vt_checkout_url_is_good, help: The HTTPS or HTTP link back to the shop.}
  checkout_offer:
    help: An outside asset that a merchant accepts.
    fields:
      asset: &asset {type: hash, help: The id of the asset.}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount due; 0 for the price at the live rate.}
  checkout_asset:
    help: What is due in one asset and what has arrived, in smallest units.
    fields:
      asset: *asset
      network: {type: u32, help: The number of its network.}
      slot: {type: u32, help: The checkout's slot there.}
      due: {type: amount, format: decimal, value: "p->due, 0", help: The whole price; 0 if the asset has arrived without being accepted.}
      in_time: {type: amount, format: decimal, value: "p->in_time, 0", help: The final payments that were seen in time.}
      late: {type: amount, format: decimal, value: "p->late, 0", help: The other final payments.}
  checkout_name:
    help: The name of a checkout.
    fields:
      merchant: &merchant {type: address, help: The merchant.}
      reference: *reference

transactions:
  checkout_create:
    help: >-
      Ask for a payment from an outside wallet to the sender. An asset is left out if it is paused, or if the price is
      below its minimum. Sending the same again changes nothing.
    kind: 185
    says: ["create/created the checkout {terms.reference}", "创建收款单{terms.reference}"]
    flags: [action, rehearsed, delegable]
    fields:
      terms: {type: record, of: checkout_terms, help: What is paid for.}
      lifetime_ms: {type: u64, min: 1000, max: 2592000000, help: How long the amounts are valid.}
      offers: {type: array, of: checkout_offer, count: offer_count, length: u8, min: 1, max: VT_CHECKOUT_ACCEPTED_MAX, help: The assets that are accepted.}
  checkout_decide:
    help: Accept a late or short payment, let a checkout expire now, or revoke a refund that nobody has claimed.
    kind: 186
    says:
      act=accept: ["accept/accepted the payment of the checkout {reference}", "接受收款单{reference}的付款"]
      act=expire: ["end/ended the checkout {reference}", "结束收款单{reference}"]
      act=revoke: ["revoke/revoked the refund {refund} of the checkout {reference}", "撤销收款单{reference}的退款{refund}"]
    flags: [action, rehearsed]
    fields:
      act: {type: u8, enum: ruling, values: {accept: 1, expire: 2, revoke: 3}, help: What the merchant decides.}
      reference: {type: text, length: u8, min: 1, max: VT_CHECKOUT_REFERENCE_MAX, check: vt_utf8_is_plain, help: The merchant's name for the checkout.}
      refund: {type: text, length: u8, max: VT_CHECKOUT_NAME_MAX, check: vt_utf8_is_plain, help: The name of the refund that is revoked.}
  checkout_refund:
    help: >-
      Pay back what a checkout has received, to an outside address or to whoever has a claim key. Sending the same
      again pays nothing more, but replaces the key of a refund that is not claimed yet.
    kind: 187
    says: ["start/started the refund {refund} of the checkout {reference}{flows}", "为收款单{reference}发起退款{refund}{flows}"]
    flags: [action, rehearsed]
    valid: (p->portion == VT_PORTION_PART) != vt_amount_is_zero(p->amount)
    fields:
      reference: *reference
      refund: &refund {type: string, length: u8, min: 1, max: VT_CHECKOUT_NAME_MAX, check: vt_utf8_is_plain, help: The merchant's name for the refund.}
      asset: {type: hash, history: asset, help: The id of an asset that the customer has paid.}
      portion: {type: u8, enum: portion, values: {excess: 1, part: 2, all: 3}, help: "What exceeds the price, an amount, or all that is left."}
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: The amount of a part; otherwise 0.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The most that the outside fee may be; 0 to follow the operators' quote.}
      deducts_fee: {type: bool, help: Whether the customer gets that much less.}
      destination: {type: string, length: u8, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside address; empty with a claim key.}
      claimant: {type: address, format: optional_address, help: "The address of the claim key, which may name the outside address for 30 days."}
  checkout_claim:
    help: Name the outside address of a refund, with its claim key. It needs no fee.
    kind: 188
    says: ["claim/claimed the refund {refund} from {merchant}", "向 {merchant} 申领退款{refund}"]
    hooks: [waive_fee]
    flags: [rehearsed]
    fields:
      merchant: {type: address, history: address, help: The merchant.}
      reference: *reference
      refund: *refund
      destination: {type: string, length: u8, min: 1, max: VT_OUTSIDE_TEXT_MAX, check: vt_outside_text_is_good, help: The outside address.}
  checkout_update:
    help: Announce what has changed in a checkout. Only the chain's own timer sends it.
    kind: 189
    says: ["announce/announced the state of the checkout {reference}", "通告收款单{reference}的状态"]
    permit: vt_checkout_update_permit
    flags: [rehearsed]
    fields:
      reference: *reference

state:
  checkout:
    help: A checkout.
    tag: 180
    domain: VTC/checkout/1
    key: {merchant: address, reference: text}
    fields:
      merchant: *merchant
      number: {type: u64, help: Its number on this chain.}
      terms: {type: record, of: checkout_terms, help: What is paid for.}
      digest: {type: hash, json: false, help: "The hash of the payload that created it, by which a repeat is recognised."}
      created_ms: {type: u64, help: When it was created.}
      expires_ms: {type: u64, help: The time from which a payment is late.}
      is_accepted: {type: bool, help: Whether the merchant has accepted a late or short payment.}
      assets: {type: array, of: checkout_asset, count: asset_count, length: u8, min: 1, max: VT_CHECKOUT_ASSETS_MAX, help: Its assets.}
      announced: {type: u8, enum: checkout_state, help: The state in its last event.,
        values: {created: 0, open: 1, underpaid: 2, confirming: 3, paid: 4, overpaid: 5, paid_late: 6, paid_short: 7, expired: 8, refunding: 9, refunded: 10}}
      has_news: {type: bool, json: false, help: Whether a payment has arrived or was undone since then.}
      changed_ms: {type: u64, json: false, help: When it last changed.}
      timer: {type: u64, json: false, help: The number of the timer that updates it.}
      timer_ms: {type: u64, json: false, help: When that is due; 0 if it has none.}
  checkout_count: {help: The number of the last checkout., tag: 181, domain: VTC/checkoutcount/1, default_zero: true, like: counter}
  own_checkout:
    help: A checkout in its merchant's list. `age` is its number with all bits inverted, so the newest is first.
    tag: 182
    domain: VTC/owncheckout/1
    key: {merchant: address, age: u64}
    ordered: true
    like: checkout_name
  checkout_slot: {help: The checkout that a slot belongs to., tag: 183, domain: VTC/checkoutslot/1, key: {network: u32, slot: u32}, like: checkout_name}
  checkout_payment:
    help: A final deposit that was counted for a checkout.
    tag: 184
    domain: VTC/checkoutpayment/1
    key: {checkout: u64, deposit: u64}
    ordered: true
    fields:
      deposit: {type: u64, help: The number of the deposit.}
      seen_ms: {type: u64, help: When an operator first saw it.}
      is_late: {type: bool, help: Whether it was late.}
  shop_refund:
    help: A refund of a checkout. Once it has a payout, that has its state.
    tag: 185
    domain: VTC/checkoutrefund/1
    key: {checkout: u64, name: text}
    ordered: true
    fields:
      name: *refund
      digest: {type: hash, json: false, help: "The hash of its terms, by which a repeat is recognised."}
      asset: *asset
      amount: {type: amount, format: asset_amount, value: "p->amount, p->asset", help: How much of the payments it gives back.}
      sent: {type: amount, format: asset_amount, value: "p->sent, p->asset", help: What the customer gets.}
      fee_max: {type: amount, format: asset_amount, value: "p->fee_max, p->asset", help: The most that the outside fee may be.}
      is_early: {type: bool, help: "Whether this amount no longer counts towards the price: the checkout was not paid yet, or has had to cover its price anew."}
      claimant: {type: address, format: optional_address, help: The address of its claim key.}
      expires_ms: {type: u64, help: The time from which it cannot be claimed.}
      payout: {type: u64, help: The number of its withdrawal; 0 if it has none.}
      announced: {type: u8, enum: refund_state, values: {created: 0, offered: 1, sending: 2, paid: 3, failed: 4, cancelled: 5}, help: The state in its last event.}

events:
  CheckoutChanged:
    help: A checkout has another state, or a payment has become final or was undone. The event belongs to the merchant's address, and comes in a timer.
    fields:
      reference: string The merchant's name for the checkout.
      state: (open|underpaid|confirming|paid|overpaid|paid_late|paid_short|expired|refunding|refunded) Its state.
      price: decimal Its price.
      currency: string The currency of the price.
  CheckoutRefundChanged:
    help: A refund has another state. The event belongs to the merchant's address, and comes in a timer.
    fields:
      reference: string The merchant's name for the checkout.
      refund: string The merchant's name for the refund.
      state: (offered|sending|paid|failed|cancelled) The state of the refund.

api:
  own:
    checkout.get checkout.list: merchant
  params:
    shop_account: {type: address, wire: merchant, help: the address of the merchant}
    shop_reference: {type: string, wire: reference, min: 1, max: 64, help: the merchant's name for the checkout}
  types:
    checkout_status:
      merchant: address The merchant.
      number: number Its number on this chain.
      include: checkout_terms
      state: (open|underpaid|confirming|paid|overpaid|paid_late|paid_short|expired|refunding|refunded) Its state. Deliver only if it is `paid` or `overpaid`.
      accepted: bool Whether the merchant has accepted a late or short payment.
      created_ms expires_ms: number When it was created, and the time from which a payment is late.
      assets[]:
        asset: hash The id of the asset.
        symbol: string Its symbol.
        decimals: number Its decimal places.
        network identity: string The name and the CAIP-2 id of its network.
        token: string Its contract; empty for the network's coin.
        address: string|null Where a plain transfer goes. It is null until the operators agree, and empty if the vault takes none.
        paused: bool Whether its deposits are paused.
        minimum: decimal The smallest payment that counts.
        due: decimal The whole price; 0 if the asset has arrived without being accepted.
        to_pay: decimal What the customer should still send, but at least the minimum; 0 if nothing is asked for.
        missing: decimal The same before it is raised to the minimum.
        pending received refunded: decimal The payments that are not final, the final ones, and the refunds that have not failed, including those that are only offered.
        refundable: decimal The rest, which is what was received and is not refunded.
        excess: decimal The part of the rest that exceeds the price.
  methods:
    checkout.get:
      help: Returns a checkout at the node's present time, with its payments and refunds.
      compute: state
      params: shop_account shop_reference
      result:
        value: checkout_status|null The checkout, if there is one.
        payments[]:
          state: (seen|confirming|credited|delayed|undone|stray) How far it is. The first two rest on one operator's word. A stray is too small or of an unlisted token, and does not count.
          symbol: string The symbol of its asset; empty for a token that the checkout does not know.
          amount: decimal The amount; without a symbol, in smallest units.
          transaction: string The outside transaction, if it is known.
          seen_ms: number When an operator first saw it.
          late: bool Whether it was late.
          confirmations? depth?: number Unless it is final, the confirmations that it has and that it needs.
        refunds[]:
          name: string The merchant's name for it.
          state: (offered|sending|paid|failed|cancelled) Its state. An offer is cancelled when it is revoked or lapses, or when a payment is undone.
          asset: hash The id of its asset.
          symbol: string The symbol of that asset.
          amount: decimal What the customer gets.
          claimant: address|null The address of its claim key.
          expires_ms: number The time from which it cannot be claimed.
          fee_max: decimal The most that the outside fee may be. The merchant needs it besides the amount.
          obstacle?: (asset_paused|no_funds) Why an offered refund cannot be claimed now.
          payout?: number The number of the merchant's withdrawal.
          destination? transaction?: string The outside address, and the outside transaction once it is final.
        time_ms: number The node's time.
        height: &height number The height of the state that was read.
    checkout.list:
      help: Returns the checkouts of a merchant, newest first.
      compute: state
      params: shop_account [before_number] [page_size]
      result:
        items: checkout_status[] The checkouts.
        next: number|null The next page's `before`.
        height: *height

commands:
  accept:
    send: checkout_decide
    set: {act: accept}
    help: accept a late or short payment, so that the checkout is paid
    args:
      REFERENCE: &named {help: your name for the checkout}
    example: order-17 --key alice
  expire:
    send: checkout_decide
    set: {act: expire}
    help: let a checkout expire now
    details: A payment that the operators have seen already is still in time.
    args:
      REFERENCE: *named
    example: order-17 --key alice
  revoke:
    send: checkout_decide
    set: {act: revoke}
    help: revoke a refund link that nobody has used
    args:
      REFERENCE: *named
      REFUND: {help: "name of the refund, as `checkout show` lists it"}
    example: order-17 refund --key alice

errors:
  checkout_exists: {code: 176, text: the sender has used this reference for a checkout with other terms; choose another}
  no_checkout: {code: 177, text: "the merchant has no checkout with this reference; see `vtchain checkout list`"}
  checkout_unpaid: {code: 178, text: "the checkout has no final payment to accept; see `vtchain checkout show`"}
  refund_exists: {code: 179, text: the checkout has a refund of this name with other terms; choose another name}
  refund_too_large: {code: 180, text: "that much of this asset is not left to refund; see `vtchain checkout show`"}
  no_refund: {code: 181, text: "there is no such refund to claim or revoke: it was claimed, revoked or replaced, or has lapsed"}
  too_many_refunds: {code: 182, text: "a checkout has at most 16 refunds; use `vtchain settlement withdraw`"}
  refund_recipient: {code: 183, text: a refund needs either an outside address or a claim key}
  merchant_not_permitted: {code: 184, text: "the merchant may not transact on this chain, so its refunds cannot be claimed; ask the merchant"}
  refund_to_checkout: {code: 185, text: "this is the checkout's own payment address, so the customer would get nothing; give an address of the customer's wallet"}
