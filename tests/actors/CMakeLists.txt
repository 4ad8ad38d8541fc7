hearth_test(actors
  SOURCES
    actors/client/client_chain_test.cpp actors/client/client_machine_test.cpp
    actors/client/client_polls_test.cpp actors/client/client_shares_test.cpp
    actors/client/hedged_reads_test.cpp actors/client/manager_changes_test.cpp
    actors/client/manager_directories_test.cpp actors/client/manager_machine_test.cpp
    actors/directory/account_chain_test.cpp actors/directory/account_group_test.cpp
    actors/directory/account_page_test.cpp actors/directory/account_sessions_test.cpp
    actors/directory/chain_follower_test.cpp actors/directory/claims_test.cpp
    actors/directory/directory_accounts_test.cpp actors/directory/directory_closing_test.cpp
    actors/directory/directory_line_test.cpp actors/directory/directory_machine_test.cpp
    actors/directory/directory_shares_test.cpp actors/directory/directory_sign_up_test.cpp
    actors/directory/directory_usage_test.cpp actors/directory/pairing_book_test.cpp
    actors/directory/recent_accounts_test.cpp
    actors/home/full_restart_test.cpp actors/home/home_closing_test.cpp
    actors/home/home_dormancy_test.cpp actors/home/home_guests_test.cpp
    actors/home/home_machine_test.cpp actors/home/home_nodes_test.cpp
    actors/home/home_parts_test.cpp actors/home/neighbourhood_test.cpp
    actors/home/revocation_ledger_test.cpp
    actors/home/stream_sender_machine_test.cpp actors/home/super_peer_choice_test.cpp
    actors/library/catalogue/catalogue_machine_test.cpp
    actors/library/catalogue/library_machine_test.cpp
    actors/library/views/library_sharing_test.cpp
    actors/link/authorization_matrix_test.cpp actors/link/data_preface_test.cpp
    actors/link/link_authorization_test.cpp actors/link/link_channel_test.cpp
    actors/link/link_credit_test.cpp actors/link/link_dial_test.cpp actors/link/link_gossip_test.cpp
    actors/link/link_hostile_test.cpp actors/link/link_idle_test.cpp
    actors/link/link_overload_test.cpp
    actors/link/link_machine_test.cpp actors/link/link_parts_test.cpp actors/link/link_rest_test.cpp
    actors/link/link_shell_test.cpp actors/link/link_tunnel_test.cpp actors/link/link_twins_test.cpp
    actors/relay/relay_drain_test.cpp actors/relay/relay_engine_machine_test.cpp
    actors/relay/relay_load_test.cpp actors/relay/relay_machine_test.cpp
    actors/relay/relay_presence_test.cpp actors/relay/relay_streams_test.cpp
    actors/relay/relay_usage_test.cpp
    support/memory_network.cpp
  LINKS hearth::actors)

hearth_test(runtime IN actors
  SOURCES
    actors/runtime/log_writer_machine_test.cpp actors/runtime/log_writer_test.cpp
    actors/runtime/machine_actor_test.cpp actors/runtime/peer_clocks_test.cpp
    actors/runtime/runtime_test.cpp
  LINKS hearth::actors)

hearth_test(library
  SOURCES
    actors/library/catalogue/catalogue_log_test.cpp actors/library/catalogue/index_file_test.cpp
    actors/library/catalogue/library_properties_test.cpp
    actors/library/catalogue/library_steps_test.cpp
    actors/library/films/film_cards_test.cpp actors/library/films/film_library_test.cpp
    actors/library/films/film_names_test.cpp
    actors/library/music/music_library_test.cpp
    actors/library/personal/heirs_test.cpp actors/library/personal/personal_following_test.cpp
    actors/library/personal/lookalikes_test.cpp
    actors/library/personal/personal_log_test.cpp actors/library/personal/personal_taste_test.cpp
    actors/library/personal/personal_views_test.cpp
    actors/library/views/catalogue_index_test.cpp actors/library/views/library_views_test.cpp
    actors/library/views/search_rank_test.cpp actors/library/views/smart_amending_test.cpp
  LINKS hearth::machines)

hearth_test(avatars IN actors SOURCES actors/directory/avatar_test.cpp LINKS hearth::machines)

hearth_test(support IN actors
  SOURCES actors/directory/support_test.cpp LINKS hearth::machines fmt::fmt)

hearth_test(edge IN actors
  SOURCES
    actors/directory/service_agreement_test.cpp
    actors/edge/edge_engine_machine_test.cpp actors/edge/edge_hello_test.cpp
    actors/edge/edge_fitness_test.cpp
    actors/edge/edge_machine_test.cpp actors/edge/proxy_header_test.cpp
    actors/relay/relay_browsers_test.cpp
    support/golden_file.cpp
  LINKS hearth::edge_machines)

hearth_test(fleet IN actors
  SOURCES actors/directory/fleet_machine_test.cpp actors/directory/roster_machine_test.cpp
  LINKS hearth::fleet_machines)

hearth_test(objects IN actors
  SOURCES
    actors/client/client_objects_test.cpp actors/client/object_window_test.cpp
    actors/home/object_requests_test.cpp
  LINKS hearth::machines)

hearth_test(resume IN actors
  SOURCES actors/client/resume_policy_test.cpp actors/client/stream_receiver_machine_test.cpp
  LINKS hearth::machines)

hearth_test(paths IN actors
  SOURCES actors/home/direct_door_test.cpp actors/client/path_choice_test.cpp
    actors/client/lan_search_test.cpp actors/home/lan_sessions_test.cpp
    actors/home/unconfirmed_accounts_test.cpp
  LINKS hearth::machines)

hearth_test(parking IN actors
  SOURCES actors/link/data_pool_test.cpp actors/relay/parking_test.cpp
  LINKS hearth::machines)

hearth_test(stream_frames IN actors
  SOURCES
    actors/client/credit_window_test.cpp actors/client/stream_pair_test.cpp
    messages/seal_media_frames_test.cpp
    support/golden_file.cpp
  LINKS hearth::machines)

hearth_test(health IN actors SOURCES actors/health/health_test.cpp LINKS hearth::health fmt::fmt)
hearth_test(root_gossip IN actors SOURCES actors/link/root_gossip_test.cpp LINKS hearth::machines)

hearth_test(fair_shares IN actors SOURCES actors/relay/fair_shares_test.cpp LINKS hearth::machines)
