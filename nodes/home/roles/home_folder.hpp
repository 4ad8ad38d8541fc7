#pragma once
// What a home remembers in its data folder, beside its log, its keys and `home_choices`:
//   standalone     an empty file, until the home joins a cluster
//   recovery-key.txt  the key of an account that the page created, until the person confirms it
//   api            while it runs: the URL and token of its API, in the format of a ready file
//   first_run      an empty file, from a start without folders until the setup in the page ends

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli {

/// Keeps a start from making a second home while the disk of the first is away. Error: `not_found`
/// if `data` has no home, and either its disk is not mounted or the start `is_for_unit`.
[[nodiscard]] Result<void> check_data_disk(const std::filesystem::path& data, bool is_for_unit);

/// Creates the log and the keys where they are missing. A home that has never been in a cluster
/// is standalone from now on. Errors: those of `init_node_folder`.
[[nodiscard]] Result<void> init_standalone_home(const std::filesystem::path& data);
[[nodiscard]] bool is_standalone_home(const std::filesystem::path& data);
/// Whether the home has ever come into a cluster.
[[nodiscard]] bool is_cluster_member(const std::filesystem::path& data);
/// Call it when the home has come into an account.
void end_standalone(const std::filesystem::path& data);

/// Whether the home may start without folders, and its page leads through the setup.
[[nodiscard]] bool is_first_run(const std::filesystem::path& data);
/// Prepares a start without given folders. It begins the first run, unless the home has served
/// folders before. Errors: those of `recover_served_folders` and `init_standalone_home`.
[[nodiscard]] Result<void> prepare_first_run(const std::filesystem::path& data);
[[nodiscard]] Result<void> end_first_run(const std::filesystem::path& data);

/// Tells commands that get --data where the running home answers. Errors: those of writing.
[[nodiscard]] Result<void> save_api_address(const std::filesystem::path& data,
                                            const std::string& url, const std::string& token);

/// Succeeds too if `file` is not there.
[[nodiscard]] Result<void> remove_file(const std::filesystem::path& file);

/// The media folders of the last start. Empty if they are not known.
[[nodiscard]] std::vector<std::filesystem::path> served_folders(const std::filesystem::path& data);
/// As `served_folders`, but if no start has recorded them, as after an upgrade, they are read from
/// the stored library. Errors: those of opening the data folder and its log.
[[nodiscard]] Result<std::vector<std::filesystem::path>> recover_served_folders(
    const std::filesystem::path& data);
[[nodiscard]] Result<void> save_served_folders(const std::filesystem::path& data,
                                               const std::vector<std::filesystem::path>& media);

/// The served folders that were added in the app. They stay when `home.media` names others.
[[nodiscard]] std::vector<std::filesystem::path> added_folders(const std::filesystem::path& data);
/// Call it before the app's choice `media` is saved as the served folders.
[[nodiscard]] Result<void> note_added_folders(const std::filesystem::path& data,
                                              const std::vector<std::filesystem::path>& media);

[[nodiscard]] std::vector<std::filesystem::path> media_roots(const std::filesystem::path& data);
[[nodiscard]] Result<void> save_media_roots(const std::filesystem::path& data,
                                            const std::vector<std::filesystem::path>& roots);

/// `folder` as an absolute path without a trailing slash. A folder that the home already serves is
/// not looked at, because its drive may be unplugged or hang. Errors: `not_found`.
[[nodiscard]] Result<std::filesystem::path> checked_media_folder(
    const std::filesystem::path& folder, const std::filesystem::path& data);

}  // namespace hearth::cli
