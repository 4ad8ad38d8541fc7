# storage: what is remembered. Bytes only, no meaning. Only nodes and the simulator link
# storage_rocks.
hearth_layer(storage FOLDER storage
  SOURCES crc32c.cpp key_codec.cpp memory_event_log.cpp record_run.cpp stream_head.cpp
    value_codec.cpp
  HEADERS
    commit_engine.hpp crc32c.hpp event_log.hpp key_codec.hpp memory_event_log.hpp record_run.hpp
    stream_head.hpp value_codec.hpp
  PUBLIC hearth::messages)

hearth_layer(storage_rocks FOLDER storage
  SOURCES
    rocks_acked_mark.cpp rocks_batch.cpp rocks_event_log.cpp rocks_frozen_rows.cpp
    rocks_staged.cpp rocks_start.cpp rocks_status.cpp rocks_store.cpp
    rocks_checkpoint.cpp rocks_threads.cpp rocks_continuity.cpp rocks_log_builder.cpp
    rocks_statics.cpp
  HEADERS rocks_event_log.hpp rocks_log_builder.hpp rocks_statics.hpp
  INTERNAL
    rocks_acked_mark.hpp rocks_batch.hpp rocks_checkpoint.hpp rocks_frozen_rows.hpp
    rocks_staged.hpp rocks_start.hpp rocks_continuity.hpp
    rocks_status.hpp rocks_store.hpp rocks_threads.hpp
  PUBLIC hearth::storage
  PRIVATE RocksDB::rocksdb-shared)

# input: bounded reading of the files that people give to commands, for nodes and the simulator.
hearth_layer(input FOLDER storage/input
  SOURCES bounded_file.cpp toml_text.cpp
  HEADERS bounded_file.hpp toml_text.hpp
  PUBLIC hearth::input_bounds PkgConfig::TOMLPLUSPLUS
  PRIVATE fmt::fmt)

# Apart, because its users need nothing of toml++.
hearth_layer(input_bounds FOLDER storage/input
  SOURCES bounded_json.cpp nesting.cpp
  HEADERS bounded_json.hpp nesting.hpp
  PUBLIC hearth::messages
  PRIVATE fmt::fmt nlohmann_json::nlohmann_json)
