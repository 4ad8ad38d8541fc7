# store: objects in a folder or in an S3 bucket.
hearth_find_modules(CURL libcurl)
hearth_find_modules(CRYPTO libcrypto)
hearth_find_modules(LIBXML2 libxml-2.0)
hearth_layer(node_store FOLDER nodes/common/store
  SOURCES
    object_store.cpp sha256.cpp
    transfer.cpp verified_store.cpp folder_backend.cpp s3_settings.cpp s3_xml.cpp s3_backend.cpp
    s3_http.cpp open_store.cpp container_credentials.cpp
  HEADERS object_store.hpp open_store.hpp sha256.hpp s3_settings.hpp s3_xml.hpp
  INTERNAL backend.hpp transfer.hpp s3_backend.hpp s3_http.hpp container_credentials.hpp
  PUBLIC hearth::messages
  PRIVATE hearth::node_support fmt::fmt PkgConfig::CRYPTO PkgConfig::CURL PkgConfig::LIBXML2
    hearth::input_bounds nlohmann_json::nlohmann_json)
# Whoever uses only the interface then needs nothing of libcurl.
hearth_alone(object_store.cpp sha256.cpp)
