# promtool test rules tests/prometheus-alerts.yml
rule_files: [../deploy/prometheus-alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="trading", instance="a"}', values: 1x30 0x10}
      - {series: 'trading_health{job="trading", part="custodians"}', values: 0x9 2x20 stale}
      - {series: 'trading_health{job="trading", part="documents"}', values: 0x9 1x20 stale}
      - {series: 'trading_health{job="trading", part="backup"}', values: 0x9 1x20 stale}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 9m, exp_samples: []}
      - expr: &firing count by (alertname, part) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="TradingOpeningsBlocked", part="custodians"}', value: 1}
          - {labels: '{alertname="TradingDocumentsDamaged"}', value: 1}
          - {labels: '{alertname="TradingDegraded", part="backup"}', value: 1}
      - expr: *firing
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="TradingNoLeader"}', value: 1}
          - {labels: '{alertname="TradingNodeUnreachable"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'trading_health{job="trading", part="documents"}', values: 1 0x8 2x5}
      - {series: 'trading_faults_total{job="trading", code="StoreFailed"}', values: 0 1x8 7+6x5}
      - {series: 'trading_node_health{job="trading", node="b", part="disk"}', values: 0x6 2x7}
    promql_expr_test:
      # Neither the unchecked state at startup nor one error is an alert.
      - {expr: &any 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 0m, exp_samples: []}
      - {expr: *any, eval_time: 3m, exp_samples: []}
      - expr: *any
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="TradingCannotStore"}', value: 1}
          - {labels: '{alertname="TradingRequestsFailing"}', value: 1}
          - {labels: '{alertname="TradingJoinedNodeUnhealthy"}', value: 1}
