# Alert rules for a scrape job named "trading". docs/operations/recovery.md says what to do for each component.
groups:
  - name: trading
    rules:
      - alert: TradingNoLeader
        expr: absent(trading_health{job="trading"})
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No node reports the centre's health."}
      - alert: TradingNodeUnreachable
        expr: up{job="trading"} == 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not respond."}
      - alert: TradingJoinedNodeUnhealthy
        expr: max by (node, part) (trading_node_health{job="trading"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.part }} needs attention on {{ $labels.node }}; that node's log gives the cause."}
      - alert: TradingOpeningsBlocked
        expr: max by (part) (trading_health{job="trading"}) == 2
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Openings cannot be held: {{ $labels.part }} is down."}
      - alert: TradingDocumentsDamaged
        expr: max(trading_health{job="trading", part="documents"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Stored documents are damaged, or their folder is nearly full; the server's log says which."}
      - alert: TradingCannotStore
        expr: max by (part) (trading_health{job="trading", part=~"disk|journal|documents"}) == 2
        labels: {severity: critical}
        annotations: {summary: "Bids cannot be stored: {{ $labels.part }} is down. No deadline takes effect meanwhile."}
      - alert: TradingRequestsFailing
        expr: sum by (code) (increase(trading_faults_total{job="trading"}[5m])) >= 3
        labels: {severity: warning}
        annotations: {summary: "Users keep getting {{ $labels.code }}; the server's log gives the cause."}
      - alert: TradingDegraded
        expr: max by (part) (trading_health{job="trading", part!="documents"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.part }} needs attention; the server's log gives the cause."}
