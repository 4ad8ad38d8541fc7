# hearth-drill: a program of its own, because the simulator swaps libsodium's random source and must
# not load CAF's io module. `hearth drill` runs it.
hearth_layer(cli_drill FOLDER nodes/cli/drill
  SOURCES init_command.cpp live.cpp run_command.cpp
  HEADERS init_command.hpp live.hpp
  PUBLIC hearth::sim_program hearth::node_drill
  PRIVATE fmt::fmt nlohmann_json::nlohmann_json)

add_executable(hearth-drill main.cpp)
target_link_libraries(hearth-drill PRIVATE
  hearth::cli_drill hearth_sim_memory hearth_warnings CLI11::CLI11 fmt::fmt)
set_target_properties(hearth-drill PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
hearth_link_statically(hearth-drill)
