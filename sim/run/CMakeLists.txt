# sim/run: a drill played in a world, watched by checkers.
hearth_layer(sim_run FOLDER sim
  SOURCES run/aftermath.cpp run/drill_run.cpp run/liar.cpp run/record.cpp
    run/sim_driver.cpp run/sim_driver_links.cpp run/town.cpp
    run/town_shares.cpp run/town_feuds.cpp
    run/town_profiles.cpp run/town_probes.cpp run/idle_workload.cpp
    run/loss_ledger.cpp run/recovery_operator.cpp run/sim_driver_disasters.cpp
    run/sim_driver_store.cpp
  HEADERS run/aftermath.hpp run/drill_run.hpp run/liar.hpp run/record.hpp
    run/sim_driver.hpp run/town.hpp run/idle_workload.hpp
    run/loss_ledger.hpp run/recovery_operator.hpp
  PUBLIC hearth::sim_promises
  PRIVATE fmt::fmt)
target_precompile_headers(hearth_sim_run REUSE_FROM hearth_actors)
