#include "nodes/cluster/events/retention.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <string_view>

namespace hearth::events {
namespace {

constexpr std::size_t server_name_digits = 16;
constexpr std::string_view server_note_prefix = "retention/server=";
constexpr std::string_view seconds_note_prefix = "retention/seconds=";

/// A server notes nothing before its upgrade, while it is down, or if it has another store. The
/// wait outlasts an upgrade, and ends so that a store does not fill up for such a server.
constexpr Millis notes_timeout = std::chrono::days(30);

}  // namespace

std::string server_name(const NodeId& id) {
  return to_text(id).substr(0, server_name_digits);
}

Result<StoreNotes> read_store_notes(store::ObjectStore& store, const store::Call& call) {
  HEARTH_TRY_VALUE(objects, store::list_all(store, "retention/", call));
  StoreNotes notes;
  for (const auto& object : objects) {
    const std::string_view key = object.key;
    if (key.starts_with(server_note_prefix)) {
      notes.servers.emplace(key.substr(server_note_prefix.size()));
      notes.since = std::min(notes.since, object.modified);
    } else if (key.starts_with(seconds_note_prefix)) {
      std::uint32_t seconds = 0;
      std::from_chars(key.data() + seconds_note_prefix.size(), key.data() + key.size(), seconds);
      notes.retentions.emplace(std::chrono::seconds(seconds));
    }
  }
  return notes;
}

Result<StoreNotes> Retention::note_in(store::ObjectStore& store, const store::Call& call) const {
  auto notes = read_store_notes(store, call);
  if (!notes || (notes.value().retentions.contains(own) &&
                 (self.empty() || notes.value().servers.contains(self)))) {
    return notes;
  }
  // The time comes first, because the name tells the others that they need not wait for it.
  const Bytes content{'\n'};
  const auto seconds = std::to_string(own / std::chrono::seconds(1));
  HEARTH_TRY(store.put(std::string(seconds_note_prefix) + seconds, content, call));
  if (!self.empty()) {
    HEARTH_TRY(store.put(std::string(server_note_prefix) + self, content, call));
  }
  return read_store_notes(store, call);
}

std::optional<Millis> Retention::in_force(const StoreNotes& notes, WallTime now) const {
  if (is_chosen) {
    return own;
  }
  const auto has_noted = [&notes](const std::string& name) { return notes.servers.contains(name); };
  if (!std::ranges::all_of(listed, has_noted) && notes.since > now - notes_timeout) {
    return std::nullopt;
  }
  return notes.retentions.empty() ? own : std::max(own, *notes.retentions.rbegin());
}

}  // namespace hearth::events
