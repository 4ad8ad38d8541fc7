#include "nodes/home/dlna/household.hpp"

#include "actors/access/persons.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/list_options.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "nodes/home/media/library.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::dlna {

namespace {

/// It is just below the period of the server's polls, so each of them renews the answer, and a
/// device that browses through a gateway seldom pays a second round trip.
constexpr Millis persons_age_max{900};

/// Tells whether `test` holds for a home that is online.
Task<bool> any_home(media::MediaSource& source, std::function<Task<bool>(const NodeId&)> test) {
  const auto view = co_await media::homes_of(source).result();
  auto homes = view ? view.value().homes : std::vector<client::HomeView>();
  std::erase_if(homes, [](const auto& each) { return !each.online; });
  const auto test_one = [&](std::size_t index) { return test(homes[index].home); };
  const auto holds = co_await all<bool>(homes.size(), test_one);
  co_return std::ranges::contains(holds, true);
}

Result<void> save_household(const std::filesystem::path& file, const ShownFolders& shown,
                            const std::set<NodeId>& families) {
  const auto texts_of = [](const auto& ids) {
    auto texts = nlohmann::ordered_json::array();
    for (const auto& id : ids) {
      texts.push_back(to_text(id));
    }
    return texts;
  };
  const nlohmann::ordered_json json{{"version", 1},
                                    {"everything", shown.is_everything},
                                    {"folders", texts_of(shown.some)},
                                    {"families", texts_of(families)}};
  return save_choice(file, input::dump_json(json) + "\n");
}

}  // namespace

Household::Household(http::EventLoop& loop, media::MediaSource& whole, std::filesystem::path file,
                     std::function<void()> on_change)
    : loop_(loop), whole_(whole), file_(std::move(file)), on_change_(std::move(on_change)) {
  const auto json = input::json_or_null<nlohmann::json>(choice_or_fallback(file_));
  if (!json.is_object()) {
    return;
  }
  ShownFolders stored{tolerant::member_of(json, "everything") == true};
  for (const auto& text : tolerant::list_in(json, "folders")) {
    const auto id = ItemId::parse(text.is_string() ? text.get<std::string>() : "");
    if (id && !id->is_zero()) {
      stored.some.push_back(*id);
    }
  }
  for (const auto& text : tolerant::list_in(json, "families")) {
    if (const auto home = NodeId::parse(text.is_string() ? text.get<std::string>() : "")) {
      families_.insert(*home);
    }
  }
  // The file may have been written only to note a family.
  if (stored.is_everything || !stored.some.empty() || families_.empty()) {
    choice_ = std::move(stored);
  }
}

Task<> Household::choose(ShownFolders wanted) {
  if (wanted.is_everything != wanted.some.empty() || wanted.some.size() > home::within_max) {
    co_return Error{ErrorCode::value_invalid,
                    fmt::format("choose either 1 to {} folders, or everything", home::within_max)};
  }
  for (const auto& id : wanted.some) {
    // A folder that is chosen already may stay, because its disk or its home may be away for a
    // while.
    if (choice_ && std::ranges::contains(choice_->some, id)) {
      continue;
    }
    const auto has_it = [&](const NodeId& home) { return has_folder(home, id); };
    if (const bool is_found = co_await any_home(whole_, has_it); !is_found) {
      co_return Error{ErrorCode::folder_unknown,
                      "no home that is online has this folder: choose one that it lists"};
    }
  }
  co_return save(wanted);
}

Task<bool> Household::has_folder(NodeId home, ItemId id) {
  const auto item =
      co_await media::with_deadline(loop_, media::Library(whole_, home).show(id)).result();
  co_return item && !id.is_zero() && item.value().kind == home::ItemKind::container &&
      item.value().collection == home::Collection::folder;
}

Result<void> Household::save(const ShownFolders& wanted) {
  HEARTH_TRY(save_household(file_, wanted, wanted.is_everything ? std::set<NodeId>() : families_));
  choice_ = wanted;
  if (wanted.is_everything) {
    families_.clear();
    asked_at_.clear();
  }
  on_change_();
  return {};
}

void Household::note_family(const NodeId& home) {
  if (!families_.insert(home).second) {
    return;
  }
  if (!choice_) {
    logs::warning("dlna.no_folders", no_folders_problem);
  }
  // A damaged file shows nothing, and stays for the owner to see. A full disk stops no playing.
  if (read_choice(file_)) {
    static_cast<void>(save_household(file_, choice_.value_or(ShownFolders{}), families_));
  }
  if (asked_at_.contains(home)) {
    on_change_();
  }
}

bool Household::is_fresh(const NodeId& home) const {
  const auto known = asked_at_.find(home);
  return known != asked_at_.end() && http::EventLoop::now() - known->second < persons_age_max;
}

Task<> Household::check(NodeId home) {
  if (!is_fresh(home)) {
    co_await ask(home);
  }
  co_return {};
}

Task<> Household::ask(NodeId home) {
  const auto asked_at = http::EventLoop::now();
  auto asked = media::Library(whole_, home).manage({home::ListGrants{home::GrantKind::person}});
  const auto shown = co_await std::move(asked).result();
  // A friend's home tells a guest nothing of its persons, and gives only their share.
  if (!shown && shown.error().code != ErrorCode::not_allowed) {
    co_return shown.error();
  }
  if (shown && home::has_family(shown.value().grants)) {
    note_family(home);
  }
  asked_at_[home] = asked_at;
  co_return {};
}

bool Household::has_persons(const NodeId& home) const {
  return !asked_at_.contains(home) || families_.contains(home);
}

ShownFolders Household::shown_of(const NodeId& home) const {
  return choice_.value_or(ShownFolders{!has_persons(home)});
}

Task<bool> Household::shows_nothing(NodeId home) {
  const auto checked = co_await media::with_deadline(loop_, check(home)).result();
  const auto shown = shown_of(home);
  co_return checked.ok() && !shown.is_everything && shown.some.empty();
}

Task<bool> Household::lacks_choice() {
  return any_home(whole_, [this](const NodeId& home) { return shows_nothing(home); });
}

}  // namespace hearth::dlna
