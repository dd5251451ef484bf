# Alert rules for a scrape job named "trading". docs/operations/monitoring.md explains each component.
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
      - alert: TradingOpeningsBlocked
        expr: max by (part) (trading_health{job="trading"}) == 2
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Openings cannot be held: {{ $labels.part }} is down."}
      - alert: TradingDocumentsDamaged
        expr: max(trading_health{job="trading", part="documents"}) == 1
        labels: {severity: critical}
        annotations: {summary: "Stored documents are damaged. Run --repair with a backup."}
      - alert: TradingDegraded
        expr: max by (part) (trading_health{job="trading", part!="documents"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.part }} needs attention; the server's log gives the cause."}
