hearth_test(nodes_events
  SOURCES
    actors/event_spool_test.cpp nodes/events/event_objects_test.cpp
    nodes/events/result_text_test.cpp nodes/events/stream_events_test.cpp support/golden_file.cpp
  LINKS hearth::cli_events)
