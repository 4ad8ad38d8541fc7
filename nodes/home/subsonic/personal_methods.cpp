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
#include <memory>
#include <utility>

namespace hearth::subsonic {

namespace {

using home::PersonalChange;

constexpr std::size_t player_name_bytes_max = 64;
/// Each is a change of its own at the home, so other requests pass between them.
constexpr std::size_t marks_per_request_max = 10'000;
/// A song counts as playing for so long after its end, to allow for pauses.
constexpr std::int64_t playing_grace_ms = 600'000;

void record_change(const CallPtr& call, const home::PersonalCommand& command) {
  if (call->check_parameters()) {
    call->ask(PersonalChange{command},
              [call](const home::ItemsPage& /*page*/) { call->succeed(); });
  }
}

bool check_marks(const CallPtr& call, std::size_t count) {
  if (count == 0) {
    call->parameters().require("id");
  } else if (count > marks_per_request_max) {
    call->parameters().reject(
        FailureCode::generic,
        fmt::format("A request marks at most {} items: send fewer.", marks_per_request_max));
  }
  return call->check_parameters();
}

/// Asks about items, and goes on if at least `required` of them exist. A view cannot be marked.
void ask_about_items(const CallPtr& call, std::vector<home::LibraryQuestion> questions,
                     std::size_t required, const Done& go_on) {
  const auto found = std::make_shared<std::size_t>(0);
  const auto count = [found](std::size_t /*index*/, const home::ItemsPage& page) {
    *found += page.items.empty() || home::view_with_id(page.items.front().id) ? 0U : 1U;
  };
  ask_each(call, std::move(questions), count, [call, found, required, go_on] {
    if (*found >= required) {
      go_on();
    } else {
      call->fail(Error{ErrorCode::item_unknown, ""});
    }
  });
}

/// Several items are looked up first, so that a request with one unknown id changes none.
template <class Command>
void set_stars(const CallPtr& call) {
  std::vector<home::LibraryQuestion> lookups;
  std::vector<home::LibraryQuestion> changes;
  for (const auto* name : {"id", "albumId", "artistId"}) {
    for (const auto& id : call->parameters().ids(name)) {
      lookups.emplace_back(home::ShowItem{.item = id, .follows_heirs = true});
      changes.emplace_back(PersonalChange{Command{id}});
    }
  }
  if (lookups.size() == 1) {
    lookups.clear();
  }
  if (check_marks(call, changes.size())) {
    const auto required = lookups.size();
    ask_about_items(call, std::move(lookups), required, [call, changes = std::move(changes)] {
      ask_about_items(call, changes, 1, [call] { call->succeed(); });
    });
  }
}

void set_rating(const CallPtr& call) {
  auto& parameters = call->parameters();
  home::SetRating change{parameters.id("id")};
  parameters.require("rating");
  change.stars = parameters.number("rating", 0);
  if (change.stars > home::rating_max) {
    parameters.reject(FailureCode::generic, "The rating must be 1 to 5, or 0 to remove it.");
  }
  record_change(call, change);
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

void count_plays(const CallPtr& call) {
  const auto times = call->parameters().texts("time");
  std::vector<home::LibraryQuestion> changes;
  std::size_t given = 0;
  for (const auto& id : call->parameters().ids("id")) {
    // Apps send a scrobble when a listener leaves a book, and delete bookmarks themselves.
    PersonalChange play{home::CountPlay{.item = id, .keeps_position = true}};
    play.made_at_ms = given < times.size() ? play_time_ms(times[given]) : 0;
    ++given;
    if (!home::view_with_id(id)) {  // The home's refusal would end the batch half way.
      changes.emplace_back(std::move(play));
    }
  }
  // An app repeats a batch that failed, so one deleted song would count the others again.
  if (check_marks(call, given)) {
    ask_about_items(call, std::move(changes), 1, [call] { call->succeed(); });
  }
}

void scrobble(const CallPtr& call) {
  auto& parameters = call->parameters();
  if (parameters.flag("submission", true)) {
    count_plays(call);
    return;
  }
  const auto id = parameters.id("id");
  if (call->check_parameters()) {
    call->show(id, [call](const home::Item& song) {
      auto& user = call->user_state();
      user.playing = song.id;
      user.playing_since_ms = unix_now_ms();
      user.player = call->parameters().text("c").substr(0, player_name_bytes_max);
      call->succeed();
    });
  }
}

void get_now_playing(const CallPtr& call) {
  const auto user = call->user_state();
  const auto send = [call, user](const home::ItemsPage& page) {
    const auto elapsed_ms = std::max<std::int64_t>(unix_now_ms() - user.playing_since_ms, 0);
    auto entries = call->list("entry");
    for (const auto& song : page.items) {
      if (is_playable(song) && std::cmp_less(elapsed_ms - playing_grace_ms, song.duration_ms)) {
        entries.add(child_of(call->format(), song)
                        .text("username", call->caller().user)
                        .number("minutesAgo", static_cast<std::uint64_t>(elapsed_ms / 60'000))
                        .number("playerId", 1)
                        .text("playerName", user.player));
      }
    }
    call->succeed("nowPlaying", call->element().list(entries));
  };
  if (user.playing.is_zero()) {
    send({});
  } else {
    call->ask(home::ShowItem{user.playing}, send, Call::IfMissing::empty_page);
  }
}

void get_bookmarks(const CallPtr& call) {
  const auto bookmarks = std::make_shared<ElementList>(call->list("bookmark"));
  const auto add = [call, bookmarks](const home::Item& item) {
    const auto& marks = item.context.marks;
    if (is_playable(item)) {
      bookmarks->add(call->element()
                         .number("position", marks.position_ms)
                         .text("username", call->caller().user)
                         .time("created", marks.played_at_ms)
                         .time("changed", marks.played_at_ms)
                         .child("entry", child_of(call->format(), item)));
    }
  };
  read_list(call, {home::view_id(home::View::resume)}, {Span{}}, add,
            [call, bookmarks] { call->succeed("bookmarks", call->element().list(*bookmarks)); });
}

void create_bookmark(const CallPtr& call) {
  auto& parameters = call->parameters();
  home::SetPosition change{parameters.id("id")};
  parameters.require("position");
  // To the home, position 0 means that there is no bookmark.
  change.position_ms = std::max<std::uint64_t>(parameters.large_number("position"), 1);
  change.is_bookmark = true;
  record_change(call, change);
}

/// How a method names the queue's current song.
enum class CurrentBy : std::uint8_t { id, index };

void save_queue(const CallPtr& call, CurrentBy current_by) {
  auto& parameters = call->parameters();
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
  record_change(call, change);
}

/// The queue without its photos. If a photo is current, the next song takes its place.
struct SongQueue {
  ElementList entries;
  std::uint32_t read = 0;
  std::size_t current_index = 0;
  ItemId current = {};
  bool has_reached_current = false;
};

void send_queue(const CallPtr& call, const home::Item& stored, CurrentBy current_by) {
  const auto queue = std::make_shared<SongQueue>(SongQueue{call->list("entry")});
  const auto add = [call, queue, playing = stored.context.queue_index](const home::Item& item) {
    const bool is_at_or_past_current = queue->read++ >= playing;
    if (!is_playable(item)) {
      return;
    }
    if (!queue->has_reached_current) {
      queue->current_index = queue->entries.size();
      queue->current = item.id;
      queue->has_reached_current = is_at_or_past_current;
    }
    queue->entries.add(child_of(call->format(), item));
  };
  const auto send = [call, queue, current_by, marks = stored.context.marks,
                     app = stored.context.playlist.author] {
    auto body = call->element();
    if (queue->entries.size() != 0 && current_by == CurrentBy::id) {
      body.text("current", to_text(queue->current));
    } else if (queue->entries.size() != 0) {
      body.number("currentIndex", queue->current_index);
    }
    body.number("position", marks.position_ms)
        .text("username", call->caller().user)
        .time("changed", marks.played_at_ms)
        .text("changedBy", app.empty() ? "Hearth" : app)
        .list(queue->entries);
    call->succeed(current_by == CurrentBy::id ? "playQueue" : "playQueueByIndex", body);
  };
  read_list(call, {stored.id}, {Span{}}, add, send);
}

void get_queue(const CallPtr& call, CurrentBy current_by) {
  call->show(home::view_id(home::View::queue),
             [call, current_by](const home::Item& queue) { send_queue(call, queue, current_by); });
}

}  // namespace

void add_personal_methods(Methods& methods) {
  methods["star"] = set_stars<home::AddFavourite>;
  methods["unstar"] = set_stars<home::RemoveFavourite>;
  methods["setRating"] = set_rating;
  methods["scrobble"] = scrobble;
  methods["getNowPlaying"] = get_now_playing;
  methods["getBookmarks"] = get_bookmarks;
  methods["createBookmark"] = create_bookmark;
  methods["deleteBookmark"] = [](const CallPtr& call) {
    record_change(call, home::SetPosition{call->parameters().id("id")});
  };
  methods["getPlayQueue"] = [](const CallPtr& call) { get_queue(call, CurrentBy::id); };
  methods["getPlayQueueByIndex"] = [](const CallPtr& call) { get_queue(call, CurrentBy::index); };
  methods["savePlayQueue"] = [](const CallPtr& call) { save_queue(call, CurrentBy::id); };
  methods["savePlayQueueByIndex"] = [](const CallPtr& call) { save_queue(call, CurrentBy::index); };
}

}  // namespace hearth::subsonic
