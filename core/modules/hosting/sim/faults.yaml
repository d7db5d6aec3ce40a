# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
deposit-refunded-twice:
  file: files.c
  old: file.deposit = vt_amount_u64(0);
  new: ""
  workload: +store-file,+erase-file
rent-charged-again:
  file: files.c
  old: file->charged_ms = until_ms;
  new: ""
  workload: +store-file,+add-rent
