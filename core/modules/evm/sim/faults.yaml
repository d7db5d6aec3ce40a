# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
carry-stays-in-reserve:
  file: coin.c
  old: book(x, reserve, &to->owner, one, cause)
  new: VT_TX_DONE
  workload: +pay-coin
fee-rounded-down:
  file: fees.c
  old: if (cost.rest != 0) {
  new: if (0) {
  workload: +pay-coin
failed-frame-stays:
  file: host.c
  old: if (ending->outcome != VT_OUT_DONE) {
  new: if (0) {
  workload: +run-puppet
alias-keeps-token:
  file: addresses.c
  old: (void)collect(x, &place, &vt_asset_token);
  new: ""
  workload: +pay-alias,+transfer-erc20
erc20-without-burn:
  file: token.c
  old: s->debit.amount, &burned, cause);
  new: s->debit.amount, NULL, cause);
  workload: +transfer-erc20
failed-call-drops-delegation:
  file: transaction.c
  old: x->savepoint = vt_store_savepoint(x->store);
  new: ""
  workload: +delegate-code
value-lost-between-vms:
  file: bridge.c
  old: m.amount = value.units;
  new: m.amount = vt_amount_add_or_max(value.units, value.units);
  workload: +call-till,+run-puppet
precompile-is-paid:
  file: addresses.c
  old: number <= PRECOMPILE_MAX ||
  new: ""
  workload: +pay-address
