# sim/run: a drill played in a world, watched by checkers.
hearth_layer(sim_run FOLDER sim
  SOURCES run/aftermath.cpp run/drill_run.cpp run/liar.cpp run/record.cpp
    run/sim_driver.cpp run/sim_driver_links.cpp run/town.cpp
    run/town_feuds.cpp
    run/town_profiles.cpp run/town_probes.cpp run/idle_workload.cpp
    run/loss_ledger.cpp run/recovery_operator.cpp run/sim_driver_disasters.cpp
    run/sim_driver_store.cpp run/access_stories.cpp run/access_trial.cpp
    run/access_workloads.cpp run/browser_workload.cpp run/grant_workload.cpp run/people.cpp
    run/personal_trials.cpp run/persons.cpp run/certificates.cpp run/geo_dns.cpp
    run/share_workload.cpp run/ticket_trials.cpp run/visit_workload.cpp run/screen_workload.cpp
    run/account_trial.cpp run/mishaps.cpp run/dormant_homes.cpp run/load_watch.cpp
    run/operator_tools.cpp run/operator_watch.cpp run/scale.cpp run/scrapes.cpp
    run/support_trial.cpp run/world_options.cpp
  HEADERS run/aftermath.hpp run/drill_run.hpp run/liar.hpp run/record.hpp
    run/sim_driver.hpp run/town.hpp run/idle_workload.hpp
    run/loss_ledger.hpp run/recovery_operator.hpp run/access_trial.hpp run/grant_commands.hpp
    run/access_workloads.hpp run/browser_workload.hpp run/grant_workload.hpp run/people.hpp
    run/personal_trials.hpp run/persons.hpp run/certificates.hpp run/geo_dns.hpp
    run/share_workload.hpp run/ticket_trials.hpp run/visit_workload.hpp run/screen_workload.hpp
    run/account_trial.hpp run/mishaps.hpp run/dormant_homes.hpp run/load_watch.hpp
    run/operator_tools.hpp run/operator_watch.hpp run/scale.hpp run/scrapes.hpp
    run/support_trial.hpp run/world_options.hpp
  PUBLIC hearth::sim_promises
  PRIVATE hearth::visit_policy fmt::fmt)
