#include "nodes/home/local/rendition_cache.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <algorithm>
#include <chrono>
#include <fcntl.h>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace hearth::home {

namespace {

namespace fs = std::filesystem;
using CacheChecksum = FixedBytes<struct CacheChecksumTag, 16>;

/// The cache leaves this much of the disk to the home's own data.
constexpr std::uint64_t cache_free_bytes_min = 64U << 20U;
/// An unasked entry gets this age. It evicts only what is a day older, and so none of its own scan.
constexpr std::chrono::days unasked_age{30};
constexpr auto spare_age = unasked_age + std::chrono::days{1};
constexpr std::uint64_t usual_tile_bytes = 32U << 10U;

std::uint64_t in_whole_blocks(std::uint64_t bytes) {
  constexpr std::uint64_t block = 4096;
  return std::max(block, (bytes + block - 1) / block * block);
}

bool write_cache_entry(const fs::path& path, BytesView bytes) {
  const UniqueFd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  const auto append = [&file](BytesView part) {
    return ::write(file.get(), part.data(), part.size()) == static_cast<ssize_t>(part.size());
  };
  return file && append(seal::digest_as<CacheChecksum>(bytes).bytes) && append(bytes);
}

std::optional<Bytes> read_cache_entry(const fs::path& path, std::uint64_t bytes_max) {
  const auto file = read_file(path, bytes_max);
  if (!file || file.value().size() < CacheChecksum::size) {
    return std::nullopt;
  }
  const auto bytes = BytesView(file.value()).subspan(CacheChecksum::size);
  const auto sum = seal::digest_as<CacheChecksum>(bytes);
  if (!std::equal(sum.bytes.begin(), sum.bytes.end(), file.value().begin())) {
    return std::nullopt;
  }
  return Bytes(bytes.begin(), bytes.end());
}

std::time_t time_ago(std::chrono::days age) {
  return std::chrono::system_clock::to_time_t(std::chrono::system_clock::now() - age);
}

/// Returns the time that it has noted.
std::time_t mark_as_used(const fs::path& path, std::chrono::days age = {}) {
  std::error_code ignored;
  fs::last_write_time(path, fs::file_time_type::clock::now() - age, ignored);
  return time_ago(age);
}

}  // namespace

RenditionCache::RenditionCache(fs::path folder, std::uint64_t bytes_max)
    : folder_(std::move(folder)), bytes_max_(folder_.empty() ? 0 : bytes_max) {}

std::optional<Bytes> RenditionCache::find(const Key& key) {
  const std::lock_guard lock(mutex_);
  load_once();
  const auto found = entries_.find(key);
  if (found == entries_.end()) {
    return std::nullopt;
  }
  const auto path = folder_ / to_text(key);
  auto bytes = read_cache_entry(path, found->second->bytes);
  if (bytes) {
    by_use_.splice(by_use_.end(), by_use_, found->second);
    found->second->used_at_s = mark_as_used(path);
  } else {
    remove(key);
  }
  return bytes;
}

void RenditionCache::store(const Key& key, BytesView bytes, bool is_unasked) {
  const std::lock_guard lock(mutex_);
  load_once();
  const auto size = in_whole_blocks(CacheChecksum::size + bytes.size());
  if (size > bytes_max_ || !make_folder(folder_) || (is_unasked && !can_spare(size))) {
    return;
  }
  remove(key);
  const auto limit = room();
  shrink_to(limit - std::min(limit, size));
  const auto path = folder_ / to_text(key);
  if (size > limit || !write_cache_entry(path, bytes)) {
    remove(key);
  } else if (is_unasked) {
    const Entry entry{key, size, mark_as_used(path, unasked_age)};
    add(entry, std::ranges::find_if(
                   by_use_, [&](const Entry& each) { return each.used_at_s >= entry.used_at_s; }));
  } else {
    add({key, size, mark_as_used(path)}, by_use_.end());
  }
}

bool RenditionCache::wants_unasked(const Key& key) {
  const std::lock_guard lock(mutex_);
  load_once();
  return bytes_max_ != 0 && !entries_.contains(key) && make_folder(folder_) &&
         can_spare(usual_tile_bytes);
}

/// The bytes that all entries may take, which a nearly full disk lowers.
std::uint64_t RenditionCache::room() const {
  std::error_code unknown;
  const auto available = fs::space(folder_, unknown).available;
  const std::uint64_t usable = unknown ? 0 : bytes_ + available;
  return std::min(bytes_max_, usable - std::min(usable, cache_free_bytes_min));
}

bool RenditionCache::can_spare(std::uint64_t bytes) const {
  const auto limit = room();
  const auto spare_before = time_ago(spare_age);
  auto needed = bytes_ + bytes;
  for (const auto& entry : by_use_) {
    if (needed <= limit || entry.used_at_s >= spare_before) {
      break;
    }
    needed -= entry.bytes;
  }
  return needed <= limit;
}

void RenditionCache::load_once() {
  if (std::exchange(is_loaded_, true)) {
    return;
  }
  std::multimap<std::pair<time_t, long>, Entry> by_time;
  std::error_code error;
  for (fs::directory_iterator file(folder_, error), end; !error && file != end;
       file.increment(error)) {
    const auto name = file->path().filename().string();
    const auto key = Key::parse(name);
    struct stat status {};
    if (key && to_text(*key) == name && ::lstat(file->path().c_str(), &status) == 0 &&
        S_ISREG(status.st_mode)) {
      by_time.emplace(std::pair{status.st_mtim.tv_sec, status.st_mtim.tv_nsec},
                      Entry{*key, in_whole_blocks(static_cast<std::uint64_t>(status.st_size)),
                            status.st_mtim.tv_sec});
    }
  }
  for (const auto& [used_at, entry] : by_time) {
    add(entry, by_use_.end());
  }
  shrink_to(bytes_max_);
}

void RenditionCache::add(const Entry& entry, std::list<Entry>::iterator before) {
  entries_[entry.key] = by_use_.insert(before, entry);
  bytes_ += entry.bytes;
}

void RenditionCache::remove(Key key) {
  ::unlink((folder_ / to_text(key)).c_str());
  if (const auto found = entries_.find(key); found != entries_.end()) {
    bytes_ -= found->second->bytes;
    by_use_.erase(found->second);
    entries_.erase(found);
  }
}

void RenditionCache::shrink_to(std::uint64_t bytes) {
  while (bytes_ > bytes) {
    remove(by_use_.front().key);
  }
}

}  // namespace hearth::home
