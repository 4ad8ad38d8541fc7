#include "nodes/cluster/admin/store_plan.hpp"

#include "messages/base/ids.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli::exports {

namespace {

using replication::ExportHeader;

/// Exports are numbered, so that clocks do not decide which is the newest. With leading zeros names
/// are in the order of their numbers.
constexpr std::size_t digits = 8;
constexpr std::uint32_t last_number = 99'999'999;
/// Who can write to the store can make numbers up. Those of files that are no good count up to
/// here, so that there are always enough behind them.
constexpr std::uint32_t believed_max = last_number / 2;

constexpr std::string_view whole_ending = ".whole";
constexpr std::string_view changes_ending = ".changes";
constexpr std::string_view unfinished_ending = ".part";

std::string short_id(const NodeId& exporter) {
  return to_text(exporter).substr(0, 8);
}

std::uint32_t number_of(const std::string& name) {
  std::uint32_t number = 0;
  std::from_chars(name.data(), name.data() + std::min(name.size(), digits), number);
  return number;
}

/// Whether it is like "00000012-20261224T184500Z-72c3b733".
bool is_name(std::string_view name) {
  constexpr std::string_view pattern = "00000000-00000000T000000Z-xxxxxxxx";
  return std::equal(name.begin(), name.end(), pattern.begin(), pattern.end(), [](char c, char as) {
    const bool is_digit = c >= '0' && c <= '9';
    return as == '0' ? is_digit : as == 'x' ? is_digit || (c >= 'a' && c <= 'f') : c == as;
  });
}

const StoredFile* find(const Store& store, const std::string& name, bool is_whole) {
  const auto found =
      std::find_if(store.files.begin(), store.files.end(), [&](const StoredFile& file) {
        return file.header.name == name && file.header.is_whole() == is_whole;
      });
  return found == store.files.end() ? nullptr : &*found;
}

/// Whether `next` goes on where `before` ends, in every group.
bool follows(const ExportHeader& next, const ExportHeader& before) {
  return std::equal(
      next.groups.begin(), next.groups.end(), before.groups.begin(), before.groups.end(),
      [](const auto& one, const auto& other) { return one.is_state() || one.after == other.last; });
}

/// Newest first, each once.
std::vector<std::string> names_of(const Store& store) {
  std::vector<std::string> names;
  for (const auto& file : store.files) {
    names.push_back(file.header.name);
  }
  std::sort(names.rbegin(), names.rend());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

}  // namespace

std::string file_name(const ExportHeader& header) {
  return header.name + std::string(header.is_whole() ? whole_ending : changes_ending);
}

std::string export_of(const std::string& file) {
  const auto name = file.substr(0, file.find('.'));
  auto ending = std::string_view(file).substr(name.size());
  if (is_unfinished(file)) {
    ending.remove_suffix(unfinished_ending.size());
  }
  const bool is_ours = is_name(name) && (ending == whole_ending || ending == changes_ending);
  return is_ours ? name : std::string();
}

bool is_unfinished(const std::string& file) {
  return file.ends_with(unfinished_ending);
}

Result<Chain> chain_to(const Store& store, const std::string& name) {
  Chain chain;
  auto next = name;
  while (true) {
    const auto* whole = find(store, next, true);
    const auto* file = whole != nullptr ? whole : find(store, next, false);
    if (file == nullptr) {
      return Error{ErrorCode::not_found,
                   fmt::format("it goes on from {}, of which there is no good file", next)};
    }
    if (!chain.empty() && !follows(chain.back().header, file->header)) {
      return Error{ErrorCode::not_found, fmt::format("it does not fit {}", next)};
    }
    chain.push_back(*file);
    if (whole != nullptr) {
      std::reverse(chain.begin(), chain.end());
      return chain;
    }
    if (file->header.previous >= next) {
      return Error{ErrorCode::not_found, fmt::format("{} goes on from a later one", next)};
    }
    next = file->header.previous;
  }
}

Restorable restorable(const Store& store) {
  Restorable found{{}, store.bad};
  for (const auto& name : names_of(store)) {
    auto chain = chain_to(store, name);
    if (chain) {
      found.chain = std::move(chain.value());
      break;
    }
    found.missing.push_back({name, chain.error().detail});
  }
  std::sort(found.missing.begin(), found.missing.end(),
            [](const auto& one, const auto& other) { return one.file < other.file; });
  return found;
}

NextExport next_export(const Store& store, std::uint32_t groups, const NodeId& exporter,
                       WallTime now) {
  std::uint32_t last = 0;
  for (const auto& file : store.files) {
    last = std::max(last, number_of(file.header.name));
  }
  for (const auto& file : store.bad) {
    const auto number = number_of(file.file);
    last = number > believed_max ? last : std::max(last, number);
  }
  auto time = time_text(now);
  std::erase_if(time, [](char c) { return c == '-' || c == ':'; });
  NextExport next{fmt::format("{:0{}}-{}-{}", std::min(last + 1, last_number), digits, time,
                              short_id(exporter)),
                  {},
                  std::vector<replication::SnapshotId>(groups),
                  true};
  const auto chain = restorable(store).chain;
  if (chain.empty() || chain.back().header.groups.size() != groups) {
    return next;
  }
  const auto& previous = chain.back().header;
  next.previous = previous.name;
  std::transform(previous.groups.begin(), previous.groups.end(), next.before.begin(),
                 [](const auto& group) { return group.last; });
  const auto& whole = chain.front().header;
  next.is_whole = now < whole.time || now - whole.time >= whole_every;
  return next;
}

std::vector<std::string> outdated(const Store& store, const std::vector<std::string>& files,
                                  const NodeId& exporter, WallTime now) {
  std::string bound;  // The newest whole state that is old enough.
  for (const auto& file : store.files) {
    if (file.header.is_whole() && now - file.header.time >= outdated_after) {
      bound = std::max(bound, file.header.name);
    }
  }
  std::vector<std::string> gone;
  std::copy_if(files.begin(), files.end(), std::back_inserter(gone), [&](const auto& file) {
    const auto name = export_of(file);
    const bool is_left_over = is_unfinished(file) && name.ends_with(short_id(exporter));
    return !name.empty() && (name < bound || is_left_over);
  });
  return gone;
}

bool needs_older_lists(const Store& store, const std::vector<std::string>& deleted) {
  return std::any_of(store.bad.begin(), store.bad.end(), [&deleted](const BadFile& file) {
    return std::find(deleted.begin(), deleted.end(), file.file) == deleted.end();
  });
}

}  // namespace hearth::cli::exports
