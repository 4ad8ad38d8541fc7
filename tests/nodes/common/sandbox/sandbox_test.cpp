#include "nodes/common/sandbox/sandbox.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <functional>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <string>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace hearth::sandbox {
namespace {

class Sandbox : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_NE(::mkdtemp(folder_.data()), nullptr);
    input_ = folder_ + "/input";
    other_ = folder_ + "/other";
    std::ofstream(input_) << "input";
    std::ofstream(other_) << "other";
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  /// Runs `action` in a child process.
  [[nodiscard]] bool succeeds(const std::function<bool()>& action, bool is_confined) const {
    const pid_t child = ::fork();
    if (child == 0) {
      if (is_confined && !confine({.readable = {input_}})) {
        std::_Exit(2);
      }
      std::_Exit(action() ? 0 : 1);
    }
    int status = -1;
    ::waitpid(child, &status, 0);
    EXPECT_TRUE(WIFEXITED(status) && WEXITSTATUS(status) < 2) << status;
    return status == 0;
  }

  [[nodiscard]] bool forbids(const std::function<bool()>& action) const {
    return !succeeds(action, true) && succeeds(action, false);
  }

  std::string folder_ = ::testing::TempDir() + "hearth-sandbox-XXXXXX";
  std::string input_;
  std::string other_;
};

TEST_F(Sandbox, AThreadReadsTheInput) {
  if (!has_landlock()) {
    GTEST_SKIP() << "the kernel has no Landlock";
  }
  const auto reads = [this] {
    std::string word;
    std::thread([&] { std::ifstream(input_) >> word; }).join();
    return word == "input";
  };
  EXPECT_TRUE(succeeds(reads, true));
}

TEST_F(Sandbox, NoOtherFileIsReadable) {
  if (!has_landlock()) {
    GTEST_SKIP() << "the kernel has no Landlock";
  }
  EXPECT_TRUE(forbids([this] { return ::open(other_.c_str(), O_RDONLY) >= 0; }));
  EXPECT_TRUE(forbids([this] { return ::open(folder_.c_str(), O_RDONLY) >= 0; }));
}

TEST_F(Sandbox, WithoutLandlockNoFileCanBeOpened) {
  const auto is_refused = [this] {
    std::array<sock_filter, 4> rules{{
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_landlock_create_ruleset, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    }};
    const sock_fprog old_kernel{rules.size(), rules.data()};
    const int input = ::open(input_.c_str(), O_RDONLY);
    char first = 0;
    return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &old_kernel) == 0 && !has_landlock() &&
           confine({}) && ::open(other_.c_str(), O_RDONLY) < 0 && ::read(input, &first, 1) == 1;
  };
  EXPECT_TRUE(succeeds(is_refused, false));
}

TEST_F(Sandbox, NothingCanBeChanged) {
  const char* path = input_.c_str();
  EXPECT_TRUE(forbids([path] { return ::open(path, O_WRONLY) >= 0; }));
  EXPECT_TRUE(forbids([path] { return ::open(path, O_RDONLY | O_TRUNC) >= 0; }));
  EXPECT_TRUE(forbids([path] { return ::truncate(path, 0) == 0; }));
  EXPECT_TRUE(forbids([path] { return ::chmod(path, 0600) == 0; }));
  EXPECT_TRUE(forbids([path] { return ::unlink(path) == 0; }));
  EXPECT_TRUE(forbids([path] { return ::open(path, O_RDONLY | O_CREAT, 0600) >= 0; }));
}

TEST_F(Sandbox, NoSocketAndNoOtherProcessIsWithinReach) {
  EXPECT_TRUE(forbids([] { return ::socket(AF_INET, SOCK_DGRAM, 0) >= 0; }));
  EXPECT_TRUE(forbids([] { return ::socket(AF_UNIX, SOCK_STREAM, 0) >= 0; }));
  EXPECT_TRUE(forbids([] { return ::kill(::getppid(), 0) == 0; }));
  EXPECT_TRUE(forbids([] { return ::fork() >= 0; }));
  EXPECT_TRUE(forbids([] { return ::execl("/bin/true", "true", nullptr) == 0; }));
}

TEST_F(Sandbox, LimitsCannotBeRaised) {
  const rlimit more{100, 100};
  EXPECT_TRUE(forbids([&more] { return ::setrlimit(RLIMIT_NOFILE, &more) == 0; }));
}

}  // namespace
}  // namespace hearth::sandbox
