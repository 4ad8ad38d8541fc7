# settings: the configuration keys that every role has.
hearth_layer(node_settings FOLDER nodes/common/settings
  SOURCES node_settings.cpp
  HEADERS node_settings.hpp
  PUBLIC hearth::node_process
  PRIVATE hearth::node_account hearth::node_http fmt::fmt)
