# A simulated group of replicas. Optimised, unlike tests: the swarm runs it for a million seeds.
add_library(hearth_raft_group STATIC describe.cpp raft_checker.cpp raft_swarm.cpp replica.cpp)
set_target_properties(hearth_raft_group PROPERTIES UNITY_BUILD ${HEARTH_UNITY})
target_include_directories(hearth_raft_group PUBLIC "${CMAKE_BINARY_DIR}/test_root")
target_link_libraries(hearth_raft_group PUBLIC hearth::machines hearth::sim_base PRIVATE fmt::fmt)

add_executable(hearth-raft-swarm raft_swarm_main.cpp)
target_link_libraries(hearth-raft-swarm PRIVATE hearth_raft_group fmt::fmt)
set_target_properties(hearth-raft-swarm PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")

hearth_test(replication
  SOURCES
    actors/replication/failover_test.cpp actors/replication/founding_members_test.cpp
    actors/replication/group_health_test.cpp
    actors/replication/group_parts_test.cpp
    actors/replication/operator_desk_test.cpp
    actors/replication/group_replica_test.cpp actors/replication/group_snapshot_test.cpp
    actors/replication/group_store_test.cpp
    actors/replication/group_cluster_test.cpp
    actors/replication/raft_invariants_test.cpp
    actors/replication/raft_paper_test.cpp actors/replication/raft_regressions_test.cpp
    actors/replication/raft_swarm_test.cpp actors/replication/replicated_reader_test.cpp
    actors/replication/stage.cpp actors/replication/stored_replica.cpp
    actors/replication/transcript.cpp
    actors/replication/transcript_test.cpp support/golden_file.cpp
    actors/replication/group_export_test.cpp actors/replication/member_plan_test.cpp
    actors/replication/parts_test.cpp
    actors/replication/quorum_recovery_test.cpp
  LINKS hearth_raft_group hearth::storage_rocks fmt::fmt)

hearth_test(failover IN replication
  SOURCES
    actors/failover/link_health_test.cpp actors/failover/raft_health_test.cpp
    actors/failover/stand_in_test.cpp actors/failover/redial_pace_test.cpp
    actors/failover/presence_fill_test.cpp
    actors/failover/tunnel_failover_test.cpp actors/failover/link_spares_test.cpp
    actors/failover/ejection_test.cpp actors/failover/home_directory_test.cpp
    actors/failover/command_failover_test.cpp
  LINKS hearth_raft_group)
