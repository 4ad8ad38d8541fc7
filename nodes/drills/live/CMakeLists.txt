# drill: drills on a cluster that runs, for hearth-drill. Plan and report are those of sim/drill.
hearth_layer(node_drill FOLDER nodes/drills/live
  SOURCES
    account_history.cpp account_watch.cpp
    live_cluster.cpp live_driver.cpp live_plan.cpp live_record.cpp
    live_run.cpp prober.cpp browser_dial.cpp
    deployed_cluster.cpp deployed_plan.cpp inventory.cpp server_command.cpp
    cluster_outline.cpp drafts.cpp
  HEADERS
    account_history.hpp
    live_cluster.hpp live_driver.hpp live_plan.hpp live_record.hpp
    live_run.hpp browser_dial.hpp
    deployed_cluster.hpp deployed_plan.hpp inventory.hpp cluster_outline.hpp drafts.hpp
  INTERNAL account_watch.hpp prober.hpp server_command.hpp embedded_files.hpp
  PUBLIC hearth::drill hearth::node_support hearth::sim_base
  PRIVATE hearth::machines hearth::node_client hearth::sim_check fmt::fmt
    hearth::input_bounds
    nlohmann_json::nlohmann_json Threads::Threads hearth::node_sandbox PkgConfig::TOMLPLUSPLUS)
hearth_embed(node_drill drill::live deploy/drills/ssh-systemd.toml)

# Apart, because it needs CAF's io module, which hearth-drill must not load.
hearth_layer(account_prober FOLDER nodes/drills/live
  SOURCES account_prober.cpp
  HEADERS account_prober.hpp
  PUBLIC hearth::node_process
  PRIVATE hearth::node_storage fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)
