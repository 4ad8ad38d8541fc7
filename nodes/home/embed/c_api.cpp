// The functions of hearth/home.h. They check pointers, convert types and let no exception out.

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/home/embed/embedded_home.hpp"
#include "nodes/home/embed/host_boundary.hpp"
#include "nodes/home/embed/process_exit.hpp"

#include <algorithm>
#include <array>
#include <hearth/home.h>
#include <initializer_list>
#include <memory>
#include <optional>
#include <pthread.h>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace embed = hearth::embed;
using hearth::Error;
using hearth::ErrorCode;
using hearth::Result;

struct hearth_home final : embed::EmbeddedHome {  // NOLINT(readability-identifier-naming)
  using EmbeddedHome::EmbeddedHome;
};

namespace {

/// A plain array needs no memory to fill, and still exists in the host's atexit handlers.
thread_local std::array<char, 1024> last_error{};

void set_last_error(std::string_view text) {
  auto length = std::min(text.size(), last_error.size() - 1);
  while (length < text.size() && (static_cast<unsigned char>(text[length]) & 0xC0U) == 0x80U) {
    --length;  // It would end inside a character.
  }
  last_error[text.copy(last_error.data(), length)] = '\0';
}

/// Runs `work` unless one of the `required` pointers is null, and returns its HEARTH_ERROR_*.
template <class Work>
int guarded(const char* function, std::initializer_list<const void*> required,
            const Work& work) noexcept {
  int cancellation = 0;  // pthread_cancel would unwind through destructors that join threads.
  ::pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancellation);
  int code = HEARTH_OK;
  try {
    const bool has_null = std::find(required.begin(), required.end(), nullptr) != required.end();
    Result<void> outcome;
    if (has_null) {
      outcome = Error{ErrorCode::value_invalid, std::string(function) + ": an argument is NULL"};
    } else if (embed::has_inherited_homes()) {
      outcome = embed::wrong_state("this process was forked while its parent had a home");
    } else {
      outcome = embed::catching(work);
    }
    if (!outcome) {
      set_last_error(embed::public_message(outcome.error()));
      code = embed::public_code(outcome.error().code);
    }
  } catch (...) {
    set_last_error("out of memory");
    code = HEARTH_ERROR_RESOURCES;
  }
  ::pthread_setcancelstate(cancellation, nullptr);
  return code;
}

template <class Value>
Value** cleared(Value** result) {
  if (result != nullptr) {
    *result = nullptr;
  }
  return result;
}

std::optional<std::string> optional_text(const char* text) {
  return text == nullptr ? std::nullopt : std::optional<std::string>(text);
}

/// A `hearth_status` with the memory that it points to.
class OwnedStatus final : public hearth_status {
 public:
  explicit OwnedStatus(embed::Status status) : hearth_status{}, status_(std::move(status)) {
    for (const auto& folder : status_.folders) {
      folders_.push_back(folder.c_str());
    }
    const auto& live = status_.live;
    id_ = live.address.id.is_zero() ? "" : to_text(live.address.id);
    state = status_.state;
    membership = status_.membership;
    folder_count = folders_.size();
    folders = folders_.data();
    online = live.is_online ? 1 : 0;
    scanning = live.scan.state == hearth::home::ScanState::scanning ? 1 : 0;
    scan_done = live.scan.done;
    scan_total = live.scan.total;
    id = id_.c_str();
    url = live.address.url.c_str();
    token = live.address.token.c_str();
    login_link = live.address.login_link.c_str();
  }

 private:
  embed::Status status_;
  std::string id_;
  std::vector<const char*> folders_;
};

/// A `hearth_event` with the memory that it points to.
class OwnedEvent final : public hearth_event {
 public:
  explicit OwnedEvent(embed::Event event) : hearth_event{}, event_(std::move(event)) {
    type = event_.type;
    error = event_.error;
    lost = event_.lost;
    message = event_.message.c_str();
    value = event_.value.c_str();
    detail = event_.detail.c_str();
  }

 private:
  embed::Event event_;
};

}  // namespace

uint32_t hearth_api_version() {
  return HEARTH_API_VERSION;
}

const char* hearth_version() {
  return hearth::cli::version;
}

const char* hearth_last_error() {
  return last_error.data();
}

int hearth_home_create(const char* data_dir, hearth_home** home) {
  return guarded(__func__, {data_dir, cleared(home)}, [&]() -> Result<void> {
    HEARTH_TRY_VALUE(data, hearth::absolute_path(data_dir));
    auto made = std::make_unique<hearth_home>(data);
    if (made->events().descriptor() < 0) {
      return embed::no_resources("no file descriptor is free: close some, or raise RLIMIT_NOFILE");
    }
    HEARTH_TRY(embed::close_at_exit(*made));
    *home = made.release();
    return {};
  });
}

void hearth_home_destroy(hearth_home* home) {
  if (home == nullptr) {
    return;
  }
  guarded(__func__, {}, [home] {
    home->close();  // First, so that an `exit` on another thread waits for that.
    embed::forget_at_exit(*home);
    delete home;
    return Result<void>();
  });
}

int hearth_home_set_option(hearth_home* home, const char* key, const char* value) {
  return guarded(__func__, {home, key},
                 [&] { return home->set_option(key, optional_text(value)); });
}

int hearth_home_add_folder(hearth_home* home, const char* path) {
  return guarded(__func__, {home, path}, [&] { return home->add_folder(path); });
}

int hearth_home_remove_folder(hearth_home* home, const char* path) {
  return guarded(__func__, {home, path}, [&] { return home->remove_folder(path); });
}

int hearth_home_start(hearth_home* home) {
  return guarded(__func__, {home}, [&] { return home->start(); });
}

int hearth_home_stop(hearth_home* home) {
  return guarded(__func__, {home}, [&] { return home->stop(); });
}

int hearth_home_join(hearth_home* home, const char* invitation, const char* new_account) {
  return guarded(__func__, {home, invitation},
                 [&] { return home->join(invitation, optional_text(new_account)); });
}

int hearth_home_cancel_join(hearth_home* home) {
  return guarded(__func__, {home}, [&] { return home->cancel_join(); });
}

int hearth_home_get_status(hearth_home* home, hearth_status** status) {
  return guarded(__func__, {home, cleared(status)}, [&] {
    *status = new OwnedStatus(home->status());
    return Result<void>();
  });
}

void hearth_status_free(hearth_status* status) {
  delete static_cast<OwnedStatus*>(status);
}

int hearth_home_next_event(hearth_home* home, int timeout_ms, hearth_event** event) {
  return guarded(__func__, {home, cleared(event)}, [&]() -> Result<void> {
    auto next = home->events().pop(timeout_ms);
    if (!next) {
      return Error{ErrorCode::timed_out, "no event came in time"};
    }
    *event = new OwnedEvent(std::move(*next));
    return {};
  });
}

void hearth_event_free(hearth_event* event) {
  delete static_cast<OwnedEvent*>(event);
}

int hearth_home_event_fd(hearth_home* home) {
  const int checked = guarded(__func__, {home}, [] { return Result<void>(); });
  return checked == HEARTH_OK && home != nullptr ? home->events().descriptor() : checked;
}
