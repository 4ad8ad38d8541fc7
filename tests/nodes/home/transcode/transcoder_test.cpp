// The transcoder with the real FFmpeg. tests/system/library/films/transcode_test.py checks what it
// encodes.

#include "nodes/home/transcode/transcoder.hpp"

#include "messages/seal/random.hpp"
#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/sandbox/sandbox.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <future>
#include <iostream>
#include <memory>
#include <poll.h>
#include <string>
#include <unistd.h>
#include <utility>
#include <vector>

namespace hearth::transcode {
namespace {

using home::RenditionFormat;

Result<Bytes> read_once(Output& output, std::size_t bytes_max = 5000) {
  const auto answer = std::make_shared<std::promise<Result<Bytes>>>();
  auto future = answer->get_future();
  output.read(bytes_max, [answer](Result<Bytes> bytes) { answer->set_value(std::move(bytes)); });
  return future.get();
}

ErrorCode failure_of(Output& output) {
  const auto bytes = read_once(output);
  return bytes ? ErrorCode::none : bytes.error().code;
}

Bytes read_rest(Output& output) {
  Bytes all;
  auto bytes = read_once(output);
  for (; bytes && !bytes.value().empty(); bytes = read_once(output)) {
    all.insert(all.end(), bytes.value().begin(), bytes.value().end());
  }
  EXPECT_TRUE(bytes) << bytes.error().detail;
  return all;
}

class Transcoding : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_NE(::mkdtemp(folder_.data()), nullptr);
    film_ = folder_ + "/film.mkv";
    const auto command =
        "ffmpeg -nostdin -v error -f lavfi -i testsrc=s=160x90:d=3 -f lavfi "
        "-i anoisesrc=d=3 -c:v ffv1 -c:a flac " +
        film_;
    ASSERT_EQ(std::system(command.c_str()), 0);
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  [[nodiscard]] Request request(const home::Rendition& rendition, std::uint64_t offset = 0) const {
    Request made{
        UniqueFd(::open(film_.c_str(), O_RDONLY | O_CLOEXEC)), {}, rendition, listener_, offset};
    made.item.kind = home::ItemKind::video;
    return made;
  }

  std::string folder_ = ::testing::TempDir() + "hearth-transcode-XXXXXX";
  std::string film_;
  NodeId listener_ = seal::random_id<NodeId>();
  Transcoder transcoder_{{.launcher = HEARTH_SANDBOX, .jobs_max = 1, .film_wait_max = Millis{1}}};
};

TEST_F(Transcoding, ASecondRunResumesWithTheSameBytes) {
  std::vector formats{RenditionFormat::mp3, RenditionFormat::opus, RenditionFormat::mpegts};
  formats.resize(suite::sweep(1U, 3U));
  for (const auto format : formats) {
    const auto whole = read_rest(*transcoder_.open(request({format})));
    ASSERT_GT(whole.size(), 20'001U);
    EXPECT_EQ(read_rest(*transcoder_.open(request({format}, 20'001))),
              Bytes(whole.begin() + 20'001, whole.end()));
  }
}

TEST_F(Transcoding, RateLimitedVideoResumesOnlyFromTheListenersOwnJob) {
  const home::Rendition limited{.format = RenditionFormat::mpegts, .bitrate_max_kbps = 500};
  auto first = transcoder_.open(request(limited));
  const auto whole = read_rest(*first);
  ASSERT_GT(whole.size(), 777U);
  first->keep_for_resume();
  first.reset();
  auto foreign = request(limited, 777);
  foreign.listener = seal::random_id<NodeId>();
  EXPECT_EQ(failure_of(*transcoder_.open(std::move(foreign))), ErrorCode::range_invalid);
  EXPECT_EQ(read_rest(*transcoder_.open(request(limited, 777))),
            Bytes(whole.begin() + 777, whole.end()));
  EXPECT_EQ(failure_of(*transcoder_.open(request(limited, 777))), ErrorCode::range_invalid);
}

TEST_F(Transcoding, TwoDevicesOfOneListenerBothResume) {
  const auto whole = read_rest(*transcoder_.open(request({RenditionFormat::lpcm})));
  ASSERT_GT(whole.size(), 100'000U);
  auto first = transcoder_.open(request({RenditionFormat::lpcm}, 9000));
  const auto second = transcoder_.open(request({RenditionFormat::lpcm}, 7000));
  EXPECT_EQ(read_rest(*first), Bytes(whole.begin() + 9000, whole.end()));
  first.reset();
  EXPECT_EQ(read_rest(*second), Bytes(whole.begin() + 7000, whole.end()));
}

TEST_F(Transcoding, ADeviceThatFallsBehindAnotherResumesWithItsOwnJob) {
  film_ = folder_ + "/long.wav";
  const auto command = "ffmpeg -nostdin -v error -f lavfi -i anoisesrc=d=70 " + film_;
  ASSERT_EQ(std::system(command.c_str()), 0);
  const auto paused = transcoder_.open(request({RenditionFormat::lpcm}, 100));
  const auto playing = transcoder_.open(request({RenditionFormat::lpcm}, 100));
  const auto rest = read_rest(*playing);
  EXPECT_EQ(kind_of(failure_of(*paused)), ErrorKind::transient);
  EXPECT_EQ(read_rest(*transcoder_.open(request({RenditionFormat::lpcm}, 100))), rest);
}

TEST_F(Transcoding, AReadErrorIsNotTheEndOfTheFile) {
  if (std::system("strace -o /dev/null true") != 0) {
    GTEST_SKIP() << "strace is missing, or may not trace";
  }
  const auto launcher = folder_ + "/failing-disk";
  std::ofstream(launcher) << "#!/bin/sh\nshift\nexec strace -f -o /dev/null -P " << film_
                          << " -e inject=read:error=EIO:when=6+ \"$@\"\n";
  std::filesystem::permissions(launcher, std::filesystem::perms::owner_all);
  Transcoder failing({.launcher = launcher});
  const auto output = failing.open(request({RenditionFormat::lpcm}));
  auto bytes = read_once(*output);
  ASSERT_TRUE(bytes) << bytes.error().detail;
  while (bytes && !bytes.value().empty()) {
    bytes = read_once(*output);
  }
  ASSERT_FALSE(bytes);
  EXPECT_EQ(bytes.error().code, ErrorCode::not_readable);
}

TEST_F(Transcoding, ADamagedFileStillPlays) {
  std::fstream(film_).seekp(100'000) << std::string(20'000, 'x');
  std::filesystem::resize_file(film_, std::filesystem::file_size(film_) - 20'000);
  EXPECT_GT(read_rest(*transcoder_.open(request({RenditionFormat::lpcm}))).size(), 50'000U);
}

TEST_F(Transcoding, ALingeringJobGivesUpItsPlace) {
  film_ = folder_ + "/noise.mkv";
  const auto command =
      "ffmpeg -nostdin -v error -f lavfi -i color=s=160x90:d=3,noise=alls=99:allf=t "
      "-f lavfi -i anoisesrc=d=3 -c:v ffv1 -c:a flac " +
      film_;
  ASSERT_EQ(std::system(command.c_str()), 0);
  const home::Rendition stream{RenditionFormat::mpegts};
  auto first = transcoder_.open(request(stream));
  EXPECT_EQ(failure_of(*first), ErrorCode::none);
  EXPECT_EQ(failure_of(*transcoder_.open(request(stream))), ErrorCode::overloaded);
  EXPECT_EQ(failure_of(*transcoder_.open(request({RenditionFormat::mp3}))), ErrorCode::none);
  first->keep_for_resume();
  first.reset();
  const home::Rendition other{.format = RenditionFormat::mpegts, .height_max = 72};
  EXPECT_EQ(failure_of(*transcoder_.open(request(other))), ErrorCode::none);
}

using LongTranscoding = Transcoding;

// The quick command has the order of turns in turns_test.cpp.
TEST_F(LongTranscoding, ASongThatPlaysOvertakesADownloadAndAnotherDownloadDoesNot) {
  film_ = folder_ + "/long.wav";
  const auto command = "ffmpeg -nostdin -v error -f lavfi -i anoisesrc=d=400:r=8000 " + film_;
  ASSERT_EQ(std::system(command.c_str()), 0);
  const home::Rendition song{.format = RenditionFormat::mp3, .bitrate_max_kbps = 32};
  const auto first = transcoder_.open(request(song));
  ASSERT_EQ(failure_of(*first), ErrorCode::none);
  auto download = std::async(std::launch::async, [&first] { return read_rest(*first).size(); });
  const auto second = transcoder_.open(request(song));
  std::size_t meanwhile = 0;
  while (download.wait_for(Millis{0}) != std::future_status::ready) {
    meanwhile += read_once(*second).value().size();
  }
  EXPECT_GT(meanwhile, 10U * 4000) << "ten seconds to play";
  const auto whole = download.get();
  EXPECT_LT(meanwhile, whole) << "the first download ends first";
  // A reader that is not scheduled gives up its turn, so `./dev bench deadline` judges the share.
  std::cout << "measured transcode.held_back_percent " << 100 * meanwhile / whole << " 50\n";
}

TEST_F(Transcoding, OnlyWorkUsesUpTheTimeForTheFirstBytes) {
  const auto failure_with = [this](const std::string& name, const std::string& script) {
    const auto launcher = folder_ + "/" + name;
    std::ofstream(launcher) << "#!/bin/sh\n" << script << "\n";
    std::filesystem::permissions(launcher, std::filesystem::perms::owner_all);
    Transcoder impatient({.launcher = launcher, .silent_work_max = Millis{200}});
    return failure_of(*impatient.open(request({RenditionFormat::mp3})));
  };
  EXPECT_EQ(failure_with("waits", "/bin/sleep 0.6; echo sound"), ErrorCode::none);
  EXPECT_EQ(failure_with("loops", "while :; do :; done"), ErrorCode::timed_out);
}

TEST_F(Transcoding, AfterAFailureBehindItsHeaderTheNextTryOfASegmentLearnsTheCause) {
  const auto launcher = folder_ + "/fails-late";
  std::ofstream(launcher) << "#!/bin/sh\nuntil /bin/sleep 0.05; [ -e " << folder_
                          << "/fail ]; do :; done\nexit 1\n";
  std::filesystem::permissions(launcher, std::filesystem::perms::owner_all);
  Transcoder failing({.launcher = launcher, .header_wait_max = Millis{20}});
  const auto open_segment = [&] {
    auto segment = request({.format = RenditionFormat::hls_segment, .length_ms = 3000});
    segment.item.duration_ms = 3000;
    return failing.open(std::move(segment));
  };
  const auto first = open_segment();
  ASSERT_TRUE(read_once(*first, 0));
  std::ofstream(folder_ + "/fail").close();
  EXPECT_EQ(failure_of(*first), ErrorCode::not_convertible);
  const auto header = read_once(*open_segment(), 0);
  ASSERT_FALSE(header);
  EXPECT_EQ(header.error().code, ErrorCode::not_convertible);
}

TEST_F(Transcoding, AMissingProgramIsReported) {
  for (const auto& options :
       {Options{HEARTH_SANDBOX, "no-such-ffmpeg"}, Options{folder_ + "/none"}}) {
    EXPECT_EQ(failure_of(*Transcoder(options).open(request({RenditionFormat::mp3}))),
              ErrorCode::converter_missing);
  }
}

TEST_F(Transcoding, AFileThatNamesAnotherFileDoesNotGetIt) {
  const auto named = std::exchange(film_, folder_ + "/list.mkv");
  for (const auto& text :
       {"ffconcat version 1.0\nfile " + named + "\n",
        "#EXTM3U\n#EXT-X-TARGETDURATION:3\n#EXTINF:3,\n" + named + "\n#EXT-X-ENDLIST\n"}) {
    std::ofstream(film_) << text;
    EXPECT_EQ(failure_of(*transcoder_.open(request({RenditionFormat::mp3}))),
              ErrorCode::not_convertible);
  }
}

TEST_F(Transcoding, TheLauncherLetsAProgramReadOnlyItsInput) {
  if (!sandbox::has_landlock()) {
    GTEST_SKIP() << "the kernel has no Landlock";
  }
  const auto status_of_cat = [this](const std::string& path) {
    auto child = sandbox::ChildProcess::spawn(
        {HEARTH_SANDBOX, std::to_string(::getpid()), "/bin/cat", path}, {request({}).file.get()});
    pollfd ended{child.value()->descriptor(), POLLIN, 0};
    ::poll(&ended, 1, static_cast<int>(Millis(suite::patience()).count()));
    return child.value()->exit_status();
  };
  std::filesystem::copy_file(film_, folder_ + "/other.mkv");
  EXPECT_EQ(status_of_cat(film_), 0);
  EXPECT_EQ(status_of_cat(folder_ + "/other.mkv"), 1);
}

}  // namespace
}  // namespace hearth::transcode
