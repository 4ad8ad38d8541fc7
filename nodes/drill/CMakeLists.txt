# drill: drills on a cluster that runs, for hearth-drill. Plan and report are those of sim/drill.
hearth_layer(node_drill FOLDER nodes
  SOURCES
    drill/account_history.cpp drill/account_watch.cpp
    drill/live_cluster.cpp drill/live_driver.cpp drill/live_plan.cpp drill/live_record.cpp
    drill/live_run.cpp drill/prober.cpp
    drill/deployed_cluster.cpp drill/deployed_plan.cpp drill/inventory.cpp drill/server_command.cpp
  HEADERS
    drill/account_history.hpp
    drill/live_cluster.hpp drill/live_driver.hpp drill/live_plan.hpp drill/live_record.hpp
    drill/live_run.hpp
    drill/deployed_cluster.hpp drill/deployed_plan.hpp drill/inventory.hpp
  INTERNAL drill/account_watch.hpp drill/prober.hpp drill/server_command.hpp
  PUBLIC hearth::drill hearth::node_support hearth::sim_base
  PRIVATE hearth::machines hearth::node_client hearth::sim_check fmt::fmt
    nlohmann_json::nlohmann_json Threads::Threads hearth::node_sandbox PkgConfig::TOMLPLUSPLUS)
hearth_alone(account_history.cpp account_watch.cpp prober.cpp inventory.cpp)

# Apart, because it needs CAF's io module, which hearth-drill must not load.
hearth_layer(account_prober FOLDER nodes/drill
  SOURCES account_prober.cpp
  HEADERS account_prober.hpp
  PUBLIC hearth::node_process
  PRIVATE hearth::node_storage fmt::fmt nlohmann_json::nlohmann_json)
target_precompile_headers(hearth_account_prober REUSE_FROM hearth_actors)
