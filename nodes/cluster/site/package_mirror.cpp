#include "nodes/cluster/site/package_mirror.hpp"

#include "nodes/common/store/sha256.hpp"
#include "nodes/common/support/files/files.hpp"

#include <fmt/format.h>
#include <set>
#include <utility>

namespace hearth::site {
namespace {

std::string text_in(const Bytes& bytes) {
  return {bytes.begin(), bytes.end()};
}

std::string key_of(const std::string& path) {
  return std::string(apt_prefix) + path;
}

}  // namespace

PackageMirror::PackageMirror(std::shared_ptr<store::ObjectStore> store,
                             std::filesystem::path folder)
    : store_(std::move(store)),
      folder_(std::move(folder)),
      served_(std::make_shared<Repository>()) {}

Result<void> PackageMirror::refresh(const store::Call& call) {
  if (roots_.release.empty()) {
    const auto release = read_file(folder_ / signed_release_file, index_bytes_max);
    const auto key = read_file(folder_ / public_key_file, index_bytes_max);
    if (release && key && adopt({release.value(), key.value()}, call)) {
      return {};
    }
  }
  const auto release = store_->get(key_of(signed_release_file), index_bytes_max, call);
  if (!release && release.error().code == ErrorCode::not_found && roots_.release.empty()) {
    return {};
  }
  HEARTH_TRY(release);
  HEARTH_TRY_VALUE(key, store_->get(key_of(public_key_file), index_bytes_max, call));
  const Roots roots{release.value(), key};
  return roots == roots_ ? Result<void>() : adopt(roots, call);
}

Result<void> PackageMirror::adopt(const Roots& roots, const store::Call& call) {
  HEARTH_TRY(make_folder(folder_));
  HEARTH_TRY_VALUE(copied, copy(roots, call));
  HEARTH_TRY(write_file(folder_ / public_key_file, roots.key, 0644));
  HEARTH_TRY(write_file(folder_ / signed_release_file, roots.release, 0644));
  // A client that has just read the previous index still finds what that names.
  auto previous = std::exchange(newest_files_, copied.files);
  copied.files.merge(previous);
  served_ = std::make_shared<Repository>(std::move(copied));
  roots_ = roots;
  remove_unused();
  return {};
}

Result<Repository> PackageMirror::copy(const Roots& roots, const store::Call& call) const {
  Repository repository{folder_, {}, {}};
  HEARTH_TRY_VALUE(indexes, parse_release(text_in(roots.release)));
  for (const auto& index : indexes) {
    HEARTH_TRY_VALUE(bytes, fetch(index.by_hash(), index, call));
    HEARTH_TRY_VALUE(packages, parse_packages(index.lists_packages() ? text_in(bytes) : ""));
    repository.packages.insert(repository.packages.end(), packages.begin(), packages.end());
    repository.files[index.path] = repository.files[index.by_hash()] = index;
  }
  for (const auto& package : repository.packages) {
    HEARTH_TRY(fetch(package.file.path, package.file, call));
    repository.files[package.file.path] = package.file;
  }
  for (const auto& [path, bytes] :
       {std::pair(signed_release_file, &roots.release), std::pair(public_key_file, &roots.key)}) {
    const IndexedFile file{path, bytes->size(), store::sha256_hex(*bytes)};
    HEARTH_TRY(write_file(folder_ / file.sha256, *bytes, 0644));
    repository.files[path] = file;
  }
  return repository;
}

Result<Bytes> PackageMirror::fetch(const std::string& path, const IndexedFile& file,
                                   const store::Call& call) const {
  const auto is_right = [&file](const Result<Bytes>& bytes) {
    return bytes && bytes.value().size() == file.bytes &&
           store::sha256_hex(bytes.value()) == file.sha256;
  };
  auto bytes = read_file(folder_ / file.sha256, file.bytes);
  if (is_right(bytes)) {
    return bytes;
  }
  bytes = store_->get(key_of(path), file.bytes, call);
  HEARTH_TRY(bytes);
  if (!is_right(bytes)) {
    return Error{ErrorCode::object_damaged,
                 fmt::format("{} does not match the repository's index", key_of(path))};
  }
  HEARTH_TRY(write_file(folder_ / file.sha256, bytes.value(), 0644));
  return bytes;
}

void PackageMirror::remove_unused() const {
  std::set<std::string> used{signed_release_file, public_key_file};
  for (const auto& [path, file] : served_->files) {
    used.insert(file.sha256);
  }
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder_, error), end; !error && entry != end;
       entry.increment(error)) {
    if (std::error_code ignored; !used.contains(entry->path().filename().string())) {
      std::filesystem::remove(entry->path(), ignored);
    }
  }
}

}  // namespace hearth::site
