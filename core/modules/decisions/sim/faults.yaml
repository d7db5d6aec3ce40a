# SPDX-License-Identifier: Apache-2.0
#
# Mistakes that the simulation must find; see `make check-ledger-faults`.
rotation-stays-at-home:
  file: publish.c
  old: publish_key(x, &tx->sender, key, 0);
  new: ""
  workload: +rotate-key,+catch-up
freeze-stays-at-home:
  file: publish.c
  old: (void)vt_decisions_share(x, &asset, control);
  new: (void)asset;
  workload: +register-controlled,+choose-destination,+control-asset,+catch-up
late-chain-misses-the-allowlist:
  file: publish.c
  old: restate_holder(x, &r, &holder);
  new: (void)restate_holder;
  workload: +register-controlled,+choose-destination,+catch-up
revocation-stays-at-home:
  file: relay.c
  old: "d->is_revoked);"
  new: "0);"
  workload: +pay-when-revoked --txs 5
