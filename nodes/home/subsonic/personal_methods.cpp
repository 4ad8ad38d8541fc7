// Stars, ratings, plays, bookmarks and the play queue. All the account's devices see them.

#include "messages/base/names.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <functional>
#include <utility>

namespace hearth::subsonic {

namespace {

using home::PersonalChange;

constexpr std::size_t player_name_bytes_max = 64;
/// Each is a change of its own at the home, so other requests pass between them.
constexpr std::size_t marks_per_request_max = 10'000;
/// A song counts as playing for so long after its end, to allow for pauses.
constexpr std::int64_t playing_grace_ms = 600'000;

Task<Answer> record_change(Call& call, home::PersonalCommand command) {
  co_await call.check_parameters();
  co_await call.library().record({std::move(command)});
  co_return call.ok();
}

Result<void> check_marks(Call& call, std::size_t count) {
  if (count == 0) {
    call.parameters().require("id");
  } else if (count > marks_per_request_max) {
    call.parameters().reject(
        FailureCode::generic,
        fmt::format("A request marks at most {} items: send fewer.", marks_per_request_max));
  }
  return call.check_parameters();
}

/// Whether the answer is about an item that exists. A view cannot be marked.
Task<bool> finds_item(Task<home::ItemsPage> asked) {
  const auto page = co_await media::unless_missing(std::move(asked));
  co_return !page.items.empty() && !home::view_with_id(page.items.front().id);
}

/// Makes all changes, and succeeds if at least one of their items exists.
Task<Answer> record_marks(Call& call, const std::vector<PersonalChange>& changes) {
  const auto found = co_await all<bool>(changes.size(), [&](std::size_t index) {
    return finds_item(call.library().record(changes[index]));
  });
  if (!std::ranges::contains(found, true)) {
    co_return Error{ErrorCode::item_unknown, ""};
  }
  co_return call.ok();
}

/// Several items are looked up first, so that a request with one unknown id changes none.
Task<Answer> set_stars(Call& call, bool is_starred) {
  std::vector<PersonalChange> changes;
  for (const auto* name : {"id", "albumId", "artistId"}) {
    for (const auto& id : call.parameters().ids(name)) {
      changes.push_back(is_starred ? PersonalChange{home::AddFavourite{id}}
                                   : PersonalChange{home::RemoveFavourite{id}});
    }
  }
  co_await check_marks(call, changes.size());
  const auto found =
      co_await all<bool>(changes.size() == 1 ? 0 : changes.size(), [&](std::size_t index) {
        return finds_item(call.library().ask(
            home::ShowItem{.item = changes[index].target(), .follows_heirs = true}));
      });
  if (std::ranges::contains(found, false)) {
    co_return Error{ErrorCode::item_unknown, ""};
  }
  co_return co_await record_marks(call, changes);
}

Task<Answer> set_rating(Call& call) {
  auto& parameters = call.parameters();
  home::SetRating change{parameters.id("id")};
  parameters.require("rating");
  change.stars = parameters.number("rating", 0);
  if (change.stars > home::rating_max) {
    parameters.reject(FailureCode::generic, "The rating must be 1 to 5, or 0 to remove it.");
  }
  return record_change(call, change);
}

/// Zero, which means now, for a time that is unreadable or still to come: the play itself counts.
std::int64_t play_time_ms(std::string_view text) {
  // Some apps send seconds. As milliseconds they would be before 1974.
  constexpr std::int64_t seconds_max = 100'000'000'000;
  std::int64_t time = 0;
  std::from_chars(text.data(), text.data() + text.size(), time);
  time = time < seconds_max ? std::max<std::int64_t>(time, 0) * 1000 : time;
  return time <= unix_now_ms() ? time : 0;
}

Task<Answer> count_plays(Call& call) {
  const auto times = call.parameters().texts("time");
  std::vector<PersonalChange> changes;
  std::size_t given = 0;
  for (const auto& id : call.parameters().ids("id")) {
    // Apps send a scrobble when a listener leaves a book, and delete bookmarks themselves.
    PersonalChange play{home::CountPlay{.item = id, .keeps_position = true}};
    play.made_at_ms = given < times.size() ? play_time_ms(times[given]) : 0;
    ++given;
    if (!home::view_with_id(id)) {  // The home's refusal would end the batch half way.
      changes.emplace_back(std::move(play));
    }
  }
  // An app repeats a batch that failed, so one deleted song would count the others again.
  co_await check_marks(call, given);
  co_return co_await record_marks(call, changes);
}

Task<Answer> scrobble(Call& call) {
  auto& parameters = call.parameters();
  if (parameters.flag("submission", true)) {
    co_return co_await count_plays(call);
  }
  const auto id = parameters.id("id");
  co_await call.check_parameters();
  const auto song = co_await call.library().show(id);
  auto& user = call.user_state();
  user.playing = song.id;
  user.playing_since_ms = unix_now_ms();
  user.player = parameters.text("c").substr(0, player_name_bytes_max);
  co_return call.ok();
}

Task<Answer> get_now_playing(Call& call) {
  const auto user = call.user_state();
  auto entries = call.list("entry");
  if (!user.playing.is_zero()) {
    const auto song = co_await media::unless_missing(call.library().show(user.playing));
    const auto elapsed_ms = std::max<std::int64_t>(unix_now_ms() - user.playing_since_ms, 0);
    if (!song.id.is_zero() && is_playable(song) &&
        std::cmp_less(elapsed_ms - playing_grace_ms, song.duration_ms)) {
      entries.add(child_of(call.format(), song)
                      .text("username", call.caller().user)
                      .number("minutesAgo", static_cast<std::uint64_t>(elapsed_ms / 60'000))
                      .number("playerId", 1)
                      .text("playerName", user.player));
    }
  }
  co_return call.ok("nowPlaying", std::move(entries));
}

Task<Answer> get_bookmarks(Call& call) {
  auto bookmarks = call.list("bookmark");
  co_await read_list(call, {home::view_id(home::View::resume)}, [&](const home::Item& item) {
    const auto& marks = item.context.marks;
    if (is_playable(item)) {
      bookmarks.add(call.element()
                        .number("position", marks.position_ms)
                        .text("username", call.caller().user)
                        .time("created", marks.played_at_ms)
                        .time("changed", marks.played_at_ms)
                        .child("entry", child_of(call.format(), item)));
    }
  });
  co_return call.ok("bookmarks", std::move(bookmarks));
}

Task<Answer> create_bookmark(Call& call) {
  auto& parameters = call.parameters();
  home::SetPosition change{parameters.id("id")};
  parameters.require("position");
  // To the home, position 0 means that there is no bookmark.
  change.position_ms = std::max<std::uint64_t>(parameters.large_number("position"), 1);
  change.is_bookmark = true;
  return record_change(call, change);
}

/// How a method names the queue's current song.
enum class CurrentBy : std::uint8_t { id, index };

Task<Answer> save_queue(Call& call, CurrentBy current_by) {
  auto& parameters = call.parameters();
  home::SaveQueue change{parameters.ids("id")};
  if (const auto app = parameters.text("c"); check_new_name(app)) {
    change.app = app;
  }
  const auto& songs = change.items;
  if (!songs.empty()) {
    change.position_ms = parameters.large_number("position");
    if (current_by == CurrentBy::id) {
      const auto current = std::ranges::find(songs, parameters.id("current"));
      change.index = static_cast<std::uint32_t>(current - songs.begin());
    } else {
      const bool is_index =
          parameters.has("currentIndex") && !parameters.text("currentIndex").starts_with('-');
      change.index = is_index ? parameters.number("currentIndex", 0) : UINT32_MAX;
    }
    if (change.index >= songs.size()) {
      parameters.reject(FailureCode::parameter_missing,
                        "The current song must be one of the queue, counted from 0.");
    }
  }
  return record_change(call, change);
}

/// The queue without its photos. If a photo is current, the next song takes its place.
Task<Answer> get_queue(Call& call, CurrentBy current_by) {
  const auto stored = co_await call.library().show(home::view_id(home::View::queue));
  auto entries = call.list("entry");
  std::uint32_t read = 0;
  std::size_t current_index = 0;
  ItemId current;
  bool has_reached_current = false;
  co_await read_list(call, {stored.id}, [&](const home::Item& item) {
    const bool is_at_or_past_current = read++ >= stored.context.queue_index;
    if (!is_playable(item)) {
      return;
    }
    if (!has_reached_current) {
      current_index = entries.size();
      current = item.id;
      has_reached_current = is_at_or_past_current;
    }
    entries.add(child_of(call.format(), item));
  });
  auto body = call.element();
  if (entries.size() != 0 && current_by == CurrentBy::id) {
    body.text("current", to_text(current));
  } else if (entries.size() != 0) {
    body.number("currentIndex", current_index);
  }
  const auto& app = stored.context.playlist.author;
  body.number("position", stored.context.marks.position_ms)
      .text("username", call.caller().user)
      .time("changed", stored.context.marks.played_at_ms)
      .text("changedBy", app.empty() ? "Hearth" : app)
      .list(std::move(entries));
  co_return call.ok(current_by == CurrentBy::id ? "playQueue" : "playQueueByIndex",
                    std::move(body));
}

}  // namespace

void add_personal_methods(Methods& methods) {
  methods["star"] = std::bind_back(set_stars, true);
  methods["unstar"] = std::bind_back(set_stars, false);
  methods["setRating"] = set_rating;
  methods["scrobble"] = scrobble;
  methods["getNowPlaying"] = get_now_playing;
  methods["getBookmarks"] = get_bookmarks;
  methods["createBookmark"] = create_bookmark;
  methods["deleteBookmark"] = [](Call& call) {
    return record_change(call, home::SetPosition{call.parameters().id("id")});
  };
  methods["getPlayQueue"] = std::bind_back(get_queue, CurrentBy::id);
  methods["getPlayQueueByIndex"] = std::bind_back(get_queue, CurrentBy::index);
  methods["savePlayQueue"] = std::bind_back(save_queue, CurrentBy::id);
  methods["savePlayQueueByIndex"] = std::bind_back(save_queue, CurrentBy::index);
}

}  // namespace hearth::subsonic
