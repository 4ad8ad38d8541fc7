#include "nodes/home/dlna/household.hpp"

#include "actors/access/persons.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/list_options.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "nodes/home/media/reply_deadline.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::dlna {

namespace {

/// It is just below the period of the server's polls, so each of them renews the answer, and a
/// device that browses through a gateway seldom pays a second round trip.
constexpr Millis persons_age_max{900};

using HomeTest = std::function<void(const NodeId&, std::function<void(bool)>)>;

/// Tells whether `test` holds for a home that is online.
void any_home(media::MediaSource& source, const HomeTest& test,
              const std::function<void(bool)>& done) {
  source.homes([test, done](const Result<client::HomesView>& view) {
    struct Tally {
      std::size_t open = 1;
      bool holds = false;
    };
    const auto tally = std::make_shared<Tally>();
    const auto count = [tally, done](bool holds) {
      tally->holds = tally->holds || holds;
      if (--tally->open == 0) {
        done(tally->holds);
      }
    };
    for (const auto& each : view ? view.value().homes : std::vector<client::HomeView>()) {
      if (each.online) {
        ++tally->open;
        test(each.home, count);
      }
    }
    count(false);
  });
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

void Household::choose(const ShownFolders& wanted, const media::Reply<void>& reply) {
  if (wanted.is_everything != wanted.some.empty() || wanted.some.size() > home::within_max) {
    reply(Error{ErrorCode::value_invalid,
                fmt::format("choose either 1 to {} folders, or everything", home::within_max)});
    return;
  }
  check_from(0, wanted, reply);
}

void Household::check_from(std::size_t next, const ShownFolders& wanted,
                           const media::Reply<void>& reply) {
  if (next == wanted.some.size()) {
    reply(save(wanted));
    return;
  }
  find_folder(wanted.some[next], [this, next, wanted, reply](const Result<void>& found) {
    if (found) {
      check_from(next + 1, wanted, reply);
    } else {
      reply(found);
    }
  });
}

/// A folder that is chosen already may stay, because its disk or its home may be away for a while.
void Household::find_folder(const ItemId& id, const media::Reply<void>& reply) {
  if (choice_ && std::ranges::count(choice_->some, id) != 0) {
    reply({});
    return;
  }
  const auto has_folder = [this, id](const NodeId& home, const std::function<void(bool)>& tell) {
    const auto judge = [id, tell](const Result<home::Item>& item) {
      tell(item && !id.is_zero() && item.value().kind == home::ItemKind::container &&
           item.value().collection == home::Collection::folder);
    };
    whole_.show(home, id, media::with_deadline<home::Item>(loop_, judge));
  };
  any_home(whole_, has_folder, [reply](bool is_found) {
    reply(is_found ? Result<void>()
                   : Error{ErrorCode::folder_unknown,
                           "no home that is online has this folder: choose one that it lists"});
  });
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

void Household::check(const NodeId& home, const media::Reply<void>& reply) {
  if (is_fresh(home)) {
    reply({});
  } else {
    ask(home, reply);
  }
}

void Household::ask(const NodeId& home, const media::Reply<void>& reply) {
  const auto take = [this, home, reply,
                     asked_at = http::EventLoop::now()](const Result<home::AccessShown>& shown) {
    // A friend's home tells a guest nothing of its persons, and gives only their share.
    if (!shown && shown.error().code != ErrorCode::not_allowed) {
      reply(shown.error());
      return;
    }
    if (shown && home::has_family(shown.value().grants)) {
      note_family(home);
    }
    asked_at_[home] = asked_at;
    reply({});
  };
  whole_.manage(home, {home::ListGrants{home::GrantKind::person}}, take);
}

bool Household::has_persons(const NodeId& home) const {
  return !asked_at_.contains(home) || families_.contains(home);
}

ShownFolders Household::shown_of(const NodeId& home) const {
  return choice_.value_or(ShownFolders{!has_persons(home)});
}

void Household::lacks_choice(const std::function<void(bool)>& done) {
  const auto is_empty = [this](const NodeId& home, const std::function<void(bool)>& tell) {
    const auto judge = [this, home, tell](const Result<void>& checked) {
      const auto shown = shown_of(home);
      tell(checked && !shown.is_everything && shown.some.empty());
    };
    check(home, media::with_deadline<void>(loop_, judge));
  };
  any_home(whole_, is_empty, done);
}

}  // namespace hearth::dlna
