# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
deposit-not-marked-credited:
  file: deposits.c
  old: deposit->state = VT_DEPOSIT_CREDITED;
  new: ""
  workload: +deposit-from-outside,+release-deposit
cancellation-keeps-principal:
  file: withdrawals.c
  old: rest = vt_amount_add_or_max(rest, vt_payout_principal(payout));
  new: ""
  workload: +deposit-from-outside,+withdraw,+cancel-withdrawal
share-beyond-limit:
  file: batches.c
  old: "const uint64_t part = room < step ? room : step;"
  new: const uint64_t part = step + 0 * room;
  seeds: 300
  workload: +report-batch
merge-fee-locked-twice:
  file: planner.c
  old: vt_payout_save(plan->x, &withdrawal);
  new: ""
  workload: +merge-coins --txs 4
stray-stays-after-claim:
  file: strays.c
  old: "    vt_stray_unlist(x, &stray);\n    if (code != VT_TX_DONE) {\n        return return_unlisted"
  new: "    if (code != VT_TX_DONE) {\n        return return_unlisted"
  workload: +claim-stray --txs 10
revert-refunds-one-withdrawal:
  file: recent.c
  old: code = refund(x, &item.owner, item.number);
  new: code = refund(x, &item.owner, item.number); break;
  workload: +start-batch,+revert-payout --txs 20
owner-pays-the-boost:
  file: withdrawals.c
  old: return move(x, payer, &vt_address_outside, &payout->asset, extra);
  new: (void)payer; return move(x, &payout->owner, &vt_address_outside, &payout->asset, extra);
  workload: +boost-payout --txs 20
collected-debt-stays:
  file: debts.c
  old: debt->amount = vt_amount_left(debt->amount, part);
  new: ""
  workload: +undo-spent-deposit --txs 10
