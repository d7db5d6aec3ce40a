# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
anchor-height-repeats:
  file: anchors.c
  old: p->height <= last.height
  new: p->height < last.height
  workload: +anchor
