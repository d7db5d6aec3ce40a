# SPDX-License-Identifier: Apache-2.0
#
# Prometheus alert rules for VTChain nodes. List this file under rule_files,
# and scrape the nodes in a job named vtchain.
groups:
  - name: vtchain
    rules:
      - alert: VTChainNodeDown
        expr: up{job="vtchain"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The node does not answer. Run `vtchain doctor NODE.ini` on its host.

      - alert: VTChainNodeRestarting
        expr: resets(vtchain_uptime_seconds[30m]) >= 3
        labels: {severity: warning}
        annotations:
          summary: The node keeps restarting. Read `journalctl -u vtchaind`.

      - alert: VTChainHalted
        expr: vtchain_chain_halted == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The chain is halted on this node. Run `vtchain doctor`.

      - alert: VTChainFork
        expr: vtchain_problem{cause=~".*fork"} == 1
        labels: {severity: critical}
        annotations:
          summary: Two histories conflict. `vtchain doctor` names both blocks.

      - alert: VTChainNoQuorum
        expr: vtchain_chain_quorum_reachable == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Too few validators are reachable. `vtchain doctor` names them.

      - alert: VTChainStalled
        expr: vtchain_chain_mempool_runnable_transactions > 0 and changes(vtchain_chain_final_height[5m]) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Transactions are pending, but no block becomes final. Run `vtchain doctor`.

      - alert: VTChainBehind
        expr: vtchain_chain_caught_up == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The node has not caught up with its peers. Run `vtchain doctor`.

      - alert: VTChainVotingPaused
        expr: vtchain_chain_voting_paused == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The validator does not vote, as it may have lost its votes or its signer. Run `vtchain doctor`.

      - alert: VTChainPeerDown
        expr: vtchain_net_peer_up == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A configured peer is not connected. `vtchain peers` shows the error.

      - alert: VTChainMisbehaviour
        expr: delta(vtchain_chain_evidence[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: There is new evidence against a validator. Run `vtchain chain evidence`.

      - alert: VTChainMonitorFinding
        expr: vtchain_monitor_findings{severity="critical"} > 0
        labels: {severity: critical}
        annotations:
          summary: The security monitor has a critical finding. Run `vtchain monitor`.

      - alert: VTChainMonitorWarning
        expr: vtchain_monitor_findings{severity="warning"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The monitor has a warning, such as a late withdrawal or deposit. Run `vtchain monitor`.

      - alert: VTChainOutOfResources
        expr: vtchain_problem{cause=~"disk_full|disk_max|storage|chain_closed|file_descriptors"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node lacks disk space or file descriptors. Run `vtchain doctor`.

      - alert: VTChainSignerUnavailable
        expr: vtchain_problem{cause="signer"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The node cannot reach its signer and does not vote. Run `vtchain doctor`.

      - alert: VTChainMachineProblem
        expr: vtchain_problem{cause!~"disk_full|disk_max|storage|chain_closed|file_descriptors|signer|.*fork"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A clock, an address or a reload needs attention. Run `vtchain doctor`.

      - alert: VTChainProblemRecurring
        expr: increase(vtchain_problems_total[30m]) > 3
        labels: {severity: warning}
        annotations:
          summary: A problem keeps coming and going. Read `journalctl -u vtchaind`.

      - alert: VTChainDiskLow
        expr: vtchain_disk_free_bytes / vtchain_disk_size_bytes < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Less than 10% of the data disk is free.

      - alert: VTChainDescriptorsLow
        expr: process_open_fds / process_max_fds > 0.8 and vtchain_uptime_seconds
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Over 80% of the file descriptors are in use. Raise LimitNOFILE.

      - alert: VTChainCertificateExpiring
        expr: vtchain_certificate_warning >= 2
        labels: {severity: warning}
        annotations:
          summary: The certificate or its CA expires within 30 days. `vtchain status` says which.

      - alert: VTChainApiCertificateExpiring
        expr: (vtchain_api_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: The API certificate expires within 14 days. Replace its files.

      - alert: VTChainCrlUnusable
        expr: vtchain_crl_warning == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The CRL is expired or unusable. Install a current one (`vtchain ca crl`).
