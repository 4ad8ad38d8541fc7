# http: requests in, responses out, on one thread; nothing of Hearth's meaning.
# Asio and Beast are compiled once, in asio_source.cpp: including them is costly enough.
find_package(Threads REQUIRED)
hearth_find_modules(HTTPS_LIBRARIES openssl>=3 libnghttp2>=1.49)
hearth_layer(node_http FOLDER nodes/common
  SOURCES
    http/asio_source.cpp http/byte_range.cpp http/conditions.cpp http/event_loop.cpp
    http/head_lint.cpp http/host_check.cpp http/message.cpp http/problem.cpp
    http/request_reader.cpp http/response_text.cpp http/router.cpp http/server.cpp
    http/session.cpp http/session_exchange.cpp http/uri.cpp
    http/public_url.cpp http/connection_budget.cpp
    http/listener.cpp http/transport.cpp http/tls_transport.cpp http/tls_certificate.cpp
    http/public_site.cpp http/http2_stream.cpp http/http2_exchange.cpp
    http/http2_session.cpp http/public_server.cpp http/delivery_window.cpp
    http/http2_callbacks.cpp http/serve.cpp http/task.cpp
  HEADERS
    http/byte_range.hpp http/conditions.hpp http/event_loop.hpp http/exchange.hpp
    http/host_check.hpp http/message.hpp http/problem.hpp http/request_reader.hpp
    http/response_text.hpp http/router.hpp http/server.hpp http/text.hpp http/uri.hpp
    http/public_url.hpp http/connection_budget.hpp
    http/public_server.hpp http/public_site.hpp http/tls_certificate.hpp
    http/delivery_window.hpp http/all_at_once.hpp http/serve.hpp http/task.hpp
  INTERNAL http/head_lint.hpp http/session.hpp http/session_exchange.hpp http/connection.hpp
    http/http2_exchange.hpp http/http2_session.hpp http/http2_stream.hpp http/listener.hpp
    http/tls_transport.hpp http/transport.hpp
  PUBLIC hearth::messages Threads::Threads
  PRIVATE hearth::machines fmt::fmt hearth::input_bounds
    nlohmann_json::nlohmann_json PkgConfig::HTTPS_LIBRARIES)
target_compile_definitions(hearth_node_http PUBLIC
  BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)
