# health: the checks and findings that servers, `hearth cluster check` and drills share.
hearth_layer(health FOLDER actors/health
  SOURCES alerts.cpp cluster_findings.cpp export_findings.cpp node_list_expiry.cpp
    server_checks.cpp service_findings.cpp trends.cpp
  HEADERS alerts.hpp cluster_findings.hpp export_findings.hpp metric_names.hpp
    node_list_expiry.hpp server_checks.hpp service_findings.hpp trends.hpp
  INTERNAL embedded_files.hpp
  PUBLIC hearth::edge_machines hearth::event_machines
  PRIVATE fmt::fmt)
hearth_embed(health health docs/operating/alerts.md)
