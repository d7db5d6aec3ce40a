# SPDX-License-Identifier: Apache-2.0
#
# Prometheus alert rules for custody operators and price feeders. List this file
# under rule_files, and scrape them in a job named vtchain-services.
groups:
  - name: vtchain-services
    rules:
      - alert: VTChainServiceDown
        expr: up{job="vtchain-services"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The operator or feeder does not answer. Read its journal.

      - alert: VTChainServiceRestarting
        expr: changes(vtchain_service_start_timestamp_seconds[30m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: The operator or feeder keeps restarting. Read its journal.

      - alert: VTChainServiceStuck
        expr: time() - vtchain_service_last_round_timestamp_seconds > vtchain_service_interval_seconds + 300
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: A round has lasted a quarter of an hour. Check the nodes and the signer that it uses.

      - alert: VTChainServiceTroubled
        expr: vtchain_service_troubles > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Every round has had a trouble for ten minutes. The journal names it.

      - alert: VTChainServiceFeesLow
        expr: vtchain_service_fee_balance < 1000 * vtchain_service_fee_min
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The account can pay for fewer than 1,000 transactions. Send it the chain's gas asset.

      - alert: VTChainOperatorBehind
        expr: vtchain_operator_outside_tip - (vtchain_operator_read_height > 0) > vtchain_operator_depth + 64
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The operator does not keep up with its outside node. Run `vtchain settlement networks`.

      - alert: VTChainOutsideNodeStalled
        expr: changes(vtchain_operator_outside_tip[1h]) == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The operator's outside node has had no new block for two hours. Check its peers.

      - alert: VTChainFeedStale
        expr: time() - vtchain_feeder_source_last_price_timestamp_seconds > on (instance) group_left 2 * vtchain_service_interval_seconds + 60
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A source gives no price, so the asset's rate may go stale. The feeder's journal says why.
