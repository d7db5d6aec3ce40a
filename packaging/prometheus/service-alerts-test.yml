# SPDX-License-Identifier: Apache-2.0
#
# For `promtool test rules`: in each case exactly one alert fires, and only for
# the instance "bad".
rule_files: [vtchain-service-alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{instance="bad",job="vtchain-services"}', values: 0x30}
      - {series: 'up{instance="good",job="vtchain-services"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainServiceDown",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_service_start_timestamp_seconds{instance="bad"}', values: 1 2 3 4x27}
      - {series: 'vtchain_service_start_timestamp_seconds{instance="good"}', values: 1 2x29}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainServiceRestarting",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_service_last_round_timestamp_seconds{instance="bad"}', values: 60x30}
      - {series: 'vtchain_service_last_round_timestamp_seconds{instance="good"}', values: 60x30}
      - {series: 'vtchain_service_interval_seconds{instance="bad"}', values: 10x30}
      - {series: 'vtchain_service_interval_seconds{instance="good"}', values: 3600x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainServiceStuck",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_service_troubles{instance="bad"}', values: 1x30}
      - {series: 'vtchain_service_troubles{instance="good"}', values: 1x14 0 1x14}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainServiceTroubled",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_service_fee_balance{instance="bad"}', values: 0.9x30}
      - {series: 'vtchain_service_fee_balance{instance="good"}', values: 0x30}
      - {series: 'vtchain_service_fee_min{instance="bad"}', values: 0.001x30}
      - {series: 'vtchain_service_fee_min{instance="good"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainServiceFeesLow",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_operator_outside_tip{instance="bad"}', values: 1000+5x30}
      - {series: 'vtchain_operator_outside_tip{instance="good"}', values: 1000+5x30}
      - {series: 'vtchain_operator_read_height{instance="bad"}', values: 800x30}
      - {series: 'vtchain_operator_read_height{instance="good"}', values: 905+5x30}
      - {series: 'vtchain_operator_depth{instance="bad"}', values: 64x30}
      - {series: 'vtchain_operator_depth{instance="good"}', values: 64x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainOperatorBehind",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_operator_outside_tip{instance="bad"}', values: 7x150}
      - {series: 'vtchain_operator_outside_tip{instance="good"}', values: 7x99 8x50}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 130m
        exp_samples: [{labels: '{alertname="VTChainOutsideNodeStalled",instance="bad"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vtchain_feeder_source_last_price_timestamp_seconds{instance="bad",asset="LTC"}', values: 60x30}
      - {series: 'vtchain_feeder_source_last_price_timestamp_seconds{instance="good",asset="LTC"}', values: 0+60x30}
      - {series: 'vtchain_service_interval_seconds{instance="bad",role="feeder"}', values: 60x30}
      - {series: 'vtchain_service_interval_seconds{instance="good",role="feeder"}', values: 60x30}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VTChainFeedStale",instance="bad"}', value: 1}]
