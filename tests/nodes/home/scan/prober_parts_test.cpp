// The prober's text parsers and protocol. tests/system/library/catalogue/prober_test.py covers
// whole files.

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/sandbox/child_process.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/scan/decode/capture_time.hpp"
#include "nodes/home/scan/decode/playlist_text.hpp"
#include "nodes/home/scan/decode/subtitle_cues.hpp"
#include "nodes/home/scan/probe_worker.hpp"
#include "tests/support/suite.hpp"

#include <gtest/gtest.h>

#include <csignal>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <random>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <thread>

namespace hearth::home {
namespace {

using Entries = std::vector<std::string>;

TEST(LegacyText, NamesInOldCodePagesBecomeUtf8) {
  EXPECT_EQ(display_name("Caf\351"), "Café");
  EXPECT_EQ(display_name("M\366tley Cr\374e"), "Mötley Crüe");
  EXPECT_EQ(display_name("\344\366\374\337"), "äöüß");
  EXPECT_EQ(display_name("\301g\346tis byrjun"), "Ágætis byrjun");
  EXPECT_EQ(display_name("Voyage \340 Paris"), "Voyage à Paris");
  EXPECT_EQ(display_name("Don\222t"), "Don’t");
  EXPECT_EQ(display_name("\312\350\355\356"), "Кино");
  EXPECT_EQ(display_name("\304\304\322"), "ДДТ");
  EXPECT_EQ(display_name("\360\305\323\316\321"), "Песня");
  EXPECT_EQ(display_name("\214\343\247\353\252\240"), "Музыка");
  EXPECT_EQ(display_name("Dvo\370\341k"), "Dvořák");
  EXPECT_EQ(display_name("\243\363d\237"), "Łódź");
  EXPECT_EQ(display_name("\312\341\353\347\354\335\361\341"), "Καλημέρα");
  EXPECT_EQ(display_name("Bar\375\376 Man\347o"), "Barış Manço");
  EXPECT_EQ(display_name("\351\370\345\371\354\351\355 \371\354"
                         " \346\344\341"),
            "ירושלים של זהב");
  EXPECT_EQ(display_name("\326\334\275\334\302\327"), "周杰伦");
  EXPECT_EQ(display_name("\276H\304R\247g"), "鄧麗君");
  EXPECT_EQ(display_name("\223\214\213\236"), "東京");
  EXPECT_EQ(display_name("\276\306\270\256\266\373"), "아리랑");
}

TEST(LegacyText, AnyNameBecomesStableNormalText) {
  std::mt19937 random(1);
  for (int i = 0; i < 500; ++i) {
    std::string name(1 + random() % 16, ' ');
    for (auto& c : name) {
      c = static_cast<char>(random());
    }
    const auto shown = display_name(name);
    EXPECT_FALSE(shown.empty());
    EXPECT_EQ(nfc(shown), shown);
    EXPECT_EQ(display_name(shown), shown);
  }
}

TEST(Playlist, NormalisesLocations) {
  const auto list = parse_playlist(
      "\xEF\xBB\xBF#EXTM3U\r\n#PLAYLIST: Mix\r\n#EXTINF:1,x\r\n..\\A\\1.mp3\r\n\r\n"
      "\"C:\\My Music\\2.mp3\"\rfile:///D:/Caf%C3%A9/3.mp3\nfile://nas/m/4.mp3\n"
      "https://radio.example/live\n./100%.mp3\nb%20c.mp3\n\\\\nas\\m\\5.mp3");
  EXPECT_EQ(list.title, "Mix");
  EXPECT_EQ(list.playlist, (Entries{"../A/1.mp3", "/My Music/2.mp3", "/Café/3.mp3", "/m/4.mp3",
                                    "100%.mp3", "b c.mp3", "/nas/m/5.mp3"}));
}

TEST(Playlist, OrdersPlsEntriesByNumber) {
  EXPECT_EQ(parse_playlist("[Playlist]\nFile10=b=c.mp3\nTitle2=x\nfile2 = Caf\xE9.mp3").playlist,
            (Entries{"Café.mp3", "b=c.mp3"}));
}

TEST(Playlist, IsBoundedAndRefusesWhatIsNone) {
  std::string text;
  for (std::size_t i = 0; i <= playlist_items_max; ++i) {
    text += "a.mp3\n";
  }
  EXPECT_EQ(parse_playlist(text).playlist.size(), playlist_items_max);
  EXPECT_FALSE(parse_playlist("#EXTM3U\n#EXT-X-TARGETDURATION:6\n0.ts").readable);
  EXPECT_FALSE(parse_playlist(std::string("binary\0\0data", 12)).readable);
}

TEST(CaptureTime, IgnoresClocksThatWereNeverSet) {
  for (const auto* text : {"0000:00:00 00:00:00", "    :  :  ", "1970-01-01T00:00:00Z",
                           "1904-01-01 00:00:00", "2021:02:30 10:00:00", "2021", ""}) {
    ProbeAnswer answer;
    offer_capture_time(text, answer);
    EXPECT_FALSE(answer.taken_at_s) << text;
  }
}

TEST(SubtitleCues, NestMarkupAndDropDrawings) {
  EXPECT_EQ(write_cues({{0, 9, R"(,,,,,,,,{\p1}m 0 0 l 9 9)"},
                        {3'600'000, 3'661'001, R"(,,,,,,,,{\i1}a {\b1}b{\i0}\N\Nc --> d)"}},
                       CueFormat::webvtt),
            "WEBVTT\n\n01:00:00.000 --> 01:01:01.001\n<i>a <b>b</b></i>\n<b>c --&gt; d</b>\n\n");
}

TEST(ProbeAnswer, CarriesDetailsAndDecidesTheMimeType) {
  ProbeAnswer answer;
  answer.readable = true;
  answer.details = {
      "a", "b", {{"composer", "c"}},      1, 1999, true, -210, "mp4", "aac", "h264", 41, 5, 6,
      7,   8,   {{"en", "SDH", false, 3}}};
  answer.keywords = "live";
  answer.playlist = {"a/b.mp3"};
  answer.true_extension = "mp4";
  EXPECT_EQ(decode_probe_answer(encode_probe_answer(answer)).value(), answer);
  EXPECT_EQ(mime_of(*media_type_of("a.mp3"), answer), "audio/mp4");
  answer.true_extension = "svg";
  EXPECT_EQ(mime_of(*media_type_of("a.mp3"), answer), "audio/mpeg");
}

TEST(ProbeWorker, IsInterruptedFromAnotherThreadAndRecoversWithoutSigchld) {
  const auto previous = std::signal(SIGCHLD, SIG_IGN);
  const UniqueFd file(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  ProbeWorker worker({{HEARTH_PROBE_HELPER, "hang"}, std::chrono::hours(1), std::chrono::hours(1)});
  EXPECT_TRUE(worker.ask(ProbeTask::describe, file.get(), "m3u"));
  std::stop_source stop;
  const std::jthread other([&stop] { stop.request_stop(); });
  const auto hung = worker.ask(ProbeTask::describe, file.get(), "flac", {}, stop.get_token());
  EXPECT_TRUE(!hung && hung.error().code == ErrorCode::stopping);
  EXPECT_TRUE(worker.ask(ProbeTask::describe, file.get(), "m3u"));
  worker.kill();
  std::signal(SIGCHLD, previous);
}

TEST(ProbeWorker, WaitsForASlowChildButNotForOneThatLoopsOrStalls) {
  const UniqueFd file(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  const auto code_of = [&file](const ProbeOptions& options) {
    const auto answer = ProbeWorker(options).ask(ProbeTask::describe, file.get(), "flac");
    return answer ? ErrorCode::none : answer.error().code;
  };
  const Millis hour = std::chrono::hours(1);
  EXPECT_EQ(code_of({{HEARTH_PROBE_HELPER, "slow"}, Millis{1500}, hour}), ErrorCode::none);
  EXPECT_EQ(code_of({{HEARTH_PROBE_HELPER, "spin"}, Millis{1}, hour}), ErrorCode::timed_out);
  EXPECT_EQ(code_of({{HEARTH_PROBE_HELPER, "hang"}, hour, Millis{1}}), ErrorCode::timed_out);
}

/// Makes the calling thread's attempts to kill a child do nothing, as when the child hangs on a
/// disk.
bool disarm_kill() {
  sock_filter code[] = {{BPF_LD | BPF_W | BPF_ABS, 0, 0, 0},
                        {BPF_JMP | BPF_JEQ, 0, 1, SYS_pidfd_send_signal},
                        {BPF_RET, 0, 0, SECCOMP_RET_ERRNO},
                        {BPF_RET, 0, 0, SECCOMP_RET_ALLOW}};
  const sock_fprog program{4, code};
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

TEST(ChildProcess, ReapsAChildThatOutlivesIt) {
  auto child = sandbox::ChildProcess::spawn({"/bin/sleep", "60"}, {});
  ASSERT_TRUE(child);
  const auto pid = child.value()->pid();
  std::thread([&child] {
    EXPECT_TRUE(disarm_kill());
    child.value().reset();
  }).join();
  ASSERT_EQ(::kill(pid, SIGKILL), 0);
  const auto deadline = std::chrono::steady_clock::now() + suite::patience();
  // A zombie still accepts signals, and no event tells that another thread has reaped it.
  while (::kill(pid, 0) == 0 && std::chrono::steady_clock::now() < deadline) {
    std::this_thread::yield();
  }
  EXPECT_NE(::kill(pid, 0), 0);
}

}  // namespace
}  // namespace hearth::home
