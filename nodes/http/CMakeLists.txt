# http: requests in, responses out, on one thread; nothing of Hearth's meaning.
# Asio and Beast are compiled once, in asio_source.cpp: including them is costly enough.
find_package(Threads REQUIRED)
hearth_layer(node_http FOLDER nodes
  SOURCES
    http/asio_source.cpp http/byte_range.cpp http/conditions.cpp http/event_loop.cpp
    http/head_lint.cpp http/host_check.cpp http/message.cpp http/problem.cpp
    http/request_reader.cpp http/response_text.cpp http/router.cpp http/server.cpp
    http/session.cpp http/session_exchange.cpp http/uri.cpp
    http/address_range.cpp http/public_url.cpp
  HEADERS
    http/byte_range.hpp http/conditions.hpp http/event_loop.hpp http/exchange.hpp
    http/host_check.hpp http/message.hpp http/problem.hpp http/request_reader.hpp
    http/response_text.hpp http/router.hpp http/server.hpp http/text.hpp http/uri.hpp
    http/address_range.hpp http/public_url.hpp
  INTERNAL http/head_lint.hpp http/session.hpp http/session_exchange.hpp
  PUBLIC hearth::messages Threads::Threads
  PRIVATE fmt::fmt nlohmann_json::nlohmann_json)
target_compile_definitions(hearth_node_http PUBLIC
  BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION BOOST_ASIO_NO_DEPRECATED)
