# health: the checks and findings that servers, `hearth cluster check` and drills share.
set(runbook "${CMAKE_SOURCE_DIR}/docs/operating/alerts.md")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${runbook}")
file(READ "${runbook}" runbook_text)
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/checkout/runbook_text.inc"
  CONTENT "R\"runbook(@runbook_text@)runbook\"" @ONLY)

hearth_layer(health FOLDER actors/health
  SOURCES alerts.cpp cluster_findings.cpp export_findings.cpp node_list_expiry.cpp
    server_checks.cpp service_findings.cpp trends.cpp
  HEADERS alerts.hpp cluster_findings.hpp export_findings.hpp node_list_expiry.hpp
    server_checks.hpp service_findings.hpp trends.hpp
  PUBLIC hearth::edge_machines hearth::event_machines
  PRIVATE hearth::actors fmt::fmt)
