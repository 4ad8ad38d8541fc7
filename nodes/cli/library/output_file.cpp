#include "nodes/cli/library/output_file.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/output_target.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace hearth::cli {

OutputFile::OutputFile(std::filesystem::path path, std::filesystem::path part, UniqueFd file)
    : path_(std::move(path)), part_(std::move(part)), file_(std::move(file)) {}

OutputFile::~OutputFile() {
  if (file_ && !part_.empty()) {
    ::unlink(part_.c_str());
  }
}

Result<void> OutputFile::check(const std::filesystem::path& path) {
  std::error_code unknown;
  if (std::filesystem::is_directory(path, unknown) || !path.has_filename()) {
    return Error{ErrorCode::value_invalid, path.string() + " is a folder: name a file in it"};
  }
  return {};
}

Result<OutputFile> OutputFile::create(const std::filesystem::path& path) {
  if (auto fits = check(path); !fits) {
    return fits.error();
  }
  auto target = find_output_target(path);
  if (!target) {
    return target.error();
  }
  if (target.value().stream) {
    return OutputFile{path, {}, std::move(target.value().stream)};
  }
  return replace(target.value().path);
}

Result<OutputFile> OutputFile::replace(const std::filesystem::path& path) {
  if (auto fits = check(path); !fits) {
    return fits.error();
  }
  auto part = path;
  part += ".part";
  // Always a new file: what is there may be a link that somebody has laid to a file of ours.
  ::unlink(part.c_str());
  UniqueFd file{::open(part.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666)};
  if (!file) {
    return file_error(errno, part, "create");
  }
  return OutputFile{path, std::move(part), std::move(file)};
}

Result<void> OutputFile::write(BytesView bytes) {
  while (!bytes.empty()) {
    const auto count = ::write(file_.get(), bytes.data(), bytes.size());
    if (count < 0 && errno != EINTR) {
      return file_error(errno, part_.empty() ? path_ : part_, "write");
    }
    bytes = bytes.subspan(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  }
  return {};
}

Result<void> OutputFile::finish() {
  if (part_.empty()) {
    file_.reset();
    return {};
  }
  if (::fsync(file_.get()) != 0) {
    return file_error(errno, part_, "sync");
  }
  if (std::rename(part_.c_str(), path_.c_str()) != 0) {
    return file_error(errno, path_, "rename");
  }
  file_.reset();
  auto folder = path_.parent_path();
  folder = folder.empty() ? std::filesystem::path{"."} : folder;
  const UniqueFd opened{::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  if (!opened || ::fsync(opened.get()) != 0) {
    return file_error(errno, folder, "sync");
  }
  return {};
}

}  // namespace hearth::cli
