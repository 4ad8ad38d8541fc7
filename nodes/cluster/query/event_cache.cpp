#include "nodes/cluster/query/event_cache.hpp"

#include "actors/events/event_object.hpp"
#include "nodes/cluster/events/retention.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/gzip.hpp"

#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <fmt/format.h>
#include <fstream>
#include <set>
#include <thread>
#include <utility>

namespace hearth::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t fetches_at_once = 8;
/// Text that does not compress grows a little.
constexpr std::size_t member_bytes_max = 2 * events::object_bytes_max;
constexpr std::string_view query_folder_prefix = "query-";
/// The folder of a query that was killed is removed after so long.
constexpr auto query_folder_life = std::chrono::hours(24);

/// An object that changes in the store gets another name, and is fetched again.
std::string copy_name_of(const store::ObjectInfo& object) {
  const auto version =
      fmt::format("{} {} {}", object.key, object.bytes, object.modified.time_since_epoch().count());
  return events::hash_of_lines(version) + ".ndjson.gz";
}

Result<void> verify_member(const std::string& key, BytesView member) {
  const auto lines = gunzip(member, events::object_bytes_max);
  const auto name = events::name_in(key);
  if (!name) {
    return Error{ErrorCode::object_damaged, "no server of Hearth writes such a name"};
  }
  const auto verified = lines ? events::verify_lines(*name, lines.value()) : lines.error();
  return verified ? verified : Error{ErrorCode::object_damaged, verified.error().detail};
}

/// Without a sync, because every query verifies what it finds.
Result<void> write_copy(const fs::path& file, BytesView member) {
  std::ofstream out(file, std::ios::binary);
  out.write(reinterpret_cast<const char*>(member.data()),
            static_cast<std::streamsize>(member.size()));
  out.close();
  return out ? Result<void>() : file_error(errno, file, "write");
}

events::Coverage coverage_in(const std::vector<store::ObjectInfo>& objects) {
  std::vector<events::ObjectName> names;
  for (const auto& object : objects) {
    if (auto name = events::name_in(object.key)) {
      names.push_back(std::move(*name));
    }
  }
  return events::coverage_of(std::move(names));
}

}  // namespace

EventCache::EventCache(store::ObjectStore& store, const fs::path& root)
    : store_(store), folder_(root / events::hash_of_lines(store.location())) {}

Result<TemporaryFolder> EventCache::make_query_folder() const {
  HEARTH_TRY(make_folder(folder_));
  return TemporaryFolder::create(folder_, query_folder_prefix);
}

Result<FetchedEvents> EventCache::fetch(const std::string& first_day,
                                        const fs::path& folder) const {
  const std::string prefix(events::key_prefix);
  auto listed = store::list_all(store_, prefix, {});
  if (listed && coverage_in(listed.value()).missing > 0) {
    listed = store::list_all(store_, prefix, {});  // Servers may have written during the listing.
  }
  HEARTH_TRY(listed);
  auto& objects = listed.value();
  prune(objects);
  HEARTH_TRY_VALUE(notes, events::read_store_notes(store_, {}));
  for (const auto& object : objects) {
    if (const auto name = events::name_in(object.key)) {
      notes.servers.insert(name->node);
    }
  }
  std::erase_if(objects,
                [from = prefix + first_day](const auto& object) { return object.key < from; });

  std::vector<Result<void>> outcomes(objects.size());
  std::atomic<std::size_t> next{0};
  const auto work = [&] {
    for (auto i = next++; i < objects.size(); i = next++) {
      outcomes[i] = fetch_one(objects[i], folder);
      const auto code = outcomes[i] ? ErrorCode::none : outcomes[i].error().code;
      if (!outcomes[i] && code != ErrorCode::object_damaged && code != ErrorCode::not_found) {
        next = objects.size();
      }
    }
  };
  std::vector<std::jthread> workers(fetches_at_once);
  for (auto& worker : workers) {
    worker = std::jthread(work);
  }
  for (auto& worker : workers) {
    worker.join();
  }

  const auto coverage = coverage_in(objects);
  FetchedEvents fetched{0, coverage.has_overlap, {}, coverage.missing, std::move(notes.servers)};
  for (std::size_t i = 0; i < objects.size(); ++i) {
    if (outcomes[i]) {
      ++fetched.objects;
    } else if (outcomes[i].error().code == ErrorCode::object_damaged) {
      fetched.damaged.push_back(objects[i].key + ": " + outcomes[i].error().detail);
    } else if (outcomes[i].error().code != ErrorCode::not_found) {  // That one has just expired.
      return outcomes[i].error();
    }
  }
  return fetched;
}

Result<void> EventCache::fetch_one(const store::ObjectInfo& object, const fs::path& folder) const {
  const auto copy = folder_ / copy_name_of(object);
  const auto link = folder / copy.filename();
  std::error_code error;
  fs::create_hard_link(copy, link, error);
  if (!error) {
    const auto cached = read_file(link, member_bytes_max);
    if (cached && verify_member(object.key, cached.value())) {
      return {};
    }
    fs::remove(link, error);
    fs::remove(copy, error);
  }
  if (object.bytes > member_bytes_max) {
    return Error{ErrorCode::object_damaged, "it is larger than any that a server writes"};
  }
  HEARTH_TRY_VALUE(member, store_.get(object.key, member_bytes_max, {}));
  HEARTH_TRY(verify_member(object.key, member));
  HEARTH_TRY(write_copy(link, member));
  fs::create_hard_link(link, copy, error);  // Another query may have been faster.
  return {};
}

void EventCache::prune(const std::vector<store::ObjectInfo>& listed) const {
  std::set<std::string> wanted;
  for (const auto& object : listed) {
    wanted.insert(copy_name_of(object));
  }
  std::error_code error;
  for (fs::directory_iterator entry(folder_, error), end; !error && entry != end;
       entry.increment(error)) {
    std::error_code ignored;
    const auto name = entry->path().filename().string();
    const bool is_stale =
        name.starts_with(query_folder_prefix)
            ? entry->last_write_time(ignored) < fs::file_time_type::clock::now() - query_folder_life
            : !wanted.contains(name);
    if (is_stale) {
      fs::remove_all(entry->path(), ignored);
    }
  }
}

}  // namespace hearth::cli
