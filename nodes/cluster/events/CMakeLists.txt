# events: a server's event dump, from what it sees to the object store.
hearth_layer(node_events FOLDER nodes/cluster/events
  SOURCES event_dump.cpp event_uploader.cpp retention.cpp stream_events.cpp
  HEADERS event_dump.hpp event_uploader.hpp retention.hpp stream_events.hpp
  PUBLIC hearth::event_machines hearth::node_process hearth::node_store
  PRIVATE fmt::fmt)
