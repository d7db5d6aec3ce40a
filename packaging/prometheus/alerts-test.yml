# SPDX-License-Identifier: Apache-2.0
#
# For `promtool test rules`: in each case exactly one alert fires, and only for
# the instance "bad".
rule_files: [vtchain-alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{instance="bad",job="vtchain"}', values: 0x30}
      - {series: 'up{instance="good",job="vtchain"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainNodeDown",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_uptime_seconds{instance="bad"}', values: 9 8 7 6+60x27}
      - {series: 'vtchain_uptime_seconds{instance="good"}', values: 900 6+60x29}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainNodeRestarting",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_problem{instance="bad",chain="main",cause="peer_fork"}', values: 1x30}
      - {series: 'vtchain_problem{instance="good",chain="main",cause="fork"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainFork",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_chain_halted{instance="bad",chain="main"}', values: 1x30}
      - {series: 'vtchain_chain_halted{instance="good",chain="main"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainHalted",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_chain_quorum_reachable{instance="bad",chain="main"}', values: 0x30}
      - {series: 'vtchain_chain_quorum_reachable{instance="good",chain="main"}', values: 1x18 0x10}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainNoQuorum",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_chain_mempool_runnable_transactions{instance="bad",chain="main"}', values: 3x30}
      - {series: 'vtchain_chain_mempool_runnable_transactions{instance="good",chain="main"}', values: 3x30}
      - {series: 'vtchain_chain_final_height{instance="bad",chain="main"}', values: 7x30}
      - {series: 'vtchain_chain_final_height{instance="good",chain="main"}', values: 7+1x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainStalled",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_chain_caught_up{instance="bad",chain="main"}', values: 0x30}
      - {series: 'vtchain_chain_caught_up{instance="good",chain="main"}', values: 1x10 0x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainBehind",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_chain_voting_paused{instance="bad",chain="main"}', values: 1x30}
      - {series: 'vtchain_chain_voting_paused{instance="good",chain="main"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainVotingPaused",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_net_peer_up{instance="bad",peer="b"}', values: 0x30}
      - {series: 'vtchain_net_peer_up{instance="good",peer="b"}', values: -1x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainPeerDown",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_chain_evidence{instance="bad",chain="main"}', values: 0x10 1x20}
      - {series: 'vtchain_chain_evidence{instance="good",chain="main"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainMisbehaviour",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_monitor_findings{instance="bad",severity="critical"}', values: 1x30}
      - {series: 'vtchain_monitor_findings{instance="good",severity="info"}', values: 9x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainMonitorFinding",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_problem{instance="bad",cause="disk_full"}', values: 1x30}
      - {series: 'vtchain_problem{instance="good",cause="disk_full"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainOutOfResources",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_problem{instance="bad",cause="clock_skew"}', values: 1x30}
      - {series: 'vtchain_problem{instance="good",cause="clock_skew"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainMachineProblem",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_problems_total{instance="bad",cause="storage"}', values: 0+1x30}
      - {series: 'vtchain_problems_total{instance="good",cause="storage"}', values: 0 1x29}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainProblemRecurring",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_disk_free_bytes{instance="bad"}', values: 5x30}
      - {series: 'vtchain_disk_free_bytes{instance="good"}', values: 50x30}
      - {series: 'vtchain_disk_size_bytes{instance="bad"}', values: 100x30}
      - {series: 'vtchain_disk_size_bytes{instance="good"}', values: 100x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainDiskLow",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'process_open_fds{instance="bad"}', values: 90x30}
      - {series: 'process_open_fds{instance="good"}', values: 20x30}
      - {series: 'process_max_fds{instance="bad"}', values: 100x30}
      - {series: 'process_max_fds{instance="good"}', values: 100x30}
      - {series: 'vtchain_uptime_seconds{instance="bad"}', values: 0+60x30}
      - {series: 'vtchain_uptime_seconds{instance="good"}', values: 0+60x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainDescriptorsLow",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_certificate_warning{instance="bad"}', values: 2x30}
      - {series: 'vtchain_certificate_warning{instance="good"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainCertificateExpiring",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_api_certificate_expiry_timestamp_seconds{instance="bad"}', values: 86400x30}
      - {series: 'vtchain_api_certificate_expiry_timestamp_seconds{instance="good"}', values: 8640000x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainApiCertificateExpiring",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_crl_warning{instance="bad"}', values: 1x30}
      - {series: 'vtchain_crl_warning{instance="good"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainCrlUnusable",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_problem{instance="bad",cause="signer"}', values: 1x30}
      - {series: 'vtchain_problem{instance="good",cause="signer"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainSignerUnavailable",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_monitor_findings{instance="bad",chain="main",severity="warning"}', values: 1x30}
      - {series: 'vtchain_monitor_findings{instance="good",chain="main",severity="warning"}', values: 0x17 1x10}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainMonitorWarning",instance="bad"}', value: 1}]
