# `promtool test rules alerts_test.yml`. Each alert is silent at first, and then fires.
rule_files: [alerts.yml, heartbeat.rules]
evaluation_interval: 30s
tests:
  - interval: 1m
    input_series:
      - series: hearth_build_info{instance="a",role="directory",region="eu"}
        values: "1x4 stale"
      - series: hearth_build_info{instance="b",role="super-peer",region="us"}
        values: "1x4 stale"
      - series: hearth_build_info{instance="c",role="directory",region="us"}
        values: "1x30"
    alert_rule_test:
      - {alertname: HearthRegionDown, eval_time: 4m, exp_alerts: []}
      - alertname: HearthRegionDown
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, region: eu}
            exp_annotations:
              summary: "Every server of region eu is down or keeps restarting: a."
              runbook: docs/operating/alerts.md#hearthregiondown

  - interval: 1m
    input_series:
      - series: hearth_raft_groups{instance="a"}
        values: "16x30"
      - series: hearth_raft_groups_with_quorum{instance="a"}
        values: "0x30"
      - series: hearth_raft_groups_with_quorum{instance="b"}
        values: "16x4 15x25"
    alert_rule_test:
      - {alertname: HearthQuorumLost, eval_time: 4m, exp_alerts: []}
      - alertname: HearthQuorumLost
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Some accounts cannot be changed, because their directories have no majority."
              runbook: docs/operating/alerts.md#hearthquorumlost

  - interval: 1m
    input_series:
      - series: up{job="hearth",instance="a"}
        values: "1x4 0x25"
      - series: up{job="node",instance="b"}
        values: "0x30"
    alert_rule_test:
      - {alertname: HearthServerDown, eval_time: 6m, exp_alerts: []}
      - alertname: HearthServerDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: hearth, instance: a}
            exp_annotations:
              summary: "a does not answer."
              runbook: docs/operating/alerts.md#hearthserverdown

  - interval: 1m
    input_series:
      - series: up{job="kubernetes-pods",instance="a"}
        values: "1x4 0x25"
      - series: hearth_build_info{job="kubernetes-pods",instance="a"}
        values: "1x4"
      - series: up{job="kubernetes-pods",instance="b"}
        values: "0x30"
    alert_rule_test:
      - eval_time: 20m
        alertname: HearthServerDown
        exp_alerts:
          - exp_labels: {severity: warning, job: kubernetes-pods, instance: a}
            exp_annotations:
              summary: "a does not answer."
              runbook: docs/operating/alerts.md#hearthserverdown

  - interval: 1m
    input_series:
      - series: hearth_edge_super_peers{instance="edge"}
        values: "3x4 2x25"
      - series: hearth_servers_listed{instance="edge",role="super-peer"}
        values: "3x30"
    alert_rule_test:
      - {alertname: HearthSuperPeerUnreachable, eval_time: 8m, exp_alerts: []}
      - alertname: HearthSuperPeerUnreachable
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, instance: edge}
            exp_annotations:
              summary: "edge does not reach every super-peer at its public address."
              runbook: docs/operating/alerts.md#hearthsuperpeerunreachable

  - interval: 1m
    input_series:
      - series: hearth_relay_ejected{instance="relay"}
        values: "0x30 1x15"
    alert_rule_test:
      - {alertname: HearthSuperPeerSlow, eval_time: 34m, exp_alerts: []}
      - alertname: HearthSuperPeerSlow
        eval_time: 44m
        exp_alerts:
          - exp_labels: {severity: warning, instance: relay}
            exp_annotations:
              summary: "Clients keep finding relay slow."
              runbook: docs/operating/alerts.md#hearthsuperpeerslow

  - interval: 1m
    input_series:
      - series: hearth_health_check_ok{instance="relay",check="overload"}
        values: "1 0 1 1 0x10"
    alert_rule_test:
      - {alertname: HearthOverloaded, eval_time: 3m, exp_alerts: []}
      - {alertname: HearthCheckFailing, eval_time: 12m, exp_alerts: []}
      - alertname: HearthOverloaded
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, instance: relay, check: overload}
            exp_annotations:
              summary: "relay is overloaded: add a server of its role, and do not restart it."
              runbook: docs/operating/alerts.md#hearthoverloaded

  - interval: 1m
    input_series:
      - series: probe_success{job="hearth-browser",instance="192.0.2.1"}
        values: "1x4 0x10"
      - series: hearth_home_certificates_total{authority="default",outcome="first"}
        values: "1+1x400"
      - series: hearth_home_certificates_total{authority="default",outcome="rate_limited"}
        values: "_x10 1x400"
    alert_rule_test:
      - {alertname: HearthPhonesCannotConnect, eval_time: 6m, exp_alerts: []}
      - alertname: HearthPhonesCannotConnect
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The probe fails at every address. Its own home, link or line may be down."
              runbook: docs/operating/alerts.md#hearthphonescannotconnect
      - {alertname: HearthCertificatesRefused, eval_time: 9m, exp_alerts: []}
      - alertname: HearthCertificatesRefused
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, authority: default}
            exp_annotations:
              summary: "The certificate authority default is rate-limiting homes."
              runbook: docs/operating/alerts.md#hearthcertificatesrefused
      - {alertname: HearthCertificatesRefused, eval_time: 390m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: hearth_raft_failure_tolerance{instance="a"}
        values: "1x4 0x25"
      - series: hearth_servers_listed{instance="a",role="directory"}
        values: "2x30"
      - series: hearth_raft_failure_tolerance{instance="alone"}
        values: "0x30"
      - series: hearth_servers_listed{instance="alone",role="directory"}
        values: "0x30"
    alert_rule_test:
      - {alertname: HearthNoSpareDirectory, eval_time: 12m, exp_alerts: []}
      - alertname: HearthNoSpareDirectory
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The loss of one more directory would stop account changes."
              runbook: docs/operating/alerts.md#hearthnosparedirectory

  - interval: 1m
    input_series:
      - series: hearth_raft_leader_changes_total{instance="a"}
        values: "0+32x30"
      - series: hearth_raft_groups{instance="a"}
        values: "16x30"
      - series: hearth_raft_leader_changes_total{instance="b"}
        values: "0x4 32x25"
      - series: hearth_raft_groups{instance="b"}
        values: "16x30"
    alert_rule_test:
      - {alertname: HearthLeadersUnstable, eval_time: 6m, exp_alerts: []}
      - alertname: HearthLeadersUnstable
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The directories keep electing new leaders."
              runbook: docs/operating/alerts.md#hearthleadersunstable

  - interval: 1m
    input_series:
      - series: hearth_health_check_ok{instance="a",check="node_list"}
        values: "1x4 0x25"
    alert_rule_test:
      - {alertname: HearthNodeListExpiring, eval_time: 12m, exp_alerts: []}
      - alertname: HearthNodeListExpiring
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, check: node_list}
            exp_annotations:
              summary: "The node list of a expires soon, or omits it."
              runbook: docs/operating/alerts.md#hearthnodelistexpiring

  - interval: 1m
    input_series:
      - series: hearth_health_check_ok{instance="a",check="site"}
        values: "1x4 0x25"
      - series: hearth_health_check_ok{instance="a",check="quorum"}
        values: "0x30"
    alert_rule_test:
      - {alertname: HearthCheckFailing, eval_time: 8m, exp_alerts: []}
      - alertname: HearthCheckFailing
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, check: site}
            exp_annotations:
              summary: "The check site fails on a."
              runbook: docs/operating/alerts.md#hearthcheckfailing

  - interval: 1m
    input_series:
      - series: hearth_clock_ahead_seconds{instance="a"}
        values: "0x4 -3x25"
      - series: hearth_clock_ahead_seconds{instance="b"}
        values: "0.5x30"
    alert_rule_test:
      - {alertname: HearthClockOff, eval_time: 8m, exp_alerts: []}
      - alertname: HearthClockOff
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The clock of a is wrong."
              runbook: docs/operating/alerts.md#hearthclockoff

  - interval: 1m
    input_series:
      - series: hearth_events_store_up{instance="a"}
        values: "1x4 0x25"
      - series: hearth_store_requests_total{instance="a",result="failed"}
        values: "0 1x29"
    alert_rule_test:
      - {alertname: HearthStoreFailing, eval_time: 4m, exp_alerts: []}
      - alertname: HearthStoreFailing
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The object store is down, slow or full, or refuses the credentials."
              runbook: docs/operating/alerts.md#hearthstorefailing

  - interval: 1m
    input_series:
      - series: hearth_store_requests_total{instance="a",result="damaged"}
        values: "0x4 1x25"
    alert_rule_test:
      - {alertname: HearthObjectDamaged, eval_time: 4m, exp_alerts: []}
      - alertname: HearthObjectDamaged
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, result: damaged}
            exp_annotations:
              summary: "a has read a damaged object."
              runbook: docs/operating/alerts.md#hearthobjectdamaged

  - interval: 1m
    input_series:
      - series: hearth_events_refused_total{instance="a"}
        values: "0x4 0+5x25"
    alert_rule_test:
      - {alertname: HearthEventsRefused, eval_time: 4m, exp_alerts: []}
      - alertname: HearthEventsRefused
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "The event spool of a is full, so it refuses new events."
              runbook: docs/operating/alerts.md#heartheventsrefused

  - interval: 1m
    input_series:
      - series: process_open_fds{instance="a"}
        values: "100x4 800x25"
      - series: process_max_fds{instance="a"}
        values: "1000x30"
      - series: hearth_build_info{instance="a"}
        values: "1x30"
      - series: process_open_fds{instance="other"}
        values: "999x30"
      - series: process_max_fds{instance="other"}
        values: "1000x30"
    alert_rule_test:
      - {alertname: HearthDescriptorsLow, eval_time: 8m, exp_alerts: []}
      - alertname: HearthDescriptorsLow
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a is running out of file descriptors."
              runbook: docs/operating/alerts.md#hearthdescriptorslow

  - interval: 1m
    input_series:
      - series: hearth_invariants_broken_total{instance="a"}
        values: "0x4 1x20"
    alert_rule_test:
      - {alertname: HearthInvariantBroken, eval_time: 3m, exp_alerts: []}
      - alertname: HearthInvariantBroken
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a has found its own state inconsistent."
              runbook: docs/operating/alerts.md#hearthinvariantbroken

  - interval: 1m
    input_series:
      - series: process_start_time_seconds{instance="a"}
        values: "0+60x30"
      - series: hearth_build_info{instance="a"}
        values: "1x30"
    alert_rule_test:
      - {alertname: HearthRestarting, eval_time: 2m, exp_alerts: []}
      - alertname: HearthRestarting
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a keeps restarting."
              runbook: docs/operating/alerts.md#hearthrestarting

  # In "stopped" the exports end, in "lost" the only exporter vanishes, in "shared" another
  # directory takes over, and "single" is one server whose folder may be copied instead.
  - interval: 1m
    input_series:
      - series: hearth_export_success_timestamp_seconds{instance="a",environment="stopped"}
        values: "60x90"
      - series: hearth_export_success_timestamp_seconds{instance="b",environment="lost"}
        values: "60+60x64 stale"
      - series: hearth_export_success_timestamp_seconds{instance="c",environment="lost"}
        values: "0x90"
      - series: process_start_time_seconds{instance="c",environment="lost"}
        values: "0x90"
      - series: hearth_servers_listed{instance="c",environment="lost",role="directory"}
        values: "2x90"
      - series: hearth_export_success_timestamp_seconds{instance="d",environment="shared"}
        values: "60x90"
      - series: hearth_export_success_timestamp_seconds{instance="e",environment="shared"}
        values: "60+60x90"
      - series: hearth_export_success_timestamp_seconds{instance="f",environment="single"}
        values: "0x90"
      - series: process_start_time_seconds{instance="f",environment="single"}
        values: "0x90"
      - series: hearth_servers_listed{instance="f",environment="single",role="directory"}
        values: "0x90"
    alert_rule_test:
      - {alertname: HearthExportOld, eval_time: 64m, exp_alerts: []}
      - alertname: HearthExportOld
        eval_time: 75m
        exp_alerts:
          - exp_labels: {severity: warning, environment: stopped}
            exp_annotations:
              summary: "No directory has exported the accounts for over an hour."
              runbook: docs/operating/alerts.md#hearthexportold
          - exp_labels: {severity: warning, environment: lost}
            exp_annotations:
              summary: "No directory has exported the accounts for over an hour."
              runbook: docs/operating/alerts.md#hearthexportold

  - interval: 1m
    input_series:
      - series: hearth_export_failed{instance="a"}
        values: "0x4 1x25"
      - series: hearth_export_failed{instance="once"}
        values: "0x4 1x14 0x10"
    alert_rule_test:
      - {alertname: HearthExportFailing, eval_time: 19m, exp_alerts: []}
      - alertname: HearthExportFailing
        eval_time: 27m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The exports of a fail."
              runbook: docs/operating/alerts.md#hearthexportfailing

  - interval: 1m
    input_series:
      - series: hearth_build_info{instance="a",role="edge"}
        values: "1x30"
      - series: hearth_request_duration_seconds_bucket{instance="a",le="1.5"}
        values: "0+99x30"
      - series: hearth_request_duration_seconds_count{instance="a"}
        values: "0+100x30"
      - series: hearth_request_failures_total{instance="a"}
        values: "0x4 20+20x25"
    alert_rule_test:
      - {alertname: HearthPeopleNotServed, eval_time: 4m, exp_alerts: []}
      - alertname: HearthPeopleNotServed
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, role: edge}
            exp_annotations:
              summary: "Less than 95 % of the requests at the role edge are served in time."
              runbook: docs/operating/alerts.md#hearthpeoplenotserved

  - interval: 1m
    input_series:
      - series: hearth_edge_withdrawn{instance="a"}
        values: "0x4 1x25"
    alert_rule_test:
      - {alertname: HearthEdgeWithdrawn, eval_time: 4m, exp_alerts: []}
      - alertname: HearthEdgeWithdrawn
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a serves worse than the other edges, and has left DNS."
              runbook: docs/operating/alerts.md#hearthedgewithdrawn

  - interval: 1m
    input_series:
      - series: hearth_edge_servers_late{instance="a"}
        values: "0x4 1x25"
    alert_rule_test:
      - {alertname: HearthServerLate, eval_time: 4m, exp_alerts: []}
      - alertname: HearthServerLate
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Edges avoid a server that answers late."
              runbook: docs/operating/alerts.md#hearthserverlate

  - interval: 1m
    input_series:
      - series: hearth_home_certificates_total{authority="a",outcome="failed"}
        values: "_x5 3x25"
    alert_rule_test:
      - {alertname: HearthCertificateOrdersFail, eval_time: 4m, exp_alerts: []}
      - alertname: HearthCertificateOrdersFail
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, authority: a}
            exp_annotations:
              summary: "Homes get no certificates from a."
              runbook: docs/operating/alerts.md#hearthcertificateordersfail

  - interval: 1m
    input_series:
      - series: hearth_home_certificates_total{authority="a",outcome="expiring"}
        values: "_x5 3x25"
    alert_rule_test:
      - {alertname: HearthCertificatesExpiring, eval_time: 4m, exp_alerts: []}
      - alertname: HearthCertificatesExpiring
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, authority: a}
            exp_annotations:
              summary: "A home cannot renew its certificate at a, and it ends soon."
              runbook: docs/operating/alerts.md#hearthcertificatesexpiring

  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="directory"}
        values: "1x7 stale"
      - series: hearth_build_info{instance="b",role="directory"}
        values: "1x19 stale"
    alert_rule_test:
      - {alertname: HearthNoDirectory, eval_time: 4m30s, exp_alerts: []}
      - alertname: HearthNoDirectory
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Every directory is down, keeps restarting, or is cut off from the super-peers."
              runbook: docs/operating/alerts.md#hearthnodirectory

  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="super-peer"}
        values: "1x40"
      - series: hearth_build_info{instance="b",role="super-peer"}
        values: "1x40"
      - series: hearth_relay_draining{instance="a"}
        values: "1x40"
      - series: hearth_relay_draining{instance="b"}
        values: "0x19 1x20"
    alert_rule_test:
      - {alertname: HearthNoSuperPeer, eval_time: 4m30s, exp_alerts: []}
      - alertname: HearthNoSuperPeer
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Every super-peer is down, keeps restarting, is drained or slow, disagrees on the time, or hears late or nothing from the directories."
              runbook: docs/operating/alerts.md#hearthnosuperpeer

  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="edge"}
        values: "1x7 stale"
      - series: hearth_build_info{instance="b",role="edge"}
        values: "1x40"
      - series: hearth_health_check_ok{instance="b",check="super_peers"}
        values: "1x19 0x20"
    alert_rule_test:
      - {alertname: HearthNoEdge, eval_time: 4m30s, exp_alerts: []}
      - alertname: HearthNoEdge
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Every edge is down, keeps restarting, or is cut off from the servers."
              runbook: docs/operating/alerts.md#hearthnoedge

  # Two edges are removed on purpose. Of the other three, one is cut off, and later one goes down.
  - interval: 15s
    input_series:
      - {series: 'up{instance="a"}', values: "1x40"}
      - {series: 'hearth_build_info{instance="a",role="edge"}', values: "1x40"}
      - {series: 'up{instance="b"}', values: "1x40"}
      - {series: 'hearth_build_info{instance="b",role="edge"}', values: "1x40"}
      - {series: 'hearth_health_check_ok{instance="b",check="super_peers"}', values: "1x7 0x32"}
      - {series: 'up{instance="c"}', values: "1x19 0x20"}
      - {series: 'hearth_build_info{instance="c",role="edge"}', values: "1x19 stale"}
      - {series: 'up{instance="d"}', values: "1x3 stale"}
      - {series: 'hearth_build_info{instance="d",role="edge"}', values: "1x3 stale"}
      - {series: 'up{instance="e"}', values: "1x3 stale"}
      - {series: 'hearth_build_info{instance="e",role="edge"}', values: "1x3 stale"}
    alert_rule_test:
      - {alertname: HearthMostEdgesFail, eval_time: 4m30s, exp_alerts: []}
      - {alertname: HearthNoEdge, eval_time: 6m30s, exp_alerts: []}
      - alertname: HearthMostEdgesFail
        eval_time: 6m30s
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Most edges are down or cut off from the servers, and DNS may still name them."
              runbook: docs/operating/alerts.md#hearthmostedgesfail

  # The only server of a region leaves on purpose.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="super-peer",region="eu"}
        values: "1x8 stale"
      - series: hearth_health_check_ok{instance="a",check="member"}
        values: "1x7 0 stale"
    alert_rule_test:
      - {alertname: HearthRegionDown, eval_time: 20m, exp_alerts: []}

  # A drained server is excused for 30 minutes. The alert names its host.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="super-peer",region="eu",host="two.example.net"}
        values: "1x8 stale"
      - series: hearth_relay_draining{instance="a"}
        values: "0x7 1 stale"
    alert_rule_test:
      - {alertname: HearthRegionDown, eval_time: 4m, exp_alerts: []}
      - {alertname: HearthRegionDown, eval_time: 31m, exp_alerts: []}
      - eval_time: 34m
        alertname: HearthRegionDown
        exp_alerts:
          - exp_labels: {severity: critical, region: eu}
            exp_annotations:
              summary: "Every server of region eu is down or keeps restarting: two.example.net."
              runbook: docs/operating/alerts.md#hearthregiondown

  # It returns, and is undrained at once.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="super-peer",region="eu"}
        values: "1x8 stale _x7 1x20"
      - series: hearth_relay_draining{instance="a"}
        values: "0x7 1 stale _x7 0x20"
    alert_rule_test:
      - {alertname: HearthRegionDown, eval_time: 4m30s, exp_alerts: []}
      - {alertname: HearthRegionDown, eval_time: 5m, exp_alerts: []}

  # One drained super-peer does not excuse its neighbour.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="super-peer",region="eu",host="two.example.net"}
        values: "1x8 stale"
      - series: hearth_build_info{instance="b",role="super-peer",region="eu"}
        values: "1x8 stale"
      - series: hearth_relay_draining{instance="a"}
        values: "1x8 stale"
      - series: hearth_relay_draining{instance="b"}
        values: "0x8 stale"
    alert_rule_test:
      - eval_time: 3m
        alertname: HearthRegionDown
        exp_alerts:
          - exp_labels: {severity: critical, region: eu}
            exp_annotations:
              summary: "Every server of region eu is down or keeps restarting: two.example.net."
              runbook: docs/operating/alerts.md#hearthregiondown

  # A lost server is missed until it is replaced, and not again when a directory restarts.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="directory",region="eu",host="two.example.net"}
        values: "1x8 stale"
      - series: hearth_region_servers_listed{instance="b",name="eu"}
        values: "2x40 0x19 stale"
      - series: hearth_region_servers_listed{instance="b",name="us"}
        values: "2x120"
    alert_rule_test:
      - eval_time: 9m
        alertname: HearthRegionDown
        exp_alerts:
          - exp_labels: {severity: critical, region: eu}
            exp_annotations:
              summary: "Every server of region eu is down or keeps restarting: two.example.net."
              runbook: docs/operating/alerts.md#hearthregiondown
      - {alertname: HearthRegionDown, eval_time: 13m, exp_alerts: []}
      - {alertname: HearthRegionDown, eval_time: 25m, exp_alerts: []}

  # Every scrape finds the only edge running, but each finds another process.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="edge"}
        values: "1x40"
      - series: process_start_time_seconds{instance="a"}
        values: "0x20 300+15x19"
    alert_rule_test:
      - {alertname: HearthNoEdge, eval_time: 5m, exp_alerts: []}
      - eval_time: 7m
        alertname: HearthNoEdge
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "Every edge is down, keeps restarting, or is cut off from the servers."
              runbook: docs/operating/alerts.md#hearthnoedge

  # An edge that is only late warns of the lines.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="edge"}
        values: "1x40"
      - series: hearth_health_check_ok{instance="a",check="serving"}
        values: "1x4 0x35"
      - series: hearth_edge_late{instance="a"}
        values: "0x4 1x35"
    alert_rule_test:
      - {alertname: HearthNoEdge, eval_time: 9m, exp_alerts: []}
      - {alertname: HearthLinesSlow, eval_time: 2m, exp_alerts: []}
      - alertname: HearthLinesSlow
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Most edges hear late from the servers: look at the lines between the regions."
              runbook: docs/operating/alerts.md#hearthlinesslow

  # Only in "firewall" do many homes time out. They return after an hour, and later leave in order.
  - interval: 15s
    input_series:
      - series: hearth_relay_homes{instance="firewall",environment="firewall"}
        values: "100x20 2x240 60x40 0x40"
      - series: hearth_link_rejected_total{instance="firewall",environment="firewall",reason="silent"}
        values: "0x20 98x322"
      - series: hearth_relay_homes{instance="stress",environment="stress"}
        values: "1000x20 0x322"
      - series: hearth_link_rejected_total{instance="stress",environment="stress",reason="silent"}
        values: "0x20 3x322"
      - series: hearth_relay_homes{instance="household",environment="household"}
        values: "5x20 0x322"
      - series: hearth_link_rejected_total{instance="household",environment="household",reason="silent"}
        values: "0x20 9x322"
    alert_rule_test:
      - {alertname: HearthHomesShutOut, eval_time: 5m, exp_alerts: []}
      - alertname: HearthHomesShutOut
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, environment: firewall}
            exp_annotations:
              summary: "Nearly all homes have timed out at once, and do not reach the super-peers."
              runbook: docs/operating/alerts.md#hearthhomesshutout
      - eval_time: 60m
        alertname: HearthHomesShutOut
        exp_alerts:
          - exp_labels: {severity: critical, environment: firewall}
            exp_annotations:
              summary: "Nearly all homes have timed out at once, and do not reach the super-peers."
              runbook: docs/operating/alerts.md#hearthhomesshutout
      - {alertname: HearthHomesShutOut, eval_time: 67m, exp_alerts: []}
      - {alertname: HearthHomesShutOut, eval_time: 84m, exp_alerts: []}

  # At night, a stranger floods an edge during the second in which it starts.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="edge"}
        values: "1x100"
      - series: hearth_request_duration_seconds_bucket{instance="a",le="1.5"}
        values: "0x100"
      - series: hearth_request_duration_seconds_count{instance="a"}
        values: "0x100"
      - series: hearth_request_failures_total{instance="a"}
        values: "0x20 5000x79"
    alert_rule_test:
      - {alertname: HearthPeopleNotServed, eval_time: 6m30s, exp_alerts: []}
      - {alertname: HearthPeopleNotServed, eval_time: 7m, exp_alerts: []}
      - {alertname: HearthPeopleNotServed, eval_time: 9m, exp_alerts: []}

  # One directory of twelve fails all its requests.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="directory"}
        values: "1x100"
      - series: hearth_request_duration_seconds_bucket{instance="a",le="1.5"}
        values: "0+110x100"
      - series: hearth_request_duration_seconds_count{instance="a"}
        values: "0+110x100"
      - series: hearth_request_failures_total{instance="a"}
        values: "0+10x100"
    alert_rule_test:
      - {alertname: HearthPeopleNotServed, eval_time: 9m, exp_alerts: []}
      - eval_time: 14m
        alertname: HearthPeopleNotServed
        exp_alerts:
          - exp_labels: {severity: critical, role: directory}
            exp_annotations:
              summary: "Less than 95 % of the requests at the role directory are served in time."
              runbook: docs/operating/alerts.md#hearthpeoplenotserved

  # Agents on two servers scrape the same address, and write to one Prometheus.
  - interval: 15s
    input_series:
      - series: hearth_build_info{instance="a",role="edge",host="one"}
        values: "1x100"
      - series: hearth_request_duration_seconds_bucket{instance="a",le="1.5",host="one"}
        values: "0x100"
      - series: hearth_request_duration_seconds_count{instance="a",host="one"}
        values: "0x100"
      - series: hearth_request_failures_total{instance="a",host="one"}
        values: "0+10x100"
      - series: hearth_build_info{instance="a",role="edge",host="two"}
        values: "1x100"
      - series: hearth_request_duration_seconds_bucket{instance="a",le="1.5",host="two"}
        values: "0+10x100"
      - series: hearth_request_duration_seconds_count{instance="a",host="two"}
        values: "0+10x100"
      - series: hearth_request_failures_total{instance="a",host="two"}
        values: "0x100"
    alert_rule_test:
      - eval_time: 5m
        alertname: HearthPeopleNotServed
        exp_alerts:
          - exp_labels: {severity: critical, role: edge}
            exp_annotations:
              summary: "Less than 95 % of the requests at the role edge are served in time."
              runbook: docs/operating/alerts.md#hearthpeoplenotserved
      - {alertname: HearthInstanceNotUnique, eval_time: 9m, exp_alerts: []}
      - alertname: HearthInstanceNotUnique
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "Several servers have the label instance=a, which confuses the rules."
              runbook: docs/operating/alerts.md#hearthinstancenotunique

  # One dead address only warns.
  - interval: 15s
    input_series:
      - series: probe_success{job="hearth-browser",instance="a"}
        values: "1x4 0x35"
      - series: probe_success{job="hearth-browser",instance="b"}
        values: "1x40"
    alert_rule_test:
      - {alertname: HearthPhonesCannotConnect, eval_time: 9m, exp_alerts: []}
      - {alertname: HearthAddressDown, eval_time: 2m, exp_alerts: []}
      - alertname: HearthAddressDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: hearth-browser, instance: a}
            exp_annotations:
              summary: "The probe fails at a, and works at another address."
              runbook: docs/operating/alerts.md#hearthaddressdown

  - interval: 15s
    input_series:
      - series: prometheus_rule_evaluation_failures_total{rule_group="/a/alerts.yml;hearth"}
        values: "0x8 1+1x20"
      - series: prometheus_rule_evaluation_failures_total{rule_group="/a/other.yml;node"}
        values: "0+1x30"
    alert_rule_test:
      - {alertname: HearthRuleFailing, eval_time: 2m, exp_alerts: []}
      - alertname: HearthRuleFailing
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, rule_group: "/a/alerts.yml;hearth"}
            exp_annotations:
              summary: "Prometheus cannot evaluate one of Hearth's rules, so an alert may stay silent."
              runbook: docs/operating/alerts.md#hearthrulefailing
      - alertname: HearthHeartbeat
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: none}
            exp_annotations:
              summary: "Prometheus and Alertmanager work. Only the absence of this alert is news."
              runbook: docs/operating/alerts.md#hearthheartbeat
