# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
stranger-registers:
  file: certificates.c
  old: is_registrar(x, &tx->sender) ?
  new: is_registrar(x, x->rules->registrars) ?
  workload: +record-certificate
registrars-not-saved:
  file: certificates.c
  old: vt_registrar_set_save(x->store, p);
  new: ""
  workload: +vote-registrar
keyless-registrar:
  file: certificates.c
  old: vt_exec_can_all_sign(x, p->list) ?
  new: p != NULL ?
  workload: +registrar-address
