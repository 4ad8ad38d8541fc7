hearth_test(nodes_events IN nodes_cluster
  SOURCES
    actors/runtime/event_spool_test.cpp nodes/cluster/events/event_objects_test.cpp
    nodes/cluster/query/result_text_test.cpp nodes/cluster/events/stream_events_test.cpp
    support/golden_file.cpp
  LINKS hearth::node_query)
