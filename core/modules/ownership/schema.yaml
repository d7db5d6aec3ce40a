# SPDX-License-Identifier: Apache-2.0
help: >-
  Changes of owner in two steps, for the modules whose objects have one. The owner makes an offer, which replaces an
  earlier one and can be withdrawn. Nothing changes until the account that it names accepts it.
since: 3

state:
  ownership_offer:
    help: An open offer. The key is the kind of the transaction that made it, and the object's name or address.
    tag: 201
    domain: VTC/ownershipoffer/1
    key: {kind: u16, subject: bytes}
    fields:
      to: {type: address, help: The account that may accept it.}

errors:
  no_offer: {code: 310, text: "the ownership is not offered to this account; the owner runs `transfer-ownership` first"}
  offer_to_owner: {code: 311, text: that account is the owner already}
  nothing_offered: {code: 312, text: "there is no offer to withdraw; it may have been accepted"}
  offer_without_key: {code: 313, text: "that address has no key, so it could never accept; check it"}
