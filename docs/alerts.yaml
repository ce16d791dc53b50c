# Alerts for Prometheus, from the metrics in monitoring.md.
groups:
  - name: gossip
    rules:
      - alert: GossipIslands
        expr: max by (cluster) (gossip_members{state="up"}) != min by (cluster) (gossip_members{state="up"})
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: nodes of {{ $labels.cluster }} do not see the same members; give all of them a common seed
      - alert: GossipNoQuorum
        expr: gossip_quorum_held == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} has no quorum; its health() names the missing members"
      - alert: GossipProblem
        expr: gossip_problem == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }}: {{ $labels.code }}, explained in troubleshooting.md"
      - alert: GossipReplicaBehind
        expr: gossip_lag_current_seconds > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} reads outdated values; its health() names their owner"
      - alert: GossipFlapping
        expr: rate(gossip_changes_total{kind="failed"}[10m]) > 0.01
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.cluster }} repeatedly declares members dead"
