# Alerts for Prometheus, from the metrics in monitoring.md.
groups:
  - name: gossip
    rules:
      - alert: GossipIslands
        # Fires if a node sees fewer members than another, or if no node sees more than half of the nodes, as in groups of equal size.
        # Nodes that are new, or have just seen a member join or leave, are ignored, because the counts differ during a rollout.
        # Observers are nodes but not members. If they can be as many as the members that are up, exclude them
        # in the second condition, as in gossip_quorum_held{node!~"gateway-.*"}.
        expr: |
          min by (cluster) (
            gossip_members{state="up"} and gossip_members{state="up"} offset 1m
            unless on (cluster, node) changes(gossip_changes_total{kind=~"joined|left"}[2m]) > 0
          ) < max by (cluster) (gossip_members{state="up"})
          or
          count by (cluster) (
            group by (cluster, node) (gossip_quorum_held == 1)
            unless on (cluster, node) changes(gossip_changes_total{kind=~"joined|left"}[2m]) > 0
          ) >= 2 * max by (cluster) (gossip_members{state="up"})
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
