find_package(GTest REQUIRED)
include(GoogleTest)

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
  hearth_warnings GTest::gtest_main GTest::gmock)
target_precompile_headers(hearth_tests_precompiled PRIVATE <gtest/gtest.h> <gmock/gmock.h>
  ${hearth_standard_headers})

# Compiled together, a test's local may be called as another test's helper.
add_library(hearth_tests_warnings INTERFACE)
target_compile_options(hearth_tests_warnings INTERFACE
  $<$<AND:$<BOOL:${HEARTH_UNITY}>,$<CXX_COMPILER_ID:GNU>>:-Wno-shadow=local>)

# A test is a process, unless it costs more to start one than to test, as it does with sanitizers.
option(HEARTH_WHOLE_PROGRAMS "Run the tests of a layer in one process" OFF)

# hearth_test(<layer> SOURCES ... LINKS ... [COST <number>]): one test binary per layer, which links
# that layer and no higher one. Its sources are compiled together, so one whose local names clash
# with others' keeps them in a namespace of its own. Tests that cost most begin first, so that none
# runs on when all others are over.
function(hearth_test layer)
  cmake_parse_arguments(ARG "" "COST" "SOURCES;LINKS" ${ARGN})
  list(TRANSFORM ARG_SOURCES PREPEND "${CMAKE_SOURCE_DIR}/tests/")
  add_executable(${layer}_tests)
  hearth_add_units(${layer}_tests ${ARG_SOURCES})
  target_include_directories(${layer}_tests PRIVATE "${CMAKE_BINARY_DIR}/test_root")
  target_link_libraries(${layer}_tests PRIVATE
    ${ARG_LINKS} hearth_warnings GTest::gtest_main GTest::gmock hearth_tests_warnings)
  if(ARG_LINKS MATCHES "hearth::sim_run")
    hearth_link_first(${layer}_tests messages storage rocks machines shells sim)
  elseif(ARG_LINKS MATCHES "hearth_raft_group")
    hearth_link_first(${layer}_tests messages storage machines)
  endif()
  if(NOT layer STREQUAL "tidy")  # All regular expressions.
    target_compile_options(${layer}_tests PRIVATE ${HEARTH_TEST_OPTIONS})
    target_precompile_headers(${layer}_tests REUSE_FROM hearth_tests_precompiled)
  endif()
  # Only nodes/ opens sockets. A port or subnet that a test finds free can be taken by a parallel
  # test before it binds, so each gets a network namespace. (TEST_LAUNCHER needs CMake 3.29.)
  if(layer MATCHES "^nodes")
    set_target_properties(${layer}_tests PROPERTIES
      CROSSCOMPILING_EMULATOR "${CMAKE_SOURCE_DIR}/tests/system/own_loopback.sh")
  endif()
  if(HEARTH_WHOLE_PROGRAMS)
    add_test(NAME ${layer}_tests COMMAND ${layer}_tests --gtest_brief=1)
    set_tests_properties(${layer}_tests PROPERTIES LABELS ${layer})
  else()
    # "0" in front: without a COST it is none.
    gtest_discover_tests(${layer}_tests
      PROPERTIES LABELS ${layer} COST "0${ARG_COST}" DISCOVERY_TIMEOUT 60)
  endif()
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
