// A host program that treats libhearth-home badly, in steps that a seed draws. Three threads share
// two homes. They call the library at random, fork, and let folders vanish. The process then ends
// in one of several ways. embed_drawn_test.py runs it, in a folder that has the folders A, B and C.
//
//     drawn-host SEED    prints "ended" and exits with 7, or says which promise was broken
//     drawn-host check   starts both homes anew, and looks for each playlist that was acknowledged

#include <arpa/inet.h>
#include <array>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <hearth/home.h>
#include <memory>
#include <mutex>
#include <random>
#include <shared_mutex>
#include <stdio_ext.h>
#include <string>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>
#include <vector>

namespace {

namespace fs = std::filesystem;
using Draws = std::mt19937;

constexpr int drawn_status = 7;
constexpr int steps_per_thread = 6;
constexpr std::array media_names{"A", "B", "C"};
/// It leads to a server that never answers, so a join lasts until something ends it.
const char* const invitation = std::getenv("DRAWN_INVITATION");

struct Slot {
  std::string data;
  hearth_home* home = nullptr;
  /// Shared by steps that expect nothing of each other. A step that checks a promise is alone.
  std::shared_mutex turn;
};

// Threads use these while the process exits.
auto& slots = *new std::array<Slot, 2>;
std::atomic<bool> is_exiting = false;
const pid_t host_pid = ::getpid();
std::atomic<int> playlists_made = 0;

void expect(bool holds, const char* promise) {
  if (!holds && !is_exiting) {
    std::fprintf(stderr, "broken: %s (last error: %s)\n", promise, hearth_last_error());
    ::_exit(1);
  }
}

void destroy_homes() {
  for (auto& slot : slots) {
    hearth_home_destroy(slot.home);
    slot.home = nullptr;
  }
}

/// It exists before the library is first called, as a global `unique_ptr` would.
struct Global {
  bool destroys = false;
  ~Global() {
    if (destroys) {
      destroy_homes();
    }
  }
} global;

auto status_of(const Slot& slot) {
  hearth_status* status = nullptr;
  expect(hearth_home_get_status(slot.home, &status) == HEARTH_OK, "a home has a status");
  return std::unique_ptr<hearth_status, void (*)(hearth_status*)>(status, hearth_status_free);
}

/// Returns -1 if nothing listens there.
int connect_to(const std::string& url) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  address.sin_port = htons(static_cast<std::uint16_t>(std::stoi(url.substr(url.rfind(':') + 1))));
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (socket >= 0 &&
      ::connect(socket, reinterpret_cast<sockaddr*>(&address), sizeof address) != 0) {
    ::close(socket);
    return -1;
  }
  return socket;
}

/// Returns the whole answer, or nothing if the home is away.
std::string ask(const Slot& slot, const std::string& path, const std::string& body = "") {
  const auto status = status_of(slot);
  const std::string url = status->url;
  const int socket = url.empty() ? -1 : connect_to(url);
  if (socket < 0) {
    return {};
  }
  const auto request =
      (body.empty() ? "GET" : "POST") + std::string(" /api/v1/homes/") + status->id + path +
      " HTTP/1.1\r\nConnection: close\r\nHost: " + url.substr(url.rfind('/') + 1) +
      "\r\nAuthorization: Bearer " + status->token +
      "\r\nContent-Type: application/json\r\nContent-Length: " + std::to_string(body.size()) +
      "\r\n\r\n" + body;
  ::send(socket, request.data(), request.size(), MSG_NOSIGNAL);
  std::string answer;
  std::array<char, 4096> buffer{};
  for (ssize_t got = 0; (got = ::read(socket, buffer.data(), buffer.size())) > 0;) {
    answer.append(buffer.data(), static_cast<std::size_t>(got));
  }
  ::close(socket);
  return answer;
}

bool add_playlist(const Slot& slot) {
  const auto name = "list-" + std::to_string(++playlists_made) + "-";
  const bool is_made =
      ask(slot, "/playlists", R"({"name":")" + name + R"("})").starts_with("HTTP/1.1 201");
  if (is_made) {
    std::ofstream(slot.data + ".acknowledged", std::ios::app) << name + "\n";
  }
  return is_made;
}

void create(Slot& slot) {
  expect(hearth_home_create(slot.data.c_str(), &slot.home) == HEARTH_OK || is_exiting, "create");
  if (slot.home == nullptr) {
    ::pause();  // The process is about to end.
  }
  hearth_home_set_option(slot.home, "home.http", "127.0.0.1:0");
}

void run(const Slot& slot) {
  const int result = hearth_home_start(slot.home);
  expect(result == HEARTH_OK || status_of(slot)->state == HEARTH_STATE_RUNNING, "a home starts");
}

/// A child that outlives the test's patience is killed by its alarm.
pid_t fork_child() {
  const pid_t child = ::fork();
  if (child == 0) {
    ::__fpurge(stdout);  // The parent may be about to print.
    const char* patience = std::getenv("HEARTH_PATIENCE");
    ::alarm(patience == nullptr ? 120 : static_cast<unsigned>(std::atoi(patience)));
  }
  return child;
}

void call_anything(Slot& slot, Draws& draw) {
  const std::shared_lock turn(slot.turn);
  const char* folder = media_names.at(draw() % media_names.size());
  hearth_event* event = nullptr;
  std::error_code ignored;
  int result = HEARTH_OK;
  switch (draw() % 10) {
    case 0: result = hearth_home_stop(slot.home); break;
    case 1: result = hearth_home_add_folder(slot.home, folder); break;
    case 2: result = hearth_home_remove_folder(slot.home, folder); break;
    case 3: result = hearth_home_set_option(slot.home, "home.manage", "true"); break;
    case 4: result = hearth_home_next_event(slot.home, 5, &event); break;
    case 5: result = hearth_home_join(slot.home, invitation, "ann"); break;
    case 6: result = hearth_home_cancel_join(slot.home); break;
    case 7:
      fs::exists("C") ? fs::rename("C", "gone", ignored) : fs::rename("gone", "C", ignored);
      break;
    default: result = hearth_home_start(slot.home); add_playlist(slot);
  }
  hearth_event_free(event);
  expect(result == HEARTH_OK || result == HEARTH_ERROR_STATE || result == HEARTH_ERROR_NOT_FOUND ||
             result == HEARTH_ERROR_TIMEOUT,
         "a call fails only for its own reasons");
}

void stop_beside_a_worker(Slot& slot, Draws& /*draw*/) {
  const std::unique_lock turn(slot.turn);
  run(slot);
  const std::string url = status_of(slot)->url;
  const pid_t worker = fork_child();
  if (worker == 0) {
    ::pause();
  }
  expect(hearth_home_stop(slot.home) == HEARTH_OK, "a home stops");
  expect(url.empty() || connect_to(url) < 0, "a stopped home's port is free");
  run(slot);
  ::kill(worker, SIGKILL);
  ::waitpid(worker, nullptr, 0);
}

void let_a_child_exit(Slot& slot, Draws& draw) {
  const std::unique_lock turn(slot.turn);
  run(slot);
  const bool destroys = draw() % 2 == 0;
  const pid_t child = fork_child();
  if (child == 0) {
    global.destroys = destroys;
    std::exit(hearth_home_stop(slot.home) == HEARTH_ERROR_STATE ? drawn_status : 1);
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  expect(WIFEXITED(status) && WEXITSTATUS(status) == drawn_status, "a forked child exits");
  expect(fs::exists(slot.data + "/api") && add_playlist(slot), "its exit leaves the home alone");
}

void remove_a_folder_for_good(Slot& slot, Draws& draw) {
  const std::unique_lock turn(slot.turn);
  run(slot);
  expect(hearth_home_add_folder(slot.home, "B") == HEARTH_OK, "a folder is added");
  if (draw() % 3 != 0) {
    hearth_home_stop(slot.home);
  }
  expect(hearth_home_remove_folder(slot.home, "B") == HEARTH_OK, "a folder is removed");
  hearth_home_destroy(slot.home);
  create(slot);
  const auto status = status_of(slot);
  for (std::size_t at = 0; at < status->folder_count; ++at) {
    expect(fs::path(status->folders[at]).filename() != "B", "a removed folder stays removed");
  }
}

void lose_the_data_folder(Slot& slot, Draws& draw) {
  const std::unique_lock turn(slot.turn);
  hearth_home_cancel_join(slot.home);
  run(slot);
  if (is_exiting) {
    return;  // It may not have started.
  }
  const bool comes_back = draw() % 2 == 0;
  const auto aside = slot.data + ".aside";
  std::error_code failed;
  // The list of the acknowledged goes first, because the process may exit at any moment.
  fs::rename(slot.data + ".acknowledged", aside + ".acknowledged", failed);
  if (comes_back) {
    fs::rename(slot.data, aside);
  }
  do {  // The home may add a file meanwhile.
    fs::remove_all(slot.data, failed);
  } while (failed);
  expect(!add_playlist(slot), "a home without its data folder acknowledges nothing");
  hearth_event* event = nullptr;
  while (status_of(slot)->state == HEARTH_STATE_RUNNING) {
    hearth_home_next_event(slot.home, 10, &event);
    hearth_event_free(event);
  }
  expect(hearth_home_start(slot.home) == HEARTH_ERROR_DISK, "it does not begin anew by itself");
  expect(hearth_home_stop(slot.home) == HEARTH_OK && !fs::exists(slot.data),
         "it recreates nothing");
  if (comes_back) {
    fs::rename(aside, slot.data);
    fs::rename(aside + ".acknowledged", slot.data + ".acknowledged", failed);
  } else {
    fs::remove(aside + ".acknowledged", failed);
  }
}

[[noreturn]] void end_process() {
  is_exiting = true;
  std::fputs("ended", stdout);  // It stays in the buffer until `exit` flushes it.
  std::exit(drawn_status);
}

void take_steps(unsigned seed, bool exits) {
  constexpr std::array checks{stop_beside_a_worker, let_a_child_exit, remove_a_folder_for_good,
                              lose_the_data_folder};
  Draws draw(seed);
  const auto last = exits ? draw() % steps_per_thread : steps_per_thread;
  for (unsigned step = 0; step < last && !is_exiting; ++step) {
    auto& slot = slots.at(draw() % slots.size());
    (draw() % 5 == 0 ? checks.at(draw() % checks.size()) : call_anything)(slot, draw);
  }
  if (exits) {
    end_process();
  }
}

int check_playlists() {
  for (auto& slot : slots) {
    std::ifstream acknowledged(slot.data + ".acknowledged");
    if (!acknowledged) {
      continue;
    }
    create(slot);
    run(slot);
    const auto listed = ask(slot, "/views/playlists");
    for (std::string name; acknowledged >> name;) {
      expect(listed.contains(name), "an acknowledged playlist is kept");
    }
  }
  destroy_homes();
  return 0;
}

}  // namespace

/// LeakSanitizer asks this. A forked child lacks the threads that hold the homes' memory.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" [[gnu::visibility("default")]] int __lsan_is_turned_off() {
  return ::getpid() == host_pid ? 0 : 1;
}

int main(int /*count*/, char** arguments) {
  slots[0].data = "first";
  slots[1].data = "second";
  const std::string wish = arguments[1];
  if (wish == "check") {
    return check_playlists();
  }
  Draws draw(static_cast<unsigned>(std::stoul(wish)));
  enum Ending : std::uint8_t { in_a_global, in_atexit, never, from_a_thread, endings };
  const auto ending = draw() % endings;
  global.destroys = ending == in_a_global;
  if (ending == in_atexit) {
    std::atexit(destroy_homes);
  }
  for (auto& slot : slots) {
    create(slot);
    hearth_home_add_folder(slot.home, "A");
  }
  std::vector<std::thread> threads;
  threads.reserve(3);
  for (int each = 0; each < 3; ++each) {
    threads.emplace_back(take_steps, draw(), each == 0 && ending == from_a_thread);
  }
  for (auto& thread : threads) {
    thread.join();
  }
  run(slots[0]);
  end_process();
}
