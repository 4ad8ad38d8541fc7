# Prometheus alerting rules. docs/operating/alerts.md has the runbook.
groups:
  - name: hearth
    rules:
      # A super-peer's answers wait for homes, so they say little about the service.
      - record: instance:hearth_measured_role
        expr: max by (environment, instance, role) (hearth_build_info{role=~"edge|directory"})

      - record: role:hearth_requests:rate5m
        expr: |
          sum by (environment, role) (
            (rate(hearth_request_duration_seconds_count[5m]) + rate(hearth_request_failures_total[5m]))
            * on (environment, instance) group_left (role) instance:hearth_measured_role)

      - record: role:hearth_requests_in_time:rate5m
        expr: |
          sum by (environment, role) (
            rate(hearth_request_duration_seconds_bucket{le="1.5"}[5m])
            * on (environment, instance) group_left (role) instance:hearth_measured_role)

      - record: role:hearth_requests:rate1m
        expr: |
          sum by (environment, role) (
            (rate(hearth_request_duration_seconds_count[1m]) + rate(hearth_request_failures_total[1m]))
            * on (environment, instance) group_left (role) instance:hearth_measured_role)

      - record: role:hearth_requests_in_time:rate1m
        expr: |
          sum by (environment, role) (
            rate(hearth_request_duration_seconds_bucket{le="1.5"}[1m])
            * on (environment, instance) group_left (role) instance:hearth_measured_role)

      - record: role:hearth_requests:failing
        expr: |
          role:hearth_requests_in_time:rate5m < 0.95 * role:hearth_requests:rate5m
          and 300 * (role:hearth_requests:rate5m - role:hearth_requests_in_time:rate5m) > 20

      # A server that keeps restarting counts as absent, even if every scrape finds it running.
      - record: instance:hearth_steady
        expr: |
          hearth_build_info{role=~"edge|directory|super-peer"}
          unless on (instance) changes(process_start_time_seconds[3m]) >= 3

      # The series that end in "missing" exist only while something is wrong. Their alerts count
      # such moments over two minutes, in steps of 15 s, so that one good scrape resets nothing.
      # A whole role may be gone, so none may rely on that role's own metrics.
      - record: environment:hearth_directories:missing
        expr: |
          count by (environment) (max_over_time(hearth_build_info{role="directory"}[6h]))
          unless count by (environment) (instance:hearth_steady{role="directory"})
          or max by (environment) (
            hearth_servers_connected{role="directory"}
            and on (instance) hearth_build_info{role="super-peer"}) == 0

      # Tickets bear a clock that is 2.5 s off.
      - record: environment:hearth_super_peers:missing
        expr: |
          count by (environment) (max_over_time(hearth_build_info{role="super-peer"}[6h]))
          unless count by (environment) (
            instance:hearth_steady{role="super-peer"}
            unless on (instance) hearth_relay_draining == 1
            unless on (instance) abs(hearth_clock_ahead_seconds) > 2.5
            unless on (instance) hearth_health_check_ok{check="line"} == 0)
          or max by (environment) (
            hearth_servers_connected{role="super-peer"}
            and on (instance) hearth_build_info{role="directory"}) == 0

      # An edge with a fault still counts while it is only late, or while it serves phones well.
      - record: instance:hearth_edge_serves
        expr: |
          instance:hearth_steady{role="edge"}
          unless on (instance) hearth_health_check_ok{check="super_peers"} == 0
          unless on (instance) (
            hearth_health_check_ok{check="serving"} == 0
            unless on (instance) hearth_edge_late == 1
            unless on (instance) (
              rate(hearth_request_duration_seconds_bucket{le="1.5"}[1m]) > 0
              and on (instance) hearth_health_check_ok{check="requests"} == 1))

      - record: environment:hearth_edges:missing
        expr: |
          count by (environment) (max_over_time(hearth_build_info{role="edge"}[6h]))
          unless count by (environment) (instance:hearth_edge_serves)

      # An edge that is no target any more was removed on purpose, and does not count.
      - record: environment:hearth_most_edges:missing
        expr: |
          count by (environment) (
            up and on (instance) max_over_time(hearth_build_info{role="edge"}[6h])
            unless on (instance) instance:hearth_edge_serves)
          > count by (environment) (instance:hearth_edge_serves)

      - record: environment:hearth_quorum:missing
        expr: |
          max by (environment) (hearth_raft_groups_with_quorum)
          < max by (environment) (hearth_raft_groups)

      # It lasts for 30 minutes after the last scrape of the region's super-peers.
      - record: region:hearth_drained
        expr: |
          count by (environment, region) (
            last_over_time(hearth_build_info{role="super-peer"}[30m])
            and on (instance) last_over_time(hearth_relay_draining[30m]) == 1)
          unless count by (environment, region) (
            last_over_time(hearth_build_info{role="super-peer"}[30m])
            and on (instance) last_over_time(hearth_relay_draining[30m]) == 0)

      # The directories that answer used to list the region, and no longer do.
      - record: region:hearth_retired
        expr: |
          max by (environment, region) (label_replace(
            max_over_time(hearth_region_servers_listed[1d])
            unless on (environment, name) hearth_region_servers_listed > 0
            and on (environment) hearth_region_servers_listed,
            "region", "$1", "name", "(.*)"))

      # The check `member` fails at a server that is leaving on purpose.
      - record: region:hearth_servers:missing
        expr: |
          count by (environment, region) (
            max_over_time(hearth_build_info{role=~"directory|super-peer"}[6h])
            unless on (instance) last_over_time(hearth_health_check_ok{check="member"}[6h]) == 0)
          unless count by (environment, region) (instance:hearth_steady{role!="edge"})
          unless region:hearth_drained
          unless region:hearth_retired

      # A home attaches to two super-peers, if there are two.
      - record: environment:hearth_homes:attached
        expr: |
          sum by (environment) (hearth_relay_homes)
          / clamp_max(count by (environment) (hearth_relay_homes), 2)

      # How many homes there were before nearly all timed out. Homes that are stopped, as those of
      # a stress test are, close their connections instead. The series carries itself forward until
      # homes return.
      - record: environment:hearth_homes:shut_out
        expr: |
          (
            environment:hearth_homes:shut_out
            or max_over_time(environment:hearth_homes:attached[2m]) > 5
            and max_over_time(environment:hearth_homes:attached[2m]) < 2 * sum by (environment) (
              increase(hearth_link_rejected_total{reason="silent"}[2m])
              and on (instance) hearth_relay_homes)
          ) > 10 * environment:hearth_homes:attached

      # A series begins with its first report, which `increase` would not count.
      - record: outcome:hearth_home_certificates:increase6h
        expr: |
          sum by (authority, outcome) (
            hearth_home_certificates_total unless hearth_home_certificates_total offset 6h
            or increase(hearth_home_certificates_total[6h]))

      # The last minute must be bad too, so that one burst of failures wakes nobody. Directories may
      # fail 15 % for a while, because each restart of one fails requests that clients repeat.
      - alert: HearthPeopleNotServed
        expr: |
          role:hearth_requests:failing
          unless role:hearth_requests_in_time:rate1m >= 0.95 * role:hearth_requests:rate1m
          unless (
            role:hearth_requests_in_time:rate1m{role="directory"} >= 0.85 * role:hearth_requests:rate1m
            unless (
              count_over_time(role:hearth_requests:failing[10m:15s]) >= 40
              unless on (environment) (
                changes(process_start_time_seconds[10m]) > 0 and on (instance) hearth_raft_groups)))
        for: 90s
        labels: {severity: critical}
        annotations:
          summary: "Less than 95 % of the requests at the role {{ $labels.role }} are served in time."
          runbook: docs/operating/alerts.md#hearthpeoplenotserved

      - alert: HearthNoDirectory
        expr: count_over_time(environment:hearth_directories:missing[2m:15s]) >= 3
        labels: {severity: critical}
        annotations:
          summary: "Every directory is down, keeps restarting, or is cut off from the super-peers."
          runbook: docs/operating/alerts.md#hearthnodirectory

      - alert: HearthNoSuperPeer
        expr: count_over_time(environment:hearth_super_peers:missing[2m:15s]) >= 4
        labels: {severity: critical}
        annotations:
          summary: "Every super-peer is down, keeps restarting, is drained or slow, disagrees on the time, or hears late or nothing from the directories."
          runbook: docs/operating/alerts.md#hearthnosuperpeer

      - alert: HearthNoEdge
        expr: count_over_time(environment:hearth_edges:missing[2m:15s]) >= 4
        labels: {severity: critical}
        annotations:
          summary: "Every edge is down, keeps restarting, or is cut off from the servers."
          runbook: docs/operating/alerts.md#hearthnoedge

      - alert: HearthMostEdgesFail
        expr: count_over_time(environment:hearth_most_edges:missing[2m:15s]) >= 4
        labels: {severity: critical}
        annotations:
          summary: "Most edges are down or cut off from the servers, and DNS may still name them."
          runbook: docs/operating/alerts.md#hearthmostedgesfail

      - alert: HearthHomesShutOut
        expr: environment:hearth_homes:shut_out
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Nearly all homes have timed out at once, and do not reach the super-peers."
          runbook: docs/operating/alerts.md#hearthhomesshutout

      - alert: HearthLinesSlow
        expr: avg by (environment) (hearth_edge_late) > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Most edges hear late from the servers: look at the lines between the regions."
          runbook: docs/operating/alerts.md#hearthlinesslow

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

      - alert: HearthRegionDown
        expr: count_over_time(region:hearth_servers:missing[2m:15s]) >= 3
        labels: {severity: critical}
        annotations:
          summary: >-
            Every server of region {{ $labels.region }} is down or keeps restarting
            {{- with printf "last_over_time(instance:hearth_steady{environment=%q,region=%q}[6h])"
            $labels.environment $labels.region | query }}
            {{- with sortByLabel "instance" . | first }}: {{ or .Labels.host .Labels.instance }}
            {{- end }}{{ end }}.
          runbook: docs/operating/alerts.md#hearthregiondown

      - alert: HearthQuorumLost
        expr: count_over_time(environment:hearth_quorum:missing[2m:15s]) >= 3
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

      # These two need the blackbox exporter: docs/operating/three_servers.md.
      - alert: HearthPhonesCannotConnect
        expr: |
          count_over_time((max by (environment) (probe_success{job="hearth-browser"}) == 0)[3m:15s]) >= 8
        labels: {severity: critical}
        annotations:
          summary: "The probe fails at every address. Its own home, link or line may be down."
          runbook: docs/operating/alerts.md#hearthphonescannotconnect

      - alert: HearthAddressDown
        expr: |
          probe_success{job="hearth-browser"} == 0
          and on (environment) probe_success{job="hearth-browser"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The probe fails at {{ $labels.instance }}, and works at another address."
          runbook: docs/operating/alerts.md#hearthaddressdown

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
          hearth_health_check_ok{check!~"node_list|quorum|events|export|overload|clock|requests|restarts"} == 0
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
        expr: |
          changes(process_start_time_seconds[30m]) > 3
          and on (instance) last_over_time(hearth_build_info[30m])
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps restarting."
          runbook: docs/operating/alerts.md#hearthrestarting

      - alert: HearthInvariantBroken
        expr: hearth_invariants_broken_total > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found its own state inconsistent."
          runbook: docs/operating/alerts.md#hearthinvariantbroken

      # Prometheus must scrape itself for this.
      - alert: HearthRuleFailing
        expr: increase(prometheus_rule_evaluation_failures_total{rule_group=~".*;hearth"}[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot evaluate one of Hearth's rules, so an alert may stay silent."
          runbook: docs/operating/alerts.md#hearthrulefailing

      - alert: HearthInstanceNotUnique
        expr: count by (instance) (hearth_build_info) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Several servers have the label instance={{ $labels.instance }}, which confuses the rules."
          runbook: docs/operating/alerts.md#hearthinstancenotunique
