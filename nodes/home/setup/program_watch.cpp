#include "nodes/home/setup/program_watch.hpp"

#include <cerrno>
#include <sys/stat.h>

namespace hearth::setup {

ProgramWatch::ProgramWatch(std::filesystem::path program) : program_(std::move(program)) {
  look({});
  first_ = seen_.front();
}

void ProgramWatch::look(Instant now) {
  const auto tree = program_.parent_path().parent_path();
  std::vector<Stamp> stamps;
  for (const auto& path : {program_, tree / "bin", tree / "lib/bundled", tree / "libexec"}) {
    struct stat file {};
    if (::stat(path.c_str(), &file) != 0 && errno != ENOENT && path == program_) {
      return;  // A failing disk or network mount says nothing about the program.
    }
    stamps.push_back({static_cast<std::int64_t>(file.st_ino), file.st_size, file.st_mtim.tv_sec,
                      file.st_mtim.tv_nsec});
  }
  if (stamps != seen_) {
    seen_ = std::move(stamps);
    changed_at_ = now;
    failure_.clear();
  }
}

ProgramWatch::State ProgramWatch::state() const {
  if (seen_.front() == first_) {
    return State::unchanged;
  }
  if (seen_.front() == Stamp{}) {
    return State::removed;
  }
  return failure_.empty() ? State::replaced : State::cannot_start;
}

bool ProgramWatch::has_settled(Instant now) const {
  return now - changed_at_ >= (state() == State::removed ? removed_after : replaced_after);
}

}  // namespace hearth::setup
