#pragma once
// What the routes of the setup and those that manage a home have in common.

#include "nodes/common/http/exchange.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/setup/disk_reader.hpp"
#include "nodes/home/setup/home_setup.hpp"

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

namespace hearth::setup {

/// A disk that has spun down needs some seconds.
inline constexpr Millis folder_patience{10'000};

[[nodiscard]] http::Response slow_disk();

/// Calls `then` with what `work` has read, or answers `exchange` with the reason why it could not.
template <class Value>
void read_disk(DiskReader& disk, const http::ExchangePtr& exchange,
               std::function<Result<Value>()> work, std::function<void(const Value&)> then) {
  disk.read<Result<Value>>(std::move(work),
                           [exchange, go_on = std::move(then)](const Result<Value>* read) {
                             if (read == nullptr) {
                               exchange->respond(slow_disk());
                             } else if (!*read) {
                               exchange->respond(http::problem_of(read->error()));
                             } else {
                               go_on(read->value());
                             }
                           });
}

/// An answer in JSON that no cache keeps.
[[nodiscard]] http::Response fresh_json(const nlohmann::ordered_json& json, unsigned status = 200);
[[nodiscard]] nlohmann::ordered_json folders_json(const Folders& folders);
[[nodiscard]] http::Response listing_response(const FolderListing& listing);

/// The parameter `path` of the query, or an empty text. Error: `value_invalid`.
[[nodiscard]] Result<std::string> path_in_query(const http::Request& request);

/// The 409 `code` for a choice that the file or variable `fixed_by` makes.
[[nodiscard]] http::Response refuse_fixed(const char* code, const std::string& fixed_by);

/// The command that restores `file` into `data`. Without a file, it says FILE.
[[nodiscard]] std::string restore_command(const std::filesystem::path& data,
                                          const std::filesystem::path& file = {});

/// The folders that the home in `data` keeps for itself.
[[nodiscard]] OwnFolders own_folders(const std::filesystem::path& data);

}  // namespace hearth::setup
