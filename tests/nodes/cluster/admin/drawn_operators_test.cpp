// Two operators draw commands and slips, which run the real signing code on real folders against a
// modelled cluster. After each step, the root's list and the voters may differ only in what that
// step has named. HEARTH_SEEDS=FIRST-LAST draws other histories.
//
// The operators follow the manual in three things: they publish a list when they sign it, copy the
// cluster's list when an offline command asks for that, and share the folder after a restore.

#include "nodes/common/support/files/unique_fd.hpp"
#include "tests/nodes/cluster/admin/operator_story.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fcntl.h>
#include <unistd.h>

namespace hearth::cli::modelled {
namespace drawn_operators_test {

class DrawnOperators : public ::testing::Test {
 public:
  /// The commands write thousands of files, and show every plan on stderr.
  DrawnOperators() {
    const UniqueFd nothing(::open("/dev/null", O_WRONLY | O_CLOEXEC));
    HEARTH_CHECK(nothing.get() >= 0);
    ::dup2(nothing.get(), STDERR_FILENO);
    const auto base = ::access("/dev/shm", W_OK) == 0 ? "/dev/shm" : fs::temp_directory_path();
    auto name = (base / "hearth_test_XXXXXX").string();
    HEARTH_CHECK(::mkdtemp(name.data()) != nullptr);
    folder_ = name;
  }
  ~DrawnOperators() override {
    ::dup2(stderr_.get(), STDERR_FILENO);
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }

  /// The commands and the rule that they break, or nothing.
  [[nodiscard]] std::string failure_of(const std::vector<std::uint32_t>& steps,
                                       bool has_servers) const {
    Story story(folder_ / "story", has_servers);
    for (const auto step : steps) {
      if (const auto broken = story.take_step(step); !broken.empty()) {
        return story.transcript() + "BROKEN: " + broken;
      }
    }
    return {};
  }

 private:
  UniqueFd stderr_{::dup(STDERR_FILENO)};
  fs::path folder_;
};

TEST_F(DrawnOperators, ChangeOnlyWhatTheyName) {
  std::uint32_t first = 1;
  auto last = suite::sweep(100U, 1000U);
  if (const char* const seeds = std::getenv("HEARTH_SEEDS")) {
    char dash = 0;
    std::istringstream text(seeds);
    text >> first;
    last = text >> dash >> last ? last : first;
  }
  constexpr int failures_max = 8;
  int failures = 0;
  for (auto seed = first; seed <= last && failures < failures_max; ++seed) {
    std::vector<std::uint32_t> steps(24);
    std::ranges::generate(steps, std::mt19937(seed));
    const bool has_servers = seed % 2 == 0;
    if (failure_of(steps, has_servers).empty()) {
      continue;
    }
    for (auto i = std::ssize(steps) - 1; i >= 0; --i) {
      auto fewer = steps;
      fewer.erase(fewer.begin() + i);
      steps = failure_of(fewer, has_servers).empty() ? steps : fewer;
    }
    ++failures;
    ADD_FAILURE() << "seed " << seed << (has_servers ? ", with `hearth serve`:\n" : ", by hand:\n")
                  << failure_of(steps, has_servers);
  }
}

}  // namespace drawn_operators_test
}  // namespace hearth::cli::modelled
