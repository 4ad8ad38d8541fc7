# messages: what is said. Vocabulary types, Cap'n Proto schemas, codecs, cryptography.
set(CAPNPC_SRC_PREFIX "${CMAKE_SOURCE_DIR}")
set(CAPNPC_OUTPUT_DIR "${CMAKE_BINARY_DIR}/generated")
file(MAKE_DIRECTORY "${CAPNPC_OUTPUT_DIR}")
set(schemas
  schema/client.capnp schema/directory.capnp schema/envelope.capnp schema/home.capnp
  schema/account_page.capnp schema/relay.capnp schema/replication.capnp schema/usage.capnp
  schema/library.capnp schema/personal.capnp schema/edge.capnp schema/access.capnp
  schema/fleet.capnp schema/path.capnp
  schema/avatar.capnp schema/suspension.capnp schema/service.capnp schema/support.capnp)
capnp_generate_cpp(schema_sources schema_headers ${schemas})

# The codecs are generated from the schemas' annotations.
list(TRANSFORM schemas PREPEND messages/ OUTPUT_VARIABLE schema_paths)
list(TRANSFORM schema_headers REPLACE "capnp\\.h$" codec.h OUTPUT_VARIABLE codec_headers)
set(codec_source "${CAPNPC_OUTPUT_DIR}/messages/schema/codecs.cpp")
add_custom_command(OUTPUT "${codec_source}" ${codec_headers}
  COMMAND python3 -B messages/schema/generate_codecs.py "${CAPNP_EXECUTABLE}"
    "${CAPNP_INCLUDE_DIRECTORY}" "${CAPNPC_OUTPUT_DIR}" ${schema_paths}
  DEPENDS schema/generate_codecs.py schema/codec.capnp ${schemas}
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}" COMMENT "Generating the codecs" VERBATIM)
add_custom_target(generated_headers DEPENDS ${schema_headers} ${codec_headers})  # For ./dev lint.

# Generated code, apart: as a system header it does not meet our warnings.
add_library(hearth_schema STATIC ${schema_sources} ${schema_headers} ${codec_headers})
target_include_directories(hearth_schema SYSTEM PUBLIC "${CAPNPC_OUTPUT_DIR}")
target_link_libraries(hearth_schema PUBLIC CapnProto::capnp)
set_target_properties(hearth_schema PROPERTIES UNITY_BUILD ${HEARTH_UNITY} UNITY_BUILD_BATCH_SIZE 0)

hearth_find_modules(CRYPTO libcrypto)
hearth_layer(messages FOLDER messages
  SOURCES
    base/check.cpp base/error.cpp base/fixed_bytes.cpp base/nearest_key.cpp base/probe.cpp
    base/invariant.cpp base/text.cpp
    directory/chain_event.cpp
    directory/directory_codec.cpp directory/group_map.cpp directory/pairing_code.cpp
    directory/pairing_link.cpp directory/presence_codec.cpp
    directory/share_codec.cpp directory/usage_codec.cpp
    home/home_codec.cpp home/film_codec.cpp home/item.cpp
    home/home_event_codec.cpp home/sealed_request.cpp
    envelope/envelope.cpp envelope/field_reader.cpp envelope/header_codec.cpp
    envelope/wire_codec.cpp
    link/frame.cpp
    replication/configuration.cpp replication/group_events_codec.cpp
    replication/member_codec.cpp replication/operator_codec.cpp
    replication/replication_codec.cpp replication/replication_frames.cpp
    seal/certificate.cpp seal/cipher_state.cpp seal/digest.cpp seal/identity.cpp seal/init.cpp
    seal/key_words.cpp seal/node_list.cpp seal/node_list_codec.cpp seal/noise.cpp
    seal/noise_pattern.cpp
    seal/noise_symmetric.cpp seal/random.cpp seal/recovery_key.cpp seal/short_hash.cpp
    seal/signed_body.cpp seal/stream_keys.cpp seal/ticket.cpp seal/wire_bytes.cpp
    seal/folder_id.cpp
    seal/password.cpp
    replication/export_header.cpp seal/sealed_secret.cpp
    link/list_download.cpp seal/sign_up.cpp
    base/outside_text.cpp base/user_folders.cpp
    base/names.cpp
    home/library_codec.cpp home/library_question.cpp
    base/language.cpp home/film_streams_codec.cpp
    home/access_wire.cpp home/personal_changed.cpp home/personal_commands.cpp
    home/personal_wire.cpp
    edge/edge_codec.cpp edge/home_name.cpp seal/edge_permit.cpp edge/renewal_schedule.cpp
    home/access_codec.cpp seal/md5.cpp
    directory/avatar_image.cpp directory/erasure_record.cpp directory/suspension_codec.cpp
    seal/join_token.cpp
    seal/node_list_rules.cpp seal/root_changes.cpp
    base/address_range.cpp home/path_codec.cpp home/path_beacon.cpp
    seal/aes_block.cpp
    seal/aes_gcm.cpp seal/media_frames.cpp
  HEADERS
    base/check.hpp base/error.hpp base/fixed_bytes.hpp base/ids.hpp base/limits.hpp
    base/little_endian.hpp base/nearest_key.hpp base/probe.hpp base/result.hpp
    base/shared_vector.hpp base/text.hpp
    base/health_check.hpp base/invariant.hpp base/time_text.hpp base/types.hpp
    client/client_messages.hpp directory/chain_event.hpp directory/claim_messages.hpp
    directory/directory_messages.hpp directory/group_map.hpp directory/pairing_code.hpp
    directory/pairing_link.hpp directory/pairing_messages.hpp directory/presence_messages.hpp
    directory/share_messages.hpp directory/usage_messages.hpp home/home_messages.hpp
    home/sealed_request.hpp relay/relay_messages.hpp relay/relay_events.hpp
    envelope/codec.hpp envelope/envelope.hpp envelope/header.hpp envelope/message_kind.hpp
    link/frame.hpp link/features.hpp
    replication/configuration.hpp replication/export_header.hpp replication/member_messages.hpp
    replication/operator_messages.hpp replication/raft_messages.hpp replication/raft_types.hpp
    replication/replication_messages.hpp
    seal/digest.hpp seal/folder_id.hpp seal/identity.hpp seal/init.hpp seal/key_words.hpp
    seal/endpoint.hpp
    seal/node_list.hpp seal/node_list_rules.hpp seal/root_changes.hpp
    seal/noise.hpp seal/random.hpp seal/recovery_key.hpp seal/short_hash.hpp
    seal/sealed_secret.hpp seal/stream_keys.hpp seal/ticket.hpp
    directory/account_page_messages.hpp seal/password.hpp
    link/list_download.hpp seal/sign_up.hpp directory/return_event.hpp
    base/outside_text.hpp base/user_folders.hpp
    base/name_match.hpp base/names.hpp
    home/history_step.hpp home/item.hpp home/library_answer.hpp home/list_messages.hpp
    home/catalogue_events.hpp home/item_details.hpp home/library_question.hpp home/list_options.hpp
    home/selection.hpp home/personal_changed.hpp home/stream_messages.hpp home/trust_messages.hpp
    home/personal_events.hpp home/personal_messages.hpp home/rendition.hpp home/views.hpp
    base/language.hpp home/film_streams.hpp
    home/copied_segment.hpp home/list_form.hpp
    edge/edge_messages.hpp edge/home_name.hpp edge/tunnel.hpp seal/edge_permit.hpp
    edge/certificate_policy.hpp edge/renewal_schedule.hpp
    home/access_messages.hpp seal/md5.hpp home/object_messages.hpp home/film_facts.hpp
    home/cue_sheet.hpp base/overloaded.hpp base/shared_value.hpp base/special_members.hpp
    home/access_commands.hpp home/access_wire.hpp home/personal_commands.hpp home/personal_wire.hpp
    directory/avatar_image.hpp directory/avatar_messages.hpp directory/suspension_messages.hpp
    directory/service_messages.hpp directory/change_author.hpp directory/erasure_record.hpp
    directory/history_messages.hpp directory/support_messages.hpp
    fleet/fleet_messages.hpp fleet/roster_messages.hpp seal/join_token.hpp
    base/address_range.hpp home/path_messages.hpp home/path_beacon.hpp
    seal/aes_block.hpp
    seal/aes_gcm.hpp seal/media_frames.hpp
  INTERNAL
    home/film_streams_codec.hpp
    envelope/envelope_access.hpp envelope/field_reader.hpp envelope/field_writer.hpp
    envelope/wire_codec.hpp
    seal/node_list_codec.hpp seal/noise_nonce.hpp seal/noise_pattern.hpp seal/noise_symmetric.hpp
    seal/signed_body.hpp seal/validity.hpp seal/wire_bytes.hpp
  PRIVATE hearth_schema PkgConfig::SODIUM PkgConfig::UTF8PROC PkgConfig::CRYPTO)
target_sources(hearth_messages PRIVATE "${codec_source}")
hearth_alone("${codec_source}")
