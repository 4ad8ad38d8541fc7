find_package(GTest REQUIRED)
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

# Tests run once: they are compiled quickly rather than well, and without sanitizers, which are for
# what they test.
set(HEARTH_TEST_OPTIONS -O0 CACHE STRING "How tests themselves are compiled")

# What nearly every test includes, parsed once. A program, as the tests are: a library's code is
# position-independent in another way, and its precompiled header of no use to them.
file(GENERATE OUTPUT "${CMAKE_BINARY_DIR}/tests/precompiled.cpp" CONTENT "int main() {}\n")
add_executable(hearth_tests_precompiled EXCLUDE_FROM_ALL
  "${CMAKE_BINARY_DIR}/tests/precompiled.cpp")
target_compile_options(hearth_tests_precompiled PRIVATE ${HEARTH_TEST_OPTIONS})
target_link_libraries(hearth_tests_precompiled PRIVATE
  hearth_warnings GTest::gmock)
target_precompile_headers(hearth_tests_precompiled PRIVATE <gtest/gtest.h> <gmock/gmock.h>
  ${hearth_common_headers})

# Compiled together, a test's local may be called as another test's helper.
add_library(hearth_tests_warnings INTERFACE)
target_compile_options(hearth_tests_warnings INTERFACE
  $<$<AND:$<BOOL:${HEARTH_UNITY}>,$<CXX_COMPILER_ID:GNU>>:-Wno-shadow=local>)

add_library(hearth_tests_main OBJECT support/test_main.cpp)
target_compile_options(hearth_tests_main PRIVATE ${HEARTH_TEST_OPTIONS})
target_include_directories(hearth_tests_main PRIVATE "${CMAKE_BINARY_DIR}/test_root")
target_link_libraries(hearth_tests_main PRIVATE hearth_warnings hearth::messages GTest::gmock)

# Plain `./dev test` builds these two targets, and runs the labels `unit` and `smoke`. The smoke
# tests are a few simulated drills, and one story each of a home, a cluster and a live drill.
add_custom_target(unit_tests)
add_custom_target(smoke_tests)
add_dependencies(smoke_tests hearth hearth-drill sim_tests)

set_property(DIRECTORY PROPERTY CMAKE_CONFIGURE_DEPENDS cpu_times.txt)
file(READ cpu_times.txt hearth_recorded_times)

# hearth_add_test(<name> <command>...) gives each case of the command a deadline, and measures its
# CPU time. The tests that took longest in cpu_times.txt begin first, so that none runs on alone.
function(hearth_add_test name)
  add_test(NAME ${name}
    COMMAND Python3::Interpreter -BS "${CMAKE_SOURCE_DIR}/.ci/run_test.py" ${ARGN})
  set(elapsed_s 30)  # For a new test.
  if(hearth_recorded_times MATCHES "\n${name} [0-9.]+ ([0-9]+)")
    set(elapsed_s ${CMAKE_MATCH_1})
  endif()
  set_tests_properties(${name} PROPERTIES COST ${elapsed_s})
endfunction()

# A test costs less to compile than its headers, so there are few programs, of large units.
set(programs tidy messages storage actors library replication sim sim_run tasks nodes_common
  nodes_home nodes_cluster)
foreach(program IN LISTS programs)
  add_executable(${program}_tests)
  target_include_directories(${program}_tests PRIVATE "${CMAKE_BINARY_DIR}/test_root")
  target_link_libraries(${program}_tests PRIVATE
    hearth_warnings hearth_tests_main GTest::gmock hearth_tests_warnings)
  if(NOT program STREQUAL "tidy")  # All regular expressions.
    target_compile_options(${program}_tests PRIVATE ${HEARTH_TEST_OPTIONS})
    hearth_reuse_header(${program}_tests hearth_tests_precompiled)
  endif()
endforeach()
hearth_link_first(replication_tests messages storage machines library)
hearth_link_first(sim_tests messages storage rocks machines shells sim runs library)
hearth_link_first(sim_run_tests messages storage rocks machines shells sim runs library)

# hearth_test(<layer> [IN <program>] SOURCES ... LINKS ... [SHARDS <count>] [SLOW]) adds a
# layer of tests to one of the programs above, by default to its namesake. Their sources are
# compiled together, so one whose local names clash with others' keeps them in a namespace of its
# own. The layer's cases run in one process of their own, or are dealt out to SHARDS of them. It
# runs in the first stage, with the label `unit`, unless it is SLOW.
function(hearth_test layer)
  cmake_parse_arguments(ARG "SLOW" "IN;SHARDS" "SOURCES;LINKS" ${ARGN})
  if(NOT ARG_IN)
    set(ARG_IN ${layer})
  endif()
  set(program ${ARG_IN}_tests)
  if(NOT TARGET ${layer}_tests)
    add_custom_target(${layer}_tests DEPENDS ${program})
  endif()
  set_property(TARGET ${program} APPEND PROPERTY HEARTH_SOURCES ${ARG_SOURCES})
  target_link_libraries(${program} PRIVATE ${ARG_LINKS})
  list(JOIN ARG_SOURCES : files)
  # Only nodes/ opens sockets. A port or subnet that a test finds free can be taken by a parallel
  # test before it binds, so each gets a network namespace.
  set(command $<TARGET_FILE:${program}> --files=${files})
  if(layer MATCHES "^nodes")
    list(PREPEND command "${CMAKE_SOURCE_DIR}/tests/system/own_loopback.sh")
  endif()
  set(labels ${layer} ${ARG_IN})
  if(NOT ARG_SLOW)
    list(APPEND labels unit)
    add_dependencies(unit_tests ${program})
  endif()
  if(NOT ARG_SHARDS)
    set(ARG_SHARDS 1)
  endif()
  foreach(shard RANGE 1 ${ARG_SHARDS})
    set(name ${layer}_tests)
    if(shard GREATER 1)
      string(APPEND name _${shard})
    endif()
    math(EXPR index "${shard} - 1")
    hearth_add_test(${name} ${command})
    set_tests_properties(${name} PROPERTIES LABELS "${labels}"
      ENVIRONMENT "GTEST_TOTAL_SHARDS=${ARG_SHARDS};GTEST_SHARD_INDEX=${index}")
  endforeach()
endfunction()

file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/test_root/tests")
foreach(folder IN ITEMS actors nodes support)  # what more than one test includes
  file(CREATE_LINK "${CMAKE_SOURCE_DIR}/tests/${folder}"
    "${CMAKE_BINARY_DIR}/test_root/tests/${folder}" SYMBOLIC)
endforeach()

foreach(folder IN ITEMS
    tidy messages storage actors actors/replication sim mutants nodes system journeys fuzz)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()

foreach(program IN LISTS programs)
  get_target_property(sources ${program}_tests HEARTH_SOURCES)
  list(REMOVE_DUPLICATES sources)
  list(FILTER sources INCLUDE REGEX "cpp$")
  list(TRANSFORM sources PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
  hearth_add_units(${program}_tests ${sources})
endforeach()
