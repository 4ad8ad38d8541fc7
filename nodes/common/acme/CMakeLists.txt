# acme: asks a CA for a certificate with lego, for a home or for the service's site.
hearth_layer(node_acme FOLDER nodes/common/acme
  SOURCES lego_failure.cpp lego_run.cpp challenge_forwarder.cpp
  HEADERS acme_options.hpp challenge_forwarder.hpp lego_failure.hpp lego_run.hpp
  PUBLIC hearth::node_http hearth::node_sandbox hearth::node_support)
