# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
invoice-stays-open:
  file: invoices.c
  old: end(x, &p->to, &invoice, VT_INVOICE_PAID);
  new: save(x, &p->to, &invoice);
  workload: +pay-invoice
