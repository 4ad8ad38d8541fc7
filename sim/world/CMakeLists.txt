# A whole Hearth on virtual time. Links no CAF io: nothing in the simulator may load it.
hearth_layer(sim_world FOLDER sim
  SOURCES
    world/engine.cpp world/entropy.cpp world/light_arithmetic.cpp
    world/light_seal.cpp world/media.cpp
    world/member_operator.cpp world/message_filters.cpp
    world/message_work.cpp world/network.cpp
    world/node.cpp world/player.cpp world/route.cpp world/served_stream.cpp world/sim_client.cpp
    world/sim_home.cpp world/sim_link.cpp world/sim_relay_engine.cpp world/sim_socket.cpp
    world/trace.cpp world/world.cpp
    world/sim_passwords.cpp world/sim_site.cpp world/sim_splicer.cpp world/folder_tree.cpp
    world/list_keeper.cpp world/paced_clock.cpp world/world_operator.cpp
    world/sim_store.cpp world/sim_door.cpp world/sim_fetch_port.cpp world/sim_pool.cpp
    world/timer_queue.cpp
  HEADERS
    world/clock.hpp world/engine.hpp world/entropy.hpp world/light_arithmetic.hpp
    world/light_seal.hpp world/media.hpp world/member_operator.hpp world/message_filters.hpp
    world/network.hpp world/node.hpp world/observer.hpp world/player.hpp world/post.hpp
    world/route.hpp world/served_stream.hpp world/sim_client.hpp world/sim_home.hpp
    world/sim_link.hpp world/sim_relay_engine.hpp world/sim_socket.hpp world/trace.hpp
    world/world.hpp world/sim_edge.hpp world/sim_site.hpp world/sim_splicer.hpp
    world/folder_tree.hpp world/list_keeper.hpp
    world/sim_store.hpp world/timer_queue.hpp world/accept_queue.hpp world/processor.hpp
    world/message_work.hpp
    world/alarm.hpp world/sim_door.hpp world/sim_fetch_port.hpp world/sim_pool.hpp
  INTERNAL world/sim_passwords.hpp world/paced_clock.hpp
  PUBLIC hearth::actors hearth::edge_machines hearth::sim_disk hearth::drill
    hearth::event_machines hearth::health
  PRIVATE fmt::fmt PkgConfig::SODIUM ${CMAKE_DL_LIBS})
# Every byte of every stream passes loops in these files that only -O3 unrolls.
set_source_files_properties(light_arithmetic.cpp media.cpp PROPERTIES
  COMPILE_OPTIONS $<$<CONFIG:Release>:-O3> SKIP_UNITY_BUILD_INCLUSION ON)
