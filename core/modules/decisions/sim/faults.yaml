# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
rotation-stays-at-home:
  file: publish.c
  old: publish_key(x, &tx->sender, key, 0);
  new: ""
  workload: +use-old-key,+pay-when-revoked --txs 20
freeze-stays-at-home:
  file: publish.c
  old: (void)vt_decisions_share(x, &asset, control);
  new: (void)asset;
  workload: +pay-when-stopped --txs 5
late-chain-misses-the-freezes:
  file: publish.c
  old: if (holder->is_frozen) {
  new: if (0) {
  workload: +pay-when-stopped --txs 1
revocation-stays-at-home:
  file: relay.c
  old: "d->is_revoked);"
  new: "0);"
  workload: +pay-when-revoked --txs 5
end-of-limited-key-stays-at-home:
  file: publish.c
  old: tx->kind == VT_TX_KEY_REVOKE
  new: "0"
  workload: +revoke-key,+pay-when-revoked --txs 30
payment-overtakes-decision:
  file: ../../chain/mempool/gate.c
  old: p->received_ns < in->gate.cleared_ns
  new: "1"
  workload: +pay-when-stopped --txs 10
