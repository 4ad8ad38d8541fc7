# events: a server's event dump, from what it sees to the object store.
hearth_find_package(ZLIB)
hearth_layer(node_events FOLDER nodes/cluster/events
  SOURCES event_dump.cpp event_uploader.cpp gzip.cpp stream_events.cpp
  HEADERS event_dump.hpp event_uploader.hpp gzip.hpp stream_events.hpp
  PUBLIC hearth::event_machines hearth::node_process hearth::node_store
  PRIVATE fmt::fmt ZLIB::ZLIB)
