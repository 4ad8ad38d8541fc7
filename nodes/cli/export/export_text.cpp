#include "nodes/cli/export/export_text.hpp"

#include "nodes/cluster/admin/node_list_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>
#include <string_view>
#include <utility>

namespace hearth::cli::exports {

namespace {

using replication::ExportedGroup;
using replication::ExportHeader;

std::string group_text(std::size_t number, const ExportedGroup& group, std::uint64_t bytes) {
  const auto what = group.is_state()
                        ? std::string("all of its state")
                        : fmt::format("{} new entries", group.last.index - group.after.index);
  return fmt::format("group {}: up to entry {} of term {}: {}, {} bytes\n", number,
                     group.last.index, group.last.term, what, bytes);
}

template <class Item, class ToJson>
std::string list_json(const std::vector<Item>& items, const ToJson& to_json) {
  std::vector<std::string> all(items.size());
  std::transform(items.begin(), items.end(), all.begin(), to_json);
  return json_array(all);
}

std::string names_json(const std::vector<std::string>& names) {
  return list_json(names, [](const std::string& name) { return json_text(name); });
}

/// In the order of the groups, from 0 on.
std::string groups_json(const ExportHeader& header) {
  return list_json(header.groups, [](const ExportedGroup& group) {
    return json_object({{"lastIndex", std::to_string(group.last.index)},
                        {"lastTerm", std::to_string(group.last.term)}});
  });
}

std::string missing_json(const std::vector<BadFile>& missing) {
  return list_json(missing, [](const BadFile& file) {
    return json_object({{"file", json_text(file.file)}, {"why", json_text(file.why)}});
  });
}

std::uint64_t bytes_of(const Chain& chain) {
  return std::accumulate(
      chain.begin(), chain.end(), std::uint64_t{0},
      [](std::uint64_t sum, const StoredFile& file) { return sum + file.bytes; });
}

/// Settings are shown, because a stolen server could have exported its own.
std::string server_files_text(const ServerFiles& files) {
  const auto line = [&files](const char* name, const char* without) {
    const auto found = files.find(name);
    if (found == files.end()) {
      return fmt::format("no {}: {}\n", name, without);
    }
    auto content = found->second.substr(0, found->second.find_last_not_of('\n') + 1);
    std::replace(content.begin(), content.end(), '\n', ' ');
    return fmt::format("{}: {}\n", name, printable(content));
  };
  return line(saved_edge,
              "if the server had a domain, start it with --domain, or phones cannot connect") +
         line(saved_store,
              "avatars, packages and events are lost, unless you start it with its old --store") +
         (files.contains(saved_invitation)
              ? "invitation: it stays valid\n"
              : "no invitation: make one with `hearth invite --replace` when the server runs\n");
}

}  // namespace

std::string export_text(const ExportReport& report) {
  const auto& first = report.files.front();
  std::string text;
  for (std::size_t number = 0; number < first.header.groups.size(); ++number) {
    text += group_text(number, first.header.groups[number], first.group_bytes[number]);
  }
  for (const auto& file : report.files) {
    text += fmt::format("wrote {}, {} bytes\n", (report.folder / file_name(file.header)).string(),
                        file.bytes);
  }
  for (const auto& file : report.deleted) {
    text += fmt::format("deleted {}, which is outdated\n", file);
  }
  return text +
         fmt::format("{} is exported as of {}\n", report.cluster, time_text(first.header.time));
}

std::string export_json(const ExportReport& report) {
  const auto& header = report.files.front().header;
  const auto file_json = [](const WrittenFile& file) {
    return json_object(
        {{"file", json_text(file_name(file.header))}, {"bytes", std::to_string(file.bytes)}});
  };
  return json_object({{"cluster", json_text(report.cluster)},
                      {"folder", json_text(report.folder.string())},
                      {"time", json_text(time_text(header.time))},
                      {"files", list_json(report.files, file_json)},
                      {"groups", groups_json(header)},
                      {"deleted", names_json(report.deleted)}}) +
         "\n";
}

std::string restore_text(const RestoreReport& report) {
  const auto& newest = report.found.chain.back().header;
  auto text = "cluster " + report.cluster;
  if (const auto& directory = report.directory) {
    text += fmt::format(", new directory {} in {}", to_text(directory->id).substr(0, 8),
                        directory->data.string());
  }
  text += fmt::format("\nexport {} by {} of node list {}: {} files, {} bytes\n", newest.name,
                      to_text(newest.exporter).substr(0, 8), report.list_serial,
                      report.found.chain.size(), bytes_of(report.found.chain));
  for (std::size_t number = 0; number < newest.groups.size(); ++number) {
    const auto& last = newest.groups[number].last;
    text += fmt::format("group {}: comes back up to entry {} of term {}\n", number, last.index,
                        last.term);
  }
  for (const auto& file : report.found.missing) {
    text += fmt::format("missing: {}: {}\n", file.file, file.why);
  }
  text += report.server_files ? server_files_text(*report.server_files) : "";
  text += fmt::format("changes that were acknowledged after {}, behind these entries, are lost\n",
                      time_text(newest.time));
  for (const auto& node : report.lost_but_listed) {
    text += fmt::format("first sign a node list without {}\n", trust::short_text(node));
  }
  return text;
}

std::string restore_json(const RestoreReport& report, std::optional<bool> done) {
  const auto& newest = report.found.chain.back().header;
  const auto file_json = [](const StoredFile& file) { return json_text(file_name(file.header)); };
  const auto id_json = [](const seal::ListedNode& node) { return json_text(to_text(node.id())); };
  std::vector<std::pair<std::string_view, std::string>> fields{
      {"cluster", json_text(report.cluster)}};
  if (const auto& directory = report.directory) {
    fields.emplace_back("directory", json_text(to_text(directory->id)));
    fields.emplace_back("data", json_text(directory->data.string()));
  }
  if (done) {
    fields.emplace_back("done", json_bool(*done));
  }
  fields.insert(fields.end(), {{"export", json_text(newest.name)},
                               {"time", json_text(time_text(newest.time))},
                               {"nodeList", std::to_string(report.list_serial)},
                               {"files", list_json(report.found.chain, file_json)},
                               {"groups", groups_json(newest)},
                               {"missing", missing_json(report.found.missing)},
                               {"lostButListed", list_json(report.lost_but_listed, id_json)}});
  if (report.server_files) {
    std::vector<std::string> names;
    for (const auto& [name, content] : *report.server_files) {
      names.push_back(name);
    }
    fields.emplace_back("serverFiles", names_json(names));
  }
  return json_object(fields) + "\n";
}

}  // namespace hearth::cli::exports
