# program: the commands of hearth-drill that need only the simulator.
hearth_layer(sim_program FOLDER sim
  SOURCES
    program/calibrate_command.cpp program/calibration.cpp program/divergence.cpp
    program/drill_commands.cpp program/inputs.cpp program/message_times.cpp
    program/places.cpp program/progress.cpp program/promtool.cpp program/report_text.cpp
    program/replay_command.cpp program/shrink_command.cpp
    program/swarm_command.cpp program/sync_times.cpp program/transcript.cpp program/work.cpp
    program/worker.cpp program/workers.cpp program/check_command.cpp program/seed_budget.cpp
  HEADERS
    program/calibration.hpp program/divergence.hpp program/drill_commands.hpp program/inputs.hpp
    program/message_times.hpp program/places.hpp program/progress.hpp program/promtool.hpp
    program/report_text.hpp program/stop_signals.hpp program/sync_times.hpp program/transcript.hpp
    program/worker.hpp program/workers.hpp program/check_command.hpp program/seed_budget.hpp
  INTERNAL program/embedded_files.hpp
  PUBLIC hearth::sim_run
  PRIVATE hearth::input hearth::sim_swarm fmt::fmt nlohmann_json::nlohmann_json)
hearth_embed(sim_program sim deploy/monitoring/alerts.yml)
set_property(SOURCE places.cpp PROPERTY COMPILE_DEFINITIONS
  "HEARTH_DRILLS=\"${CMAKE_SOURCE_DIR}/sim/drills\"")
hearth_alone(places.cpp)
