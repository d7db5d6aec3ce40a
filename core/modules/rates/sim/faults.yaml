# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
stranger-reports:
  file: rates.c
  old: return VT_TX_NOT_FEEDER;
  new: ""
  workload: +report-prices
