# https: a home's certificate, by ACME or from its owner's files, and the server that uses it.
hearth_layer(node_https FOLDER nodes/https
  SOURCES renewal_schedule.cpp
  HEADERS https_options.hpp renewal_schedule.hpp
  PUBLIC hearth::node_http)
