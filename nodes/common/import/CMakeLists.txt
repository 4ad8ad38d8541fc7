# import: turns what other programs keep into Hearth's file of personal data.
hearth_find_modules(LIBXML2 libxml-2.0)
hearth_layer(node_import FOLDER nodes/common/import
  SOURCES database_export.cpp itunes_library.cpp playlist_parts.cpp subsonic_export.cpp
  HEADERS database_export.hpp itunes_library.hpp playlist_parts.hpp subsonic_export.hpp
  PUBLIC hearth::node_support nlohmann_json::nlohmann_json
  PRIVATE fmt::fmt hearth::input hearth::node_sandbox PkgConfig::LIBXML2)

# What parses the database of another server. Only hearth-prober links it.
hearth_find_modules(SQLITE sqlite3)
hearth_layer(node_database_reader FOLDER nodes/common/import
  SOURCES database_reader.cpp
  HEADERS database_reader.hpp
  INTERNAL embedded_files.hpp
  PRIVATE fmt::fmt hearth::node_import hearth::node_sandbox PkgConfig::SQLITE)
set(embedded history.sql jellyfin.sql jellyfin_library.sql jellyfin_links.sql plex.sql)
list(TRANSFORM embedded PREPEND nodes/common/import/)
hearth_embed(node_database_reader moving ${embedded})
