#pragma once
// homes and library ls|search|show|status|rescan. Data goes to `out`, whole or not at all.

#include "messages/base/result.hpp"
#include "nodes/common/client/api_client.hpp"

#include <cstdio>
#include <string>

namespace hearth::cli {

struct LibraryOptions {
  std::string home;  ///< Id or name; empty: see `choose_home`.
  bool json = false;
  std::FILE* out = stdout;
  bool with_urls = true;  ///< False if the gateway ends with the command, and its URLs with it.
};

struct ListChoice {
  std::string view;
  std::string sort;
  unsigned limit = 0;  ///< Zero: the whole list.
};

/// Prints one line, or the JSON of the item.
void print_item(const LibraryOptions& options, Json item);

[[nodiscard]] Result<void> list_homes(const ApiClient& api, const LibraryOptions& options);

/// `container` empty: the root. Recursive: a container stands before what it holds.
[[nodiscard]] Result<void> list_library(const ApiClient& api, const LibraryOptions& options,
                                        const std::string& container, bool recursive,
                                        const ListChoice& choice = {});
[[nodiscard]] Result<void> search_library(const ApiClient& api, const LibraryOptions& options,
                                          const std::string& words, const ListChoice& choice = {});
[[nodiscard]] Result<void> show_item(const ApiClient& api, const LibraryOptions& options,
                                     const std::string& item);
[[nodiscard]] Result<void> show_library_status(const ApiClient& api, const LibraryOptions& options);
/// Starts a scan and waits for its end.
[[nodiscard]] Result<void> rescan_library(const ApiClient& api, const LibraryOptions& options);

}  // namespace hearth::cli
