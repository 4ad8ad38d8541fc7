# account: operations on accounts, devices and shares, for the commands and the API.
hearth_find_modules(QRENCODE libqrencode)
hearth_layer(node_account FOLDER nodes/common/account
  SOURCES
    chain_memory.cpp closing.cpp directory_session.cpp enrolment.cpp homes_session.cpp
    login_file.cpp own_device.cpp page_signer.cpp questions.cpp revocation.cpp
    joined_cluster.cpp
    device_name.cpp
    account_entry.cpp
  HEADERS
    chain_memory.hpp closing.hpp directory_session.hpp enrolment.hpp homes_session.hpp
    login_file.hpp own_device.hpp page_signer.hpp questions.hpp revocation.hpp
    joined_cluster.hpp
    device_name.hpp
    account_entry.hpp
  PUBLIC hearth::account_text hearth::node_support
  PRIVATE hearth::node_process fmt::fmt hearth::input_bounds nlohmann_json::nlohmann_json)

# The part that needs no actor system, so that the API links none.
hearth_layer(account_text FOLDER nodes/common/account
  SOURCES device_text.cpp export_text.cpp other_devices.cpp share_text.cpp usage_text.cpp
    folder_names.cpp pairing_wait.cpp qr_text.cpp
  HEADERS
    ask_account.hpp device_text.hpp export_text.hpp other_devices.hpp share_text.hpp usage_text.hpp
    folder_names.hpp pairing_wait.hpp qr_text.hpp
  PUBLIC hearth::machines
  PRIVATE PkgConfig::QRENCODE hearth::node_support fmt::fmt hearth::input_bounds
    nlohmann_json::nlohmann_json)
