# The super-peer's data plane: sockets and pipes around the pure engine machine.
hearth_layer(node_relay FOLDER nodes/cluster/relay
  SOURCES pipe_pool.cpp splice_engine.cpp splice_loop.cpp splice_pump.cpp
    splice_thread.cpp read_scheduler.cpp
  HEADERS flow_window.hpp pipe_pool.hpp read_batcher.hpp
    splice_engine.hpp splice_thread.hpp
  INTERNAL read_scheduler.hpp splice_loop.hpp splice_pump.hpp
  PUBLIC hearth::machines hearth::node_support
  PRIVATE hearth::node_socket)
