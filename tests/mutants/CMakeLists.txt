file(REAL_PATH apply.py apply)

hearth_test(mutants IN sim SOURCES mutants/mutants.cpp mutants/mutants_test.cpp
  LINKS hearth::drill hearth::input fmt::fmt)
target_include_directories(sim_tests PRIVATE "${CMAKE_SOURCE_DIR}")
target_compile_definitions(sim_tests PRIVATE
  "HEARTH_PROGRAM=\"$<TARGET_FILE:hearth>\""
  "HEARTH_DRILL_PROGRAM=\"$<TARGET_FILE:hearth-drill>\"")
add_dependencies(sim_tests hearth hearth-drill)
hearth_add_test(Mutants.ApplyToTheProduct "${Python3_EXECUTABLE}" "${apply}")
set_tests_properties(Mutants.ApplyToTheProduct PROPERTIES LABELS "mutants;unit")

# Runs at every build of hearth-mutants, and touches only the units whose text has changed.
set(copies "${CMAKE_CURRENT_BINARY_DIR}/copies")
set(units 1.cpp 2.cpp 3.cpp 4.cpp)
list(TRANSFORM units PREPEND "${CMAKE_CURRENT_BINARY_DIR}/mutated_")
add_custom_target(hearth_mutated_copies
  COMMAND Python3::Interpreter "${apply}" "${copies}" ${units} BYPRODUCTS ${units} VERBATIM)
set_source_files_properties(${units} PROPERTIES COMPILE_OPTIONS "-O1;-w")

# The copies define functions that the libraries define too, and the linker takes the first
# definition. The libraries' own calls reach it because g++ does not inline exported functions into
# position-independent code. With -fno-semantic-interposition or LTO, mutants would go uncaught.
add_library(hearth_mutated OBJECT EXCLUDE_FROM_ALL ${units})
add_dependencies(hearth_mutated hearth_mutated_copies)
target_include_directories(hearth_mutated BEFORE PRIVATE "${copies}" "${CMAKE_SOURCE_DIR}")
set(mutated_links hearth::sim_program hearth::sim_swarm hearth::actors hearth::storage_rocks
  hearth::input hearth_raft_group hearth_warnings fmt::fmt)
target_link_libraries(hearth_mutated PRIVATE ${mutated_links})

add_executable(hearth-mutants EXCLUDE_FROM_ALL $<TARGET_OBJECTS:hearth_mutated>
  main.cpp mutants.cpp mutants.hpp)
target_include_directories(hearth-mutants BEFORE PRIVATE "${copies}")
target_link_libraries(hearth-mutants PRIVATE ${mutated_links})
add_executable(hearth-mutated EXCLUDE_FROM_ALL $<TARGET_OBJECTS:hearth_mutated>
  chosen_by_environment.cpp "${CMAKE_SOURCE_DIR}/nodes/cli/main.cpp")
target_link_libraries(hearth-mutated PRIVATE hearth::cli hearth::sim_world)  # One copy is of it.
add_dependencies(hearth-mutated hearth)  # It starts the same helper programs.
add_dependencies(hearth-mutants hearth-mutated)
foreach(program IN ITEMS hearth-mutants hearth-mutated)
  target_include_directories(${program} PRIVATE "${CMAKE_SOURCE_DIR}")
  target_link_options(${program} PRIVATE LINKER:--allow-multiple-definition)
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
endforeach()
