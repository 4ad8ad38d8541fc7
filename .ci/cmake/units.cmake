# Which layers are compiled together (HearthUnity.cmake). Layers that include the same libraries
# gain most. Every layer needs a row.
#
# A row must not make a program load what it has no use for: hearth-drill no CAF io,
# hearth-sandbox and hearth-prober no CAF or RocksDB, and libhearth-home no libcurl.
hearth_unity(messages LAYERS messages)
hearth_unity(bounds LAYERS input_bounds)
hearth_unity(storage LAYERS storage input)
hearth_unity(rocks LAYERS storage_rocks node_storage)
hearth_unity(machines LAYERS machines edge_machines event_machines fleet_machines visit_policy)
hearth_unity(shells CAF LAYERS actors)
hearth_unity(health COLD LAYERS health)

hearth_unity(sandbox LAYERS node_sandbox)
hearth_unity(support LAYERS node_support)
hearth_unity(clients LAYERS node_client node_store)
hearth_unity(http LAYERS node_http node_admin)
hearth_unity(sockets LAYERS node_socket node_relay node_reach node_home)
hearth_unity(process CAF LAYERS node_link node_process node_dialler node_edge node_events)

hearth_unity(scan LAYERS node_scan)
hearth_unity(prober LAYERS node_prober)
hearth_unity(media LAYERS node_media node_transcode)
hearth_unity(api LAYERS node_api node_auth account_text)
hearth_unity(fronts LAYERS node_subsonic node_gateway node_https node_page)
hearth_unity(jellyfin LAYERS node_jellyfin)
hearth_unity(dlna LAYERS node_dlna node_lan)

hearth_unity(players COLD LAYERS node_renderer node_visit node_screen)
hearth_unity(home COLD CAF LAYERS home_roles node_account node_settings node_backup node_setup)
hearth_unity(outside COLD LAYERS node_outside)
hearth_unity(acme COLD LAYERS node_acme)
hearth_unity(import COLD LAYERS node_import)
hearth_unity(databases COLD LAYERS node_database_reader)
hearth_unity(embed COLD CAF LAYERS node_embed)
hearth_unity(commands COLD CAF LAYERS
  node_cluster cluster_roles node_fleet node_publish node_query node_site
  node_launch node_network node_stress node_stress_report account_prober cli cli_library)

hearth_unity(random LAYERS sim_base)
hearth_unity(sim CAF LAYERS sim_world sim_promises sim_run sim_disk sim_check)
hearth_unity(drill COLD LAYERS drill sim_swarm)
hearth_unity(drill_commands COLD CAF LAYERS sim_program cli_drill node_drill)

get_property(layers GLOBAL PROPERTY HEARTH_LAYERS)
foreach(layer IN LISTS layers)
  get_target_property(libraries hearth_${layer} LINK_LIBRARIES)
  if(NOT libraries MATCHES "hearth_units_")
    message(FATAL_ERROR "The layer ${layer} is in no unit: add it to ${CMAKE_CURRENT_LIST_FILE}")
  endif()
endforeach()

set(core messages storage rocks machines shells)
set(home sandbox support http sockets process scan media api fronts jellyfin dlna)
hearth_link_first(hearth ${core} ${home} clients)
hearth_link_first(hearth-home ${core} ${home})
hearth_link_first(hearth-drill ${core} sim)

# This lets g++ inline one source's functions into another's. The product's layers must go without,
# because hearth-mutants replaces their functions when it links.
target_compile_options(hearth_units_sim PRIVATE
  $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
