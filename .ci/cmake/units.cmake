# Which layers are compiled together (HearthUnity.cmake). Layers that include the same libraries
# gain most. Every layer needs a row.
#
# A row must not make a program load what it has no use for: hearth-drill no CAF io,
# hearth-sandbox and hearth-prober no CAF or RocksDB, and libhearth-home no libcurl.

# These only call the codecs, and must not see the templates that define them.
hearth_unit(questions "messages/home/(access_wire|item|library_question|sealed_request)"
  "messages/home/personal_(changed|commands|wire)")
# An edit rebuilds whole units, so these bring together the sources that use the same headers.
hearth_unit(client actors/access/ actors/chain/ actors/client/ actors/visit/)
hearth_unit(directory actors/directory/ actors/edge/ actors/events/ actors/fleet/)
hearth_unit(link actors/link/ actors/raft/ actors/runtime/)
hearth_unit(catalogue actors/library/catalogue/ actors/library/entries/ actors/library/names/)
# Among the machines and the protocols, only these four units see the commands of personal data.
hearth_unit(home actors/home/ actors/library/library_ actors/library/links/linked_item)
hearth_unit(changes actors/library/changes/ "actors/library/marks/(personal|event)_"
  actors/library/lists/film_marks)
hearth_unit(jellyfin nodes/home/jellyfin/ nodes/home/api/personal_ nodes/home/api/transfer_)
hearth_unit(subsonic nodes/home/subsonic/ "nodes/home/gateway/(session_source|stream_fetcher)"
  "nodes/home/dlna/(content_directory|tag_update)")
hearth_unit(indexes actors/library/indexes/ actors/library/marks/ actors/library/works/)
hearth_unit(lists actors/library/smart/ actors/library/lists/ actors/library/links/)
hearth_unit(gateway nodes/home/gateway/ nodes/home/https/ nodes/home/api/page/)
hearth_unit(api nodes/home/api/ nodes/home/auth/)
hearth_unit(dlna nodes/home/dlna/ nodes/home/lan/)

hearth_unity(messages HOT LAYERS messages)
hearth_unity(bounds HOT LAYERS input_bounds)
hearth_unity(storage HOT LAYERS storage input)
hearth_unity(rocks HOT LAYERS storage_rocks node_storage)
hearth_unity(library WARM LAYERS machines UNITS catalogue changes home indexes lists)
hearth_unity(machines HOT LAYERS machines edge_machines event_machines fleet_machines visit_policy)
hearth_unity(shells HOT CAF LAYERS actors)
hearth_unity(health COLD LAYERS health)

hearth_unity(sandbox LAYERS node_sandbox)
hearth_unity(support LAYERS node_support)
hearth_unity(clients LAYERS node_client node_store)
hearth_unity(http LAYERS node_http node_admin)
hearth_unity(sockets LAYERS node_socket node_relay node_reach node_home)
hearth_unity(process CAF LAYERS node_link node_health node_process node_dialler node_edge node_events)

hearth_unity(scan LAYERS node_scan)
hearth_unity(prober LAYERS node_prober)
hearth_unity(media LAYERS node_media node_transcode)
hearth_unity(protocols LAYERS
  node_api node_auth account_text node_subsonic node_gateway node_https node_page node_jellyfin
  node_dlna node_lan)
hearth_unity(import LAYERS node_import)
hearth_unity(loads CAF LAYERS node_network node_stress node_stress_report account_prober)

hearth_unity(players COLD LAYERS node_renderer node_visit node_screen)
hearth_unity(home COLD CAF LAYERS home_roles node_account node_settings node_backup node_setup)
hearth_unity(outside COLD LAYERS node_outside)
hearth_unity(acme COLD LAYERS node_acme)
hearth_unity(databases COLD LAYERS node_database_reader)
hearth_unity(embed COLD CAF LAYERS node_embed)
hearth_unity(commands COLD CAF LAYERS
  node_cluster cluster_roles node_fleet node_publish node_query node_site
  node_launch cli cli_library)

hearth_unity(random HOT LAYERS sim_base)
hearth_unity(sim HOT CAF LAYERS sim_world sim_promises)
hearth_unity(runs WARM CAF LAYERS sim_run sim_disk sim_check)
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
set(home sandbox support http sockets process scan media protocols)
hearth_link_first(hearth ${core} library ${home} clients import loads)
hearth_link_first(hearth-home ${core} library ${home})
hearth_link_first(hearth-drill ${core} sim runs library)

foreach(program IN ITEMS hearth hearth-drill)  # Their main.cpp is cold too.
  target_compile_options(${program} PRIVATE
    "$<$<CONFIG:Release>:$<IF:$<BOOL:${HEARTH_QUICK}>,-O0,-Og>>")
endforeach()

# This lets g++ inline one source's functions into another's. The product's layers must go without,
# because hearth-mutants replaces their functions when it links.
foreach(units IN ITEMS sim runs)
  target_compile_options(hearth_units_${units} PRIVATE
    $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
endforeach()
