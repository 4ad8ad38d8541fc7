#pragma once

#include "nodes/common/store/open_store.hpp"

#include <map>
#include <string>
#include <string_view>

namespace hearth::store {

inline Bytes bytes_of(std::string_view text) {
  return {text.begin(), text.end()};
}

template <class T>
ErrorCode code_of(const Result<T>& result) {
  return result ? ErrorCode::none : result.error().code;
}

/// The bytes as text, or the name of the error.
inline std::string text_at(ObjectStore& store, const std::string& key, const Call& call = {}) {
  const auto got = store.get(key, 1U << 20U, call);
  return got ? std::string(got.value().begin(), got.value().end())
             : std::string(name_of(got.error().code));
}

/// An environment with only these variables, in which the user's own AWS files are never read.
inline VariableLookup variables(std::map<std::string, std::string> values) {
  values.try_emplace("HOME", "/nonexistent");
  return [values](const char* name) { return values.contains(name) ? values.at(name) : ""; };
}

}  // namespace hearth::store
