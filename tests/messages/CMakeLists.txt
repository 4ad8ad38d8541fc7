hearth_test(messages
  SOURCES
    messages/chain_event_test.cpp messages/codec_test.cpp messages/envelope_test.cpp
    messages/frame_test.cpp messages/invariant_test.cpp messages/message_kind_test.cpp
    messages/golden_test.cpp messages/group_map_test.cpp messages/malformed_test.cpp
    messages/pairing_link_test.cpp messages/replication_codec_test.cpp
    messages/seal_digest_test.cpp messages/seal_identity_test.cpp
    messages/seal_node_list_test.cpp messages/seal_noise_test.cpp
    messages/seal_root_changes_test.cpp
    messages/seal_noise_vectors_test.cpp messages/seal_recovery_key_test.cpp
    messages/seal_stream_test.cpp
    messages/seal_password_test.cpp messages/shared_vector_test.cpp
    support/golden_file.cpp messages/export_header_test.cpp messages/names_test.cpp
    messages/seal_ticket_test.cpp messages/wire_codec_test.cpp messages/seal_amendment_test.cpp
    messages/access_wire_test.cpp messages/personal_wire_test.cpp
  LINKS hearth::messages hearth_schema nlohmann_json::nlohmann_json)
# wire_codec_test looks behind the layer's border, at templates that the others must only call.
hearth_alone(wire_codec_test.cpp TARGET_DIRECTORY messages_tests)
target_include_directories(messages_tests PRIVATE
  "${CMAKE_BINARY_DIR}/include_roots/messages_internal")
hearth_add_test(generate_codecs_test
  python3 -B generate_codecs_test.py "${CAPNP_EXECUTABLE}" "${CAPNP_INCLUDE_DIRECTORY}")
set_tests_properties(generate_codecs_test PROPERTIES LABELS "messages;unit"
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}")
