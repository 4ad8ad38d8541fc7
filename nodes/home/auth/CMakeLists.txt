# auth: who a request comes from, for every HTTP API of a home or gateway.
hearth_layer(node_auth FOLDER nodes/home/auth
  SOURCES access.cpp capability.cpp credential_check.cpp guess_pacer.cpp
  HEADERS access.hpp capability.hpp credential_check.hpp guess_pacer.hpp
  PUBLIC hearth::node_http hearth::node_media
  PRIVATE fmt::fmt)
