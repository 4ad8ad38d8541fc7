# actors: who decides. Pure machines are one layer, their CAF shells another.
hearth_find_modules(ICU_I18N icu-i18n icu-uc)
hearth_layer(machines FOLDER actors
  SOURCES
    access/access_machine.cpp access/credentials.cpp access/grant_log.cpp access/grant_rules.cpp
    access/viewers.cpp
    access/hidden_place.cpp access/persons.cpp access/proofs.cpp
    access/login_requests.cpp access/rights.cpp access/screen_policy.cpp
    chain/account_chain.cpp chain/chain_follower.cpp
    client/account_decision.cpp client/client_homes.cpp client/client_machine.cpp
    client/credit_window.cpp client/hedged_reads.cpp client/home_questions.cpp
    client/home_session.cpp client/lan_search.cpp client/manager_changes.cpp
    client/manager_directories.cpp client/manager_machine.cpp client/manager_trials.cpp
    client/object_window.cpp client/path_choice.cpp client/relay_choice.cpp client/relay_health.cpp
    client/resume_policy.cpp client/stream_receiver_machine.cpp
    client/direct_paths.cpp client/stream_fetcher.cpp
    directory/account_cache.cpp directory/account_group.cpp directory/account_rows.cpp
    directory/account_sessions.cpp directory/avatar_machine.cpp directory/chain_rows.cpp
    directory/claim_book.cpp directory/directory_failover.cpp directory/directory_logins.cpp
    directory/directory_machine.cpp directory/directory_recent.cpp directory/directory_shares.cpp
    directory/directory_usage.cpp directory/edge_requests.cpp directory/erasure_book.cpp
    directory/errand.cpp directory/errand_pages.cpp directory/group_accounts.cpp
    directory/group_claims.cpp directory/group_pages.cpp directory/group_pairing.cpp
    directory/group_shares.cpp directory/group_usage.cpp directory/pairing_book.cpp
    directory/attachment_index.cpp directory/history_book.cpp directory/support_queries.cpp
    directory/presence_table.cpp directory/recent_accounts.cpp directory/recent_view.cpp
    directory/service_agreement.cpp directory/service_view.cpp directory/share_book.cpp
    directory/usage_book.cpp directory/wake_rounds.cpp
    home/attachments.cpp home/client_sessions.cpp home/direct_access.cpp home/directory_schedule.cpp
    home/door_machine.cpp home/guest_accounts.cpp home/home_accounts.cpp home/home_machine.cpp
    home/home_parking.cpp home/home_requests.cpp home/id_salt.cpp home/lan_admission.cpp
    home/neighbourhood.cpp home/object_requests.cpp home/reachability.cpp home/served_caller.cpp
    home/place_guard.cpp home/share_places.cpp
    home/stream_sender_machine.cpp home/super_peer_choice.cpp home/trust_machine.cpp
    home/unconfirmed_accounts.cpp home/waiting_questions.cpp home/playlist_links.cpp
    home/revocation_ledger.cpp
    library/library_answers.cpp library/library_machine.cpp library/library_notices.cpp
    library/catalogue/better_copies.cpp library/catalogue/catalogue_log.cpp
    library/catalogue/catalogue_machine.cpp library/catalogue/folder_copies.cpp
    library/catalogue/folder_ids.cpp library/catalogue/library_scan.cpp
    library/catalogue/missing_places.cpp library/catalogue/move_tracker.cpp
    library/catalogue/moved_files.cpp library/catalogue/next_version.cpp
    library/catalogue/wanted_proofs.cpp library/catalogue/merged_items.cpp
    library/changes/change_records.cpp library/changes/earlier_imports.cpp
    library/changes/earlier_relinks.cpp
    library/changes/import_index.cpp library/changes/inheritance.cpp
    library/changes/history_records.cpp library/changes/sent_changes.cpp
    library/changes/late_changes.cpp library/changes/personal_import.cpp
    library/changes/personal_library.cpp library/changes/playlist_copies.cpp
    library/changes/recording_tracker.cpp library/changes/relinker.cpp library/changes/witnesses.cpp
    library/entries/artwork.cpp library/entries/catalogue_store.cpp library/entries/cue_tracks.cpp
    library/entries/film_files.cpp library/entries/item_id.cpp library/entries/item_trace.cpp
    library/entries/kept_pictures.cpp library/entries/library_scope.cpp library/entries/list_key.cpp
    library/entries/motion_photos.cpp library/entries/music_tags.cpp library/entries/photo_shots.cpp
    library/entries/scan_scope.cpp library/entries/slot_index.cpp library/entries/tag_values.cpp
    library/entries/text_pool.cpp
    library/indexes/album_links.cpp
    library/indexes/album_lists.cpp library/indexes/film_groups.cpp library/indexes/folder_facts.cpp
    library/indexes/index_image.cpp library/indexes/library_groups.cpp
    library/indexes/library_view.cpp library/indexes/namesakes.cpp
    library/indexes/playlist_files.cpp library/indexes/scope_index.cpp
    library/indexes/search_index.cpp library/indexes/search_rank.cpp library/indexes/sorted_list.cpp
    library/indexes/time_zones.cpp library/indexes/untagged_tracks.cpp
    library/lists/catalogue_index.cpp library/lists/container_files.cpp
    library/lists/film_context.cpp library/lists/film_filter.cpp library/lists/film_lists.cpp
    library/links/linked_playlists.cpp library/lists/selected_lists.cpp
    library/lists/formed_lists.cpp library/lists/music_filter.cpp
    library/lists/film_marks.cpp library/lists/followed_files.cpp library/lists/heirs.cpp
    library/links/given_files.cpp
    library/lists/index_file.cpp library/lists/item_context.cpp library/lists/library_items.cpp
    library/lists/library_lists.cpp library/links/link_contents.cpp library/links/link_proofs.cpp
    library/links/linked_item.cpp library/links/link_offers.cpp
    library/lists/history_lists.cpp
    library/lists/list_search.cpp library/lists/marked_lists.cpp library/lists/music_context.cpp
    library/lists/music_lists.cpp library/lists/playlist_lists.cpp library/lists/playlist_names.cpp
    library/lists/series_progress.cpp library/lists/smart_lists.cpp library/smart/smart_pass.cpp
    library/smart/smart_song.cpp library/lists/song_choices.cpp library/lists/whole_film.cpp
    library/marks/change_stamps.cpp library/marks/entry_origins.cpp library/marks/known_items.cpp
    library/marks/event_subjects.cpp
    library/marks/personal_budget.cpp library/marks/personal_data.cpp library/marks/personal_log.cpp
    library/marks/personal_history.cpp library/marks/personal_checks.cpp
    library/marks/smart_fields.cpp library/marks/smart_rules.cpp library/marks/succession_table.cpp
    library/names/audiobook_names.cpp library/names/capture_dates.cpp
    library/names/photo_numbering.cpp
    library/names/edit_suffixes.cpp library/names/legacy_text.cpp
    library/names/catalogue_order.cpp library/names/episode_paths.cpp library/names/film_names.cpp
    library/names/name_pattern.cpp library/names/release_words.cpp library/names/stable_hash.cpp
    library/names/text_folding.cpp library/names/track_labels.cpp library/names/video_path.cpp
    library/names/video_roles.cpp
    library/works/album_credits.cpp library/works/album_editions.cpp library/works/film_cards.cpp
    library/works/film_work.cpp library/works/photo_copies.cpp library/works/recording.cpp
    library/works/recording_index.cpp library/works/split_images.cpp
    library/works/hard_links.cpp library/links/merged_groups.cpp
    library/catalogue/misread_files.cpp
    library/catalogue/outdated_names.cpp library/catalogue/relocation.cpp
    link/authorization.cpp link/channel_machine.cpp link/data_pool_machine.cpp link/data_preface.cpp
    link/detour_policy.cpp link/dial_plan.cpp link/failure_detector.cpp link/frame_sender.cpp
    link/inbound_table.cpp link/keep_alive.cpp link/link_frames.cpp link/link_machine.cpp
    link/link_sessions.cpp link/node_list_gossip.cpp link/outbox.cpp link/parking_policy.cpp
    link/parking_wish.cpp link/peer_probe.cpp link/prelude.cpp link/reassembly.cpp
    link/request_table.cpp link/session_table.cpp link/spare_table.cpp link/time_sync.cpp
    link/tunnel_table.cpp link/twin_arbiter.cpp link/handshake_queue.cpp
    raft/ballot.cpp raft/freshness.cpp raft/message_check.cpp raft/progress.cpp
    raft/raft_effects.cpp raft/raft_election.cpp raft/raft_follower.cpp raft/raft_leader.cpp
    raft/raft_log.cpp raft/raft_machine.cpp raft/raft_recall.cpp raft/raft_receive.cpp
    raft/raft_reign.cpp raft/read_index.cpp raft/snapshot_transfer.cpp raft/write_queue.cpp
    relay/admission.cpp relay/browser_pairs.cpp relay/ejection.cpp relay/fair_shares.cpp
    relay/parked_table.cpp relay/presence_reporter.cpp relay/relay_drain.cpp
    relay/relay_engine_machine.cpp relay/relay_load.cpp relay/relay_machine.cpp
    relay/relay_streams.cpp relay/relay_suspension.cpp relay/relay_usage.cpp
    relay/suspension_list.cpp relay/usage_outbox.cpp
    replication/applied_rows.cpp replication/directory_health.cpp replication/export_pieces.cpp
    replication/founding_members.cpp replication/group_events.cpp replication/group_export.cpp
    replication/group_health.cpp replication/group_replica.cpp replication/group_restore.cpp
    replication/group_rows.cpp replication/group_store.cpp replication/group_streams.cpp
    replication/member_plan.cpp replication/operator_desk.cpp replication/pending_rows.cpp
    replication/quorum_recovery.cpp replication/replica_report.cpp replication/replicated_reader.cpp
    replication/row_hash.cpp replication/snapshot_chunk.cpp replication/snapshot_source.cpp
    replication/staged_rows.cpp
    runtime/compared_clock.cpp runtime/edge_sessions.cpp runtime/log_writer_machine.cpp
    runtime/lateness.cpp
    runtime/peer_clocks.cpp runtime/placement.cpp runtime/source_table.cpp runtime/step.cpp
  HEADERS
    access/access_machine.hpp access/credentials.hpp access/grant_log.hpp access/grant_rules.hpp
    access/viewers.hpp
    access/hidden_place.hpp access/persons.hpp access/proofs.hpp
    access/login_requests.hpp access/rights.hpp access/screen_policy.hpp
    chain/account_chain.hpp chain/chain_follower.hpp
    client/account_decision.hpp client/account_wishes.hpp client/client_machine.hpp
    client/client_ports.hpp client/home_views.hpp client/credit_window.hpp client/hedged_reads.hpp
    client/held_ticket.hpp client/home_questions.hpp client/home_session.hpp
    client/homes_schedule.hpp
    client/lan_search.hpp client/manager_machine.hpp client/manager_replies.hpp
    client/object_window.hpp client/path_choice.hpp client/relay_choice.hpp client/relay_health.hpp
    client/resume_policy.hpp client/stream_receiver_machine.hpp
    client/direct_paths.hpp client/fetch_port.hpp client/media_stream.hpp client/stream_fetcher.hpp
    directory/account_cache.hpp directory/account_group.hpp directory/account_pages.hpp
    directory/account_rows.hpp directory/account_sessions.hpp directory/avatar_machine.hpp
    directory/avatar_port.hpp directory/chain_rows.hpp directory/claim_book.hpp
    directory/directory_machine.hpp directory/edge_requests.hpp directory/erasure_book.hpp
    directory/errand.hpp directory/group_order.hpp directory/guess_limit.hpp directory/map_view.hpp
    directory/history_book.hpp directory/support_queries.hpp
    directory/name_claims.hpp directory/pairing_book.hpp directory/password_port.hpp
    directory/attachment_index.hpp
    directory/presence_table.hpp directory/recent_accounts.hpp directory/recent_view.hpp
    directory/rows_by_account.hpp directory/service_agreement.hpp directory/service_view.hpp
    directory/share_book.hpp directory/suspension_book.hpp directory/usage_book.hpp
    directory/wake_rounds.hpp
    home/attachments.hpp home/client_sessions.hpp home/closing_page.hpp home/direct_access.hpp
    home/place_guard.hpp home/share_places.hpp
    home/directory_schedule.hpp home/door_machine.hpp home/dormancy.hpp home/guest_accounts.hpp
    home/home_machine.hpp home/home_parking.hpp home/home_ports.hpp home/id_salt.hpp
    home/lan_admission.hpp home/neighbourhood.hpp home/object_requests.hpp home/reachability.hpp
    home/served_caller.hpp home/stream_sender_machine.hpp home/super_peer_choice.hpp
    home/trust_machine.hpp home/unconfirmed_accounts.hpp home/waiting_questions.hpp
    home/playlist_links.hpp home/stream_places.hpp library/marks/cleared_plays.hpp
    home/revocation_ledger.hpp home/revocation_port.hpp
    library/library_machine.hpp library/library_notices.hpp library/library_ports.hpp
    library/catalogue/better_copies.hpp library/catalogue/catalogue_log.hpp
    library/catalogue/catalogue_machine.hpp library/catalogue/change_tally.hpp
    library/catalogue/folder_copies.hpp library/catalogue/folder_ids.hpp
    library/catalogue/library_scan.hpp library/catalogue/missing_places.hpp
    library/catalogue/move_tracker.hpp library/catalogue/moved_files.hpp
    library/catalogue/next_version.hpp library/catalogue/wanted_proofs.hpp
    library/catalogue/merged_items.hpp
    library/changes/change_records.hpp library/changes/earlier_imports.hpp
    library/changes/earlier_relinks.hpp
    library/changes/import_index.hpp library/changes/inheritance.hpp
    library/changes/history_records.hpp library/changes/sent_changes.hpp
    library/changes/late_changes.hpp library/changes/personal_library.hpp
    library/changes/playlist_copies.hpp library/changes/recording_tracker.hpp
    library/changes/relinker.hpp library/changes/witnesses.hpp
    library/entries/artwork.hpp library/entries/catalogue_store.hpp library/entries/cue_tracks.hpp
    library/entries/film_files.hpp library/entries/item_trace.hpp library/entries/kept_pictures.hpp
    library/entries/library_scope.hpp library/entries/list_key.hpp library/entries/motion_photos.hpp
    library/entries/item_id.hpp library/entries/library_caller.hpp
    library/entries/music_tags.hpp library/entries/photo_shots.hpp library/entries/scan_scope.hpp
    library/entries/stream_source.hpp library/catalogue/scan_ports.hpp
    library/entries/slot_index.hpp library/entries/slot_sets.hpp library/entries/tag_names.hpp
    library/entries/slot.hpp
    library/entries/tag_values.hpp library/entries/text_pool.hpp library/entries/work_budget.hpp
    library/indexes/album_links.hpp library/indexes/entry_texts.hpp
    library/indexes/album_lists.hpp library/indexes/film_groups.hpp library/indexes/folder_facts.hpp
    library/indexes/indexed_view.hpp
    library/indexes/index_image.hpp library/indexes/library_groups.hpp
    library/indexes/library_view.hpp library/indexes/namesakes.hpp
    library/indexes/playlist_files.hpp library/indexes/scope_index.hpp
    library/indexes/search_index.hpp library/indexes/search_rank.hpp library/indexes/sorted_list.hpp
    library/indexes/time_zones.hpp library/indexes/untagged_tracks.hpp
    library/lists/catalogue_index.hpp library/lists/container_files.hpp
    library/lists/film_context.hpp library/lists/film_filter.hpp library/lists/film_lists.hpp
    library/links/linked_playlists.hpp library/lists/selected_lists.hpp library/names/named_ids.hpp
    library/lists/formed_lists.hpp library/lists/music_filter.hpp
    library/lists/film_marks.hpp library/lists/followed_files.hpp library/lists/heirs.hpp
    library/links/given_files.hpp
    library/lists/index_file.hpp library/lists/item_context.hpp library/lists/library_items.hpp
    library/links/link_offers.hpp
    library/lists/library_lists.hpp library/links/link_contents.hpp library/links/link_proofs.hpp
    library/links/linked_item.hpp
    library/lists/history_lists.hpp library/lists/index_port.hpp
    library/lists/list_search.hpp library/lists/marked_lists.hpp library/lists/music_context.hpp
    library/lists/music_lists.hpp library/lists/playlist_lists.hpp library/lists/playlist_names.hpp
    library/lists/series_progress.hpp library/lists/smart_lists.hpp library/smart/smart_pass.hpp
    library/smart/smart_song.hpp library/lists/song_choices.hpp library/lists/whole_film.hpp
    library/marks/change_stamps.hpp library/marks/entry_origins.hpp library/marks/known_items.hpp
    library/marks/event_subjects.hpp
    library/marks/personal_budget.hpp library/marks/personal_data.hpp library/marks/personal_log.hpp
    library/marks/personal_history.hpp library/marks/personal_checks.hpp
    library/marks/smart_fields.hpp library/marks/smart_rules.hpp library/marks/succession_table.hpp
    library/names/audiobook_names.hpp library/names/capture_dates.hpp
    library/names/photo_numbering.hpp
    library/names/edit_suffixes.hpp library/names/legacy_text.hpp
    library/names/catalogue_order.hpp library/names/episode_paths.hpp library/names/film_names.hpp
    library/names/name_pattern.hpp library/names/packed_credits.hpp library/names/packed_tags.hpp
    library/names/plain_flac.hpp library/names/release_words.hpp library/names/stable_hash.hpp
    library/names/text_folding.hpp library/names/text_tags.hpp library/names/track_labels.hpp
    library/names/video_path.hpp library/names/video_roles.hpp
    library/works/album_credits.hpp library/works/album_editions.hpp library/works/film_cards.hpp
    library/works/film_work.hpp library/works/import_limits.hpp library/works/photo_copies.hpp
    library/works/likeness.hpp library/works/hard_links.hpp library/links/merged_groups.hpp
    library/catalogue/misread_files.hpp
    library/catalogue/outdated_names.hpp library/catalogue/relocation.hpp
    library/names/home_zone.hpp
    library/works/recording.hpp library/works/recording_index.hpp library/works/split_images.hpp
    link/authorization.hpp link/channel_machine.hpp link/data_pool_machine.hpp link/data_preface.hpp
    link/data_pool_ports.hpp
    link/detour_policy.hpp link/dial_plan.hpp link/failure_detector.hpp link/frame_sender.hpp
    link/handshake_queue.hpp link/hello_work.hpp link/idle_policy.hpp link/inbound_table.hpp
    link/keep_alive.hpp link/link_limits.hpp link/link_machine.hpp link/link_output.hpp
    link/link_self.hpp link/link_session.hpp link/name_history.hpp link/node_list_gossip.hpp
    link/outbox.hpp link/parking_policy.hpp link/parking_wish.hpp link/peer_probe.hpp
    link/prelude.hpp link/reassembly.hpp link/rejection.hpp link/request_table.hpp
    link/root_census.hpp
    link/session_table.hpp link/spare_table.hpp link/stream_merge.hpp link/time_sync.hpp
    link/tunnel_table.hpp link/twin_arbiter.hpp
    raft/ballot.hpp raft/freshness.hpp raft/inflight_window.hpp raft/message_check.hpp
    raft/progress.hpp raft/quorum.hpp raft/raft_effects.hpp raft/raft_log.hpp raft/raft_machine.hpp
    raft/raft_options.hpp raft/read_index.hpp raft/snapshot_transfer.hpp raft/write_queue.hpp
    relay/admission.hpp relay/browser_pairs.hpp relay/ejection.hpp
    relay/line_watch.hpp relay/fair_shares.hpp relay/outdated_homes.hpp
    relay/parked_table.hpp relay/presence_reporter.hpp relay/relay_engine_machine.hpp
    relay/relay_machine.hpp relay/relay_ports.hpp relay/send_budget.hpp relay/share_limits.hpp
    relay/splice_rules.hpp relay/suspension_list.hpp relay/usage_outbox.hpp
    replication/applied_rows.hpp replication/directory_health.hpp replication/export_pieces.hpp
    replication/founding_members.hpp replication/group_events.hpp replication/group_export.hpp
    replication/group_health.hpp replication/group_replica.hpp replication/group_restore.hpp
    replication/group_rows.hpp replication/group_store.hpp replication/group_streams.hpp
    replication/member_plan.hpp replication/operator_desk.hpp replication/pending_rows.hpp
    replication/quorum_recovery.hpp replication/replica_report.hpp replication/replicated_reader.hpp
    replication/row_hash.hpp replication/snapshot_chunk.hpp replication/snapshot_source.hpp
    replication/staged_rows.hpp replication/group_options.hpp
    runtime/answer_header.hpp runtime/clock.hpp runtime/compared_clock.hpp runtime/edge_sessions.hpp
    runtime/any_machine.hpp runtime/redial_pace.hpp
    runtime/effect_queue.hpp runtime/log_door.hpp runtime/log_writer_machine.hpp
    runtime/peer_clocks.hpp runtime/placement.hpp runtime/server_time.hpp runtime/source_table.hpp
    runtime/durations.hpp runtime/lateness.hpp runtime/step.hpp runtime/telemetry_event.hpp
  PUBLIC hearth::messages hearth::storage
  PRIVATE hearth::input_bounds PkgConfig::ICU_I18N nlohmann_json::nlohmann_json)
hearth_alone(library/names/legacy_text.cpp)  # hearth-prober needs it without the catalogue.

# Sanitizers and fuzzers have their own allocator, and a shared library leaves its host's alone.
set(is_program "$<STREQUAL:$<TARGET_PROPERTY:TYPE>,EXECUTABLE>")
set(takes_our_allocator "${is_program},$<NOT:$<BOOL:$<TARGET_PROPERTY:HEARTH_OWN_MALLOC>>>")

hearth_layer(actors FOLDER actors
  SOURCES
    link/link_shell.cpp
    replication/replicas.cpp
    roles/directory_roles.cpp roles/roles.cpp
    runtime/log_writer.cpp runtime/machine_actor.cpp runtime/wiring.cpp
  HEADERS
    link/link_counters.hpp link/link_maker.hpp link/link_messages.hpp link/link_shell.hpp
    link/wire.hpp
    replication/replicas.hpp
    roles/directory_roles.hpp roles/home_role.hpp roles/relay_role.hpp roles/roles.hpp
    runtime/caf_protocol.hpp runtime/log_writer.hpp runtime/machine_actor.hpp runtime/wiring.hpp
  PUBLIC hearth::machines CAF::core
    $<$<AND:$<CONFIG:Release>,${takes_our_allocator}>:PkgConfig::JEMALLOC>)

add_subdirectory(edge)
add_subdirectory(fleet)
add_subdirectory(visit)
add_subdirectory(events)
add_subdirectory(health)
