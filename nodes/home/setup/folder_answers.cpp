#include "nodes/home/setup/folder_answers.hpp"

#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/setup/autostart.hpp"
#include "storage/input/bounded_json.hpp"

#include <nlohmann/json.hpp>

namespace hearth::setup {

http::Response slow_disk() {
  return http::problem_of(
      {ErrorCode::timed_out,
       "the disk does not answer: check its drive or network share, and try again"});
}

http::Response fresh_json(const nlohmann::ordered_json& json, unsigned status) {
  auto response = gateway::json_response(status, input::dump_json(json));
  response.fields.set("cache-control", "no-store");
  return response;
}

nlohmann::ordered_json folders_json(const Folders& folders) {
  auto json = nlohmann::ordered_json::array();
  for (const auto& folder : folders) {
    json.push_back(folder_text(folder));
  }
  return json;
}

http::Response listing_response(const FolderListing& listing) {
  nlohmann::ordered_json json{{"path", folder_text(listing.path)},
                              {"folders", nlohmann::ordered_json::array()}};
  if (listing.parent) {
    json["parent"] = folder_text(*listing.parent);
  }
  for (const auto& name : listing.names) {
    json["folders"].push_back({{"name", name}, {"path", folder_text(listing.path / name)}});
  }
  if (!listing.disks.empty()) {
    json["disks"] = folders_json(listing.disks);
  }
  if (listing.is_truncated) {
    json["truncated"] = true;
  }
  return fresh_json(json);
}

Result<std::string> path_in_query(const http::Request& request) {
  const auto query = http::Query::parse(request.query);
  if (!query) {
    return Error{ErrorCode::value_invalid, "the path is not percent-encoded"};
  }
  return query->find("path").value_or("");
}

http::Response refuse_fixed(const char* code, const std::string& fixed_by) {
  return http::problem(
      409, code,
      "this is set by " + fixed_by + ": change it there, or remove that setting to choose it here");
}

std::string restore_command(const std::filesystem::path& data, const std::filesystem::path& file) {
  return "hearth backup restore " + (file.empty() ? "FILE" : shell_word(folder_text(file))) +
         " --data " + shell_word(folder_text(data));
}

OwnFolders own_folders(const std::filesystem::path& data) {
  return {data, backup::backup_folder(data)};
}

}  // namespace hearth::setup
