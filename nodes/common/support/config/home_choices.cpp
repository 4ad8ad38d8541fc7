#include "nodes/common/support/config/home_choices.hpp"

#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/spare_room.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <mutex>
#include <nlohmann/json.hpp>
#include <system_error>
#include <utility>

namespace hearth {
namespace {

namespace fs = std::filesystem;

/// A backup takes no larger file.
constexpr std::size_t choice_bytes_max = std::size_t{1} << 20U;

bool fits_shape(const nlohmann::json& value, const nlohmann::json& shape) {
  if (shape.is_null() || shape.is_number()) {
    return shape.is_null() || value.is_number_integer();
  }
  bool fits = value.type() == shape.type();
  if (shape.is_array() || shape.contains("*")) {
    for (const auto& each : value) {
      fits = fits && fits_shape(each, shape.front());
    }
  } else if (shape.is_object()) {
    for (const auto& each : shape.items()) {
      const auto name = each.key().substr(0, each.key().find('?'));
      const auto& member = tolerant::member_of(value, name);
      const bool is_omitted = name != each.key() && member.is_null();
      fits = fits && (is_omitted || (value.contains(name) && fits_shape(member, each.value())));
    }
  }
  return fits;
}

/// Without its line feed, "eth0" may be what is left of "eth0.10".
bool is_choice_line(std::string_view text) {
  constexpr std::size_t line_bytes_max = 512;
  const auto end = std::ranges::find_if(text, [](unsigned char c) { return c < ' '; });
  const std::string_view rest(end, text.end());
  return end != text.begin() && text.size() <= line_bytes_max && (rest == "\n" || rest == "\r\n");
}

bool is_path_list(std::string_view text) {
  while (text.starts_with('/') && text.find('\0') != std::string_view::npos) {
    text.remove_prefix(text.find('\0') + 1);
  }
  return text.empty();
}

bool has_choice_form(const HomeChoice& choice, std::string_view text) {
  switch (choice.form) {
    case HomeChoice::paths: return is_path_list(text);
    case HomeChoice::path:
      return text.empty() || (text.starts_with('/') && text.find('\0') == std::string_view::npos);
    case HomeChoice::line: return is_choice_line(text);
    case HomeChoice::switch_line:
      return (text.starts_with("on ") || text.starts_with("off ")) &&
             is_choice_line(text.substr(text.find(' ') + 1));
    case HomeChoice::json: break;
  }
  const auto object = input::json_or_null<nlohmann::json>(text);
  return tolerant::number_in(object, "version") == 1 &&
         fits_shape(object, input::json_or_null<nlohmann::json>(choice.shape));
}

/// Paths are bytes, whereas an editor may have saved the other forms in another encoding.
Result<std::string> read_choice_text(const fs::path& file, const HomeChoice* choice) {
  if (choice == nullptr ||
      (choice->form != HomeChoice::paths && choice->form != HomeChoice::path)) {
    return read_text_file(file, choice_bytes_max);
  }
  HEARTH_TRY_VALUE(bytes, read_file(file, choice_bytes_max));
  return std::string(bytes.begin(), bytes.end());
}

/// No release puts `replaced-*` at the top of the data folder into a backup.
fs::path replaced_choice_file(const fs::path& file, const HomeChoice& choice) {
  const auto& name = file.native();
  return name.substr(0, name.rfind(choice.file)) + "replaced-" + file.filename().native();
}

Result<void> write_choice(const fs::path& file, std::string_view text) {
  if (text.size() > choice_bytes_max) {
    return Error{ErrorCode::limit_reached, file.filename().string() + " would exceed 1 MiB"};
  }
  const auto* choice = find_choice(file);
  const auto old = read_choice(file);
  if (old || choice == nullptr) {
    const auto made = make_folder(file.parent_path());
    return made ? write_with_spare_room(file, text, choices_spare) : made;
  }
  if (choice->form == HomeChoice::json && old.error().code != ErrorCode::message_malformed) {
    return old.error();
  }
  const auto first = replaced_choice_file(file, *choice);
  auto aside = first;
  for (int number = 2; is_there(aside); ++number) {
    aside = fmt::format("{}.{}", first.native(), number);
  }
  std::error_code failed;
  fs::rename(file, aside, failed);
  if (failed) {
    return file_error(failed.value(), file, "cannot move");
  }
  auto written = write_file(file, text, 0600);
  if (!written && !is_there(file)) {
    fs::rename(aside, file, failed);  // A missing file would count as a choice never made.
  }
  return written;
}

struct ChoiceWatches {
  std::mutex mutex;
  std::map<fs::path, std::function<void(const char*)>> by_folder;
};

/// It is never destroyed, because a host program may exit while a home runs.
ChoiceWatches& choice_watches() {
  static auto* const watches = new ChoiceWatches;
  return *watches;
}

}  // namespace

const HomeChoice* find_choice(const fs::path& file) {
  for (const auto& choice : home_choices) {
    if (file == choice.file || file.native().ends_with(std::string("/") + choice.file)) {
      return &choice;
    }
  }
  return nullptr;
}

Result<std::string> read_choice(const fs::path& file) {
  const auto* choice = find_choice(file);
  auto text = read_choice_text(file, choice);
  if (!text && text.error().code == ErrorCode::not_found) {
    return std::string();
  }
  if (choice == nullptr || (text && has_choice_form(*choice, text.value()))) {
    return text;
  }
  const auto problem = [choice](ErrorCode code, const char* state, const char* remedy) {
    return Error{code, fmt::format("{} in the home's data folder {}, so {}: {}", choice->file,
                                   state, choice->effect, remedy)};
  };
  if (!text && text.error().code == ErrorCode::not_readable) {
    return problem(ErrorCode::not_readable, "cannot be read",
                   "let the home's user read it, and restart the home");
  }
  if (text && choice->form == HomeChoice::json &&
      tolerant::number_in(input::json_or_null<nlohmann::json>(text.value()), "version") > 1) {
    return problem(ErrorCode::format_newer, "was written by a newer version of Hearth",
                   "upgrade, or move the file away and choose again");
  }
  return problem(ErrorCode::message_malformed, "is damaged",
                 "choose again, which keeps a copy of it, or repair it and restart the home");
}

std::string choice_or_fallback(const fs::path& file) {
  const auto text = read_choice(file);
  const auto* choice = find_choice(file);
  if (text) {
    return text.value();
  }
  return choice == nullptr ? "" : choice->fallback;
}

bool is_choice_damaged(const fs::path& file) {
  const auto text = read_choice(file);
  return !text && text.error().code == ErrorCode::message_malformed;
}

Result<void> save_choice(const fs::path& file, std::string_view text) {
  HEARTH_TRY(write_choice(file, text));
  const auto* choice = find_choice(file);
  std::unique_lock lock(choice_watches().mutex);
  for (const auto& [data, saved] : choice_watches().by_folder) {
    if (choice != nullptr && file == data / choice->file) {
      const auto tell = saved;
      lock.unlock();
      tell(choice->file);
      break;
    }
  }
  return {};
}

ChoiceWatch::ChoiceWatch(fs::path data, std::function<void(const char*)> saved)
    : data_(std::move(data)) {
  const std::lock_guard lock(choice_watches().mutex);
  choice_watches().by_folder[data_] = std::move(saved);
}

ChoiceWatch::~ChoiceWatch() {
  const std::lock_guard lock(choice_watches().mutex);
  choice_watches().by_folder.erase(data_);
}

std::vector<std::string> choice_problems(const fs::path& data) {
  std::vector<std::string> problems;
  for (const auto& choice : home_choices) {
    const auto file = data / choice.file;
    if (const auto text = read_choice(file); !text) {
      problems.push_back(text.error().detail);
    }
    if (const auto aside = replaced_choice_file(file, choice); is_there(aside)) {
      problems.push_back(
          fmt::format("{} could not be used, and a new choice has replaced it: check that choice, "
                      "and delete {}",
                      choice.file, aside.native()));
    }
    if (is_override_damaged(file)) {
      problems.push_back(
          fmt::format("{}.overridden in the home's data folder is damaged, so the flag for {} is "
                      "ignored: start "
                      "the home once without that flag",
                      choice.file, choice.setting));
    }
  }
  return problems;
}

}  // namespace hearth
