# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
escrow-not-refunded:
  file: book.c
  old: vt_order_end(x, order, order->escrow);
  new: vt_order_end(x, order, vt_amount_u64(0));
  workload: +order,+cancel-order
rounding-beyond-limit:
  file: fill.c
  old: "match->side == VT_SIDE_BUY ? VT_ROUND_DOWN : VT_ROUND_UP,"
  new: "match->side == VT_SIDE_BUY ? VT_ROUND_UP : VT_ROUND_DOWN,"
  workload: +fractional-order,+opposite-order
payment-beyond-limit:
  file: execute.c
  old: "? VT_TX_OVER_LIMIT"
  new: "? VT_TX_DONE"
  workload: +order,+pay
turned-market-keeps-orders:
  file: sweep.c
  old: "    vt_order_close(x, order);"
  new: ""
  workload: +order,+opposite-order
