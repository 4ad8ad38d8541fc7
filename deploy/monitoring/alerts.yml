# Prometheus alerting rules. docs/operating/alerts.md has the runbook.
groups:
  - name: hearth
    rules:
      # A super-peer's answers wait for homes, so they say little about the service.
      - record: role:hearth_requests:rate5m
        expr: |
          sum by (environment, role) (
            (rate(hearth_request_duration_seconds_count[5m]) + rate(hearth_request_failures_total[5m]))
            * on (instance) group_left (role) hearth_build_info{role=~"edge|directory"})

      - record: role:hearth_requests_in_time:rate5m
        expr: |
          sum by (environment, role) (
            rate(hearth_request_duration_seconds_bucket{le="1.5"}[5m])
            * on (instance) group_left (role) hearth_build_info{role=~"edge|directory"})

      # A series begins with its first report, which `increase` would not count.
      - record: outcome:hearth_home_certificates:increase6h
        expr: |
          sum by (authority, outcome) (
            hearth_home_certificates_total unless hearth_home_certificates_total offset 6h
            or increase(hearth_home_certificates_total[6h]))

      # Directories may fail 15 %, because each restart of one fails requests that clients repeat.
      - alert: HearthPeopleNotServed
        expr: |
          role:hearth_requests_in_time:rate5m < 0.95 * role:hearth_requests:rate5m
          and 300 * (role:hearth_requests:rate5m - role:hearth_requests_in_time:rate5m) > 20
          unless role:hearth_requests_in_time:rate5m{role="directory"}
            > 0.85 * role:hearth_requests:rate5m
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Less than 95 % of the requests at the role {{ $labels.role }} are served in time."
          runbook: docs/operating/alerts.md#hearthpeoplenotserved

      # These three fire when a whole role is gone, so none may rely on that role's own metrics.
      - alert: HearthNoDirectory
        expr: |
          count by (environment) (max_over_time(hearth_build_info{role="directory"}[6h]))
          unless count by (environment) (hearth_build_info{role="directory"})
          or max by (environment) (
            hearth_servers_connected{role="directory"}
            and on (instance) hearth_build_info{role="super-peer"}) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No directory answers, or no super-peer reaches one."
          runbook: docs/operating/alerts.md#hearthnodirectory

      - alert: HearthNoSuperPeer
        expr: |
          count by (environment) (max_over_time(hearth_build_info{role="super-peer"}[6h]))
          unless count by (environment) (
            hearth_build_info{role="super-peer"}
            unless on (instance) hearth_relay_draining == 1
            unless on (instance) hearth_health_check_ok{check="line"} == 0)
          or max by (environment) (
            hearth_servers_connected{role="super-peer"}
            and on (instance) hearth_build_info{role="directory"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Every super-peer is down, drained, cut off or slow."
          runbook: docs/operating/alerts.md#hearthnosuperpeer

      - alert: HearthNoEdge
        expr: |
          count by (environment) (max_over_time(hearth_build_info{role="edge"}[6h]))
          unless count by (environment) (
            hearth_build_info{role="edge"}
            unless on (instance) hearth_health_check_ok{check=~"super_peers|serving"} == 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Every edge is down, or cannot bring phones to their homes."
          runbook: docs/operating/alerts.md#hearthnoedge

      - alert: HearthEdgeWithdrawn
        expr: hearth_edge_withdrawn == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} serves worse than the other edges, and has left DNS."
          runbook: docs/operating/alerts.md#hearthedgewithdrawn

      - alert: HearthServerLate
        expr: max by (environment) (hearth_edge_servers_late) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Edges avoid a server that answers late."
          runbook: docs/operating/alerts.md#hearthserverlate

      - alert: HearthCertificateOrdersFail
        expr: |
          sum by (authority) (outcome:hearth_home_certificates:increase6h{outcome="failed"}) > 2
          unless sum by (authority) (outcome:hearth_home_certificates:increase6h{outcome=~"first|renewed"})
            >= sum by (authority) (outcome:hearth_home_certificates:increase6h{outcome="failed"})
        labels: {severity: warning}
        annotations:
          summary: "Homes get no certificates from {{ $labels.authority }}."
          runbook: docs/operating/alerts.md#hearthcertificateordersfail

      - alert: HearthCertificatesExpiring
        expr: |
          sum by (authority) (outcome:hearth_home_certificates:increase6h{outcome="expiring"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "A home cannot renew its certificate at {{ $labels.authority }}, and it ends soon."
          runbook: docs/operating/alerts.md#hearthcertificatesexpiring

      # The check `member` fails at a server that is leaving on purpose.
      - alert: HearthRegionDown
        expr: |
          count by (environment, region) (
            max_over_time(hearth_build_info{role=~"directory|super-peer"}[6h])
            unless on (instance) last_over_time(hearth_health_check_ok{check="member"}[6h]) == 0)
          unless count by (environment, region) (hearth_build_info{role=~"directory|super-peer"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No server of region {{ $labels.region }} answers."
          runbook: docs/operating/alerts.md#hearthregiondown

      - alert: HearthQuorumLost
        expr: |
          max by (environment) (hearth_raft_groups_with_quorum)
          < max by (environment) (hearth_raft_groups)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Some accounts cannot be changed, because their directories have no majority."
          runbook: docs/operating/alerts.md#hearthquorumlost

      - alert: HearthServerDown
        expr: |
          up{job=~"(.*/)?hearth.*"} == 0
          or up{app_kubernetes_io_name="hearth"} == 0
          or (up == 0 and on (job, instance) max_over_time(hearth_build_info[1d]))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          runbook: docs/operating/alerts.md#hearthserverdown

      # An edge dials each super-peer at its public address, as homes do.
      - alert: HearthSuperPeerUnreachable
        expr: hearth_edge_super_peers < on (instance) hearth_servers_listed{role="super-peer"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not reach every super-peer at its public address."
          runbook: docs/operating/alerts.md#hearthsuperpeerunreachable

      - alert: HearthSuperPeerSlow
        expr: avg_over_time(hearth_relay_ejected[30m]) > 1 / 3
        labels: {severity: warning}
        annotations:
          summary: "Clients keep finding {{ $labels.instance }} slow."
          runbook: docs/operating/alerts.md#hearthsuperpeerslow

      - alert: HearthOverloaded
        expr: hearth_health_check_ok{check="overload"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is overloaded: add a server of its role, and do not restart it."
          runbook: docs/operating/alerts.md#hearthoverloaded

      # Needs the blackbox exporter: docs/operating/monitoring.md.
      - alert: HearthPhonesCannotConnect
        expr: probe_success{job="hearth-browser"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer a browser."
          runbook: docs/operating/alerts.md#hearthphonescannotconnect

      - alert: HearthCertificatesRefused
        expr: sum by (authority) (outcome:hearth_home_certificates:increase6h{outcome="rate_limited"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "The certificate authority {{ $labels.authority }} is rate-limiting homes."
          runbook: docs/operating/alerts.md#hearthcertificatesrefused

      - alert: HearthNoSpareDirectory
        expr: |
          hearth_raft_failure_tolerance < 1
          and on (instance) hearth_servers_listed{role="directory"} >= 2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The loss of one more directory would stop account changes."
          runbook: docs/operating/alerts.md#hearthnosparedirectory

      - alert: HearthLeadersUnstable
        expr: increase(hearth_raft_leader_changes_total[10m]) > 10 * hearth_raft_groups
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The directories keep electing new leaders."
          runbook: docs/operating/alerts.md#hearthleadersunstable

      - alert: HearthNodeListExpiring
        expr: hearth_health_check_ok{check="node_list"} == 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The node list of {{ $labels.instance }} expires soon, or omits it."
          runbook: docs/operating/alerts.md#hearthnodelistexpiring

      - alert: HearthCheckFailing
        expr: |
          hearth_health_check_ok{check!~"node_list|quorum|events|export|overload|clock|requests"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The check {{ $labels.check }} fails on {{ $labels.instance }}."
          runbook: docs/operating/alerts.md#hearthcheckfailing

      - alert: HearthClockOff
        expr: abs(hearth_clock_ahead_seconds) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} is wrong."
          runbook: docs/operating/alerts.md#hearthclockoff

      - alert: HearthStoreFailing
        expr: |
          count by (environment) (
            hearth_events_store_up == 0
            or increase(hearth_store_requests_total{result="failed"}[5m]) > 3
          )
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The object store is down, slow or full, or refuses the credentials."
          runbook: docs/operating/alerts.md#hearthstorefailing

      # Several directories without any export count from the start of the oldest process.
      - alert: HearthExportOld
        expr: |
          time() - (
            max by (environment) (hearth_export_success_timestamp_seconds > 0)
            or min by (environment) (
              process_start_time_seconds
              and on (instance) hearth_export_success_timestamp_seconds
              and on (instance) hearth_servers_listed{role="directory"} > 0
            )
          ) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No directory has exported the accounts for over an hour."
          runbook: docs/operating/alerts.md#hearthexportold

      - alert: HearthExportFailing
        expr: hearth_export_failed == 1
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: "The exports of {{ $labels.instance }} fail."
          runbook: docs/operating/alerts.md#hearthexportfailing

      - alert: HearthObjectDamaged
        expr: increase(hearth_store_requests_total{result="damaged"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has read a damaged object."
          runbook: docs/operating/alerts.md#hearthobjectdamaged

      - alert: HearthEventsRefused
        expr: increase(hearth_events_refused_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The event spool of {{ $labels.instance }} is full, so it refuses new events."
          runbook: docs/operating/alerts.md#heartheventsrefused

      - alert: HearthDescriptorsLow
        expr: process_open_fds > 0.7 * process_max_fds and on (instance) hearth_build_info
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running out of file descriptors."
          runbook: docs/operating/alerts.md#hearthdescriptorslow

      - alert: HearthRestarting
        expr: changes(process_start_time_seconds[30m]) > 3 and on (instance) hearth_build_info
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps restarting."
          runbook: docs/operating/alerts.md#hearthrestarting
