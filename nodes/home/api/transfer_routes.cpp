#include "nodes/home/api/transfer_routes.hpp"

#include "actors/access/persons.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/history_route.hpp"
#include "nodes/home/api/home_route.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/personal_file.hpp"
#include "nodes/home/api/personal_routes.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>

namespace hearth::gateway {

namespace {

using home::Item;
using home::View;
using TransferJson = nlohmann::ordered_json;

std::string dumped(const TransferJson& json) {
  return input::dump_json(json);
}

bool has_no_marks(const Item& item) {
  return item.context.marks == home::PersonalMarks{};
}

/// Each part of an import is a change of its own, and gets the same id whenever it is sent again.
home::ChangeId id_of_part(const home::ChangeId& whole, std::size_t part) {
  const auto text = fmt::format("hearth import 1 {} {}", to_text(whole), part);
  return whole.is_zero() ? whole : seal::digest_as<home::ChangeId>(Bytes(text.begin(), text.end()));
}

Task<std::uint32_t> read_for_export(const media::Library& library, const ItemId& list,
                                    media::Library::OnItem each) {
  return library.for_each({list, "", UINT32_MAX, {.for_export = true}}, std::move(each));
}

/// PersonalExport writes the caller's file as text, because its JSON values would take ten times
/// the memory. It must outlive the task of `write`, which is called once.
class PersonalExport {
 public:
  explicit PersonalExport(media::Library library) : library_(library) {}

  Task<std::string> write() {
    text_ = fmt::format(R"({{"format":"{}","version":{},"playlists":[)", personal_file_format,
                        personal_file_version);
    co_await write_playlists();
    text_ += "],\n\"marks\":[";
    co_await write_marks();
    text_ += "],\n";
    const auto films = co_await library_.show(view_id(View::films));
    if (films.context.languages != home::Languages{}) {
      text_ += "\"languages\":" + dumped(languages_json(films.context.languages)) + ",\n";
    }
    const auto queue = co_await library_.show(view_id(View::queue));
    const TransferJson head{{"index", queue.context.queue_index},
                            {"positionMs", queue.context.marks.position_ms},
                            {"changedAt", time_text(queue.context.marks.played_at_ms)}};
    text_ += "\"queue\":";
    co_await write_list(head, queue.id);
    co_await write_history();
    text_ += "}\n";
    co_return std::move(text_);
  }

 private:
  void write_element(const std::string& element) {
    // A text that doubles is in memory twice, while room that is never written to takes none.
    constexpr std::size_t growth = 8;
    if (text_.size() + element.size() + 2 > text_.capacity()) {
      text_.reserve(growth * text_.capacity());
    }
    text_.append(text_.back() == '[' ? "\n" : ",\n").append(element);
  }

  /// Writes `head` with the items of `list` as its last member.
  Task<> write_list(const TransferJson& head, const ItemId& list) {
    text_ += dumped(head);
    text_.replace(text_.size() - 1, 1, R"(,"items":[)");
    if (!head.contains("rules")) {  // The entries of a smart playlist are no data of its owner's.
      co_await read_for_export(library_, list, [this](const Item& item) {
        write_element(dumped(exported_json(item, false)));
      });
    }
    text_ += "]}";
    co_return {};
  }

  Task<> write_playlists() {
    std::vector<Item> playlists;
    const auto keep_own = [&playlists](const Item& listed) {
      if (listed.collection == home::Collection::playlist) {
        playlists.push_back(listed);
      }
    };
    co_await read_for_export(library_, view_id(View::playlists), keep_own);
    for (const auto& playlist : playlists) {
      const auto& facts = playlist.context.playlist;
      TransferJson head{{"name", playlist.title}, {"createdAt", time_text(playlist.added_at_ms)}};
      if (!facts.comment.empty()) {
        head["comment"] = facts.comment;
      }
      if (!facts.rules.empty()) {
        head["rules"] = input::json_or_null<TransferJson>(facts.rules);
      }
      if (facts.is_shared) {
        head["shared"] = true;
      }
      write_element("");
      co_await write_list(head, playlist.id);
    }
    co_return {};
  }

  Task<> write_marks() {
    // Imported plays may have no time, and are then not in the history.
    const std::array marked{View::favourites, View::history, View::most_played, View::rated};
    std::set<ItemId> written;
    const auto write_once = [&](const Item& item) {
      if (written.insert(item.id).second) {
        write_element(dumped(exported_json(item, true)));
      }
    };
    for (const auto view : marked) {
      co_await read_for_export(library_, view_id(view), write_once);
    }
    co_return {};
  }

  /// An empty history is left out.
  Task<> write_history() {
    media::Pages pages(
        library_,
        {view_id(View::history), "", UINT32_MAX, {.for_export = true, .lists_history = true}});
    pages.page_items_max = home::history_steps_max;
    bool has_begun = false;
    while (co_await pages.next()) {
      const auto json =
          history_json(pages.page, [](auto& item) { return exported_json(item, false); });
      for (const auto& entry : json["entries"]) {
        text_ += std::exchange(has_begun, true) ? "" : ",\n\"history\":[";
        write_element(dumped(entry));
      }
      if (!json.contains("next")) {
        break;
      }
    }
    text_ += has_begun ? "]" : "";
    co_return {};
  }

  media::Library library_;
  std::string text_;
};

/// PersonalImport sends the changes of one file, and gathers what the home could not match. Call
/// `plan`, and then `run`, whose task it must outlive.
class PersonalImport {
 public:
  explicit PersonalImport(media::Library library) : library_(library) {}

  /// Error: `value_invalid` for the request's query.
  Result<void> plan(const http::Request& request, PersonalFile file) {
    const auto query = http::Query::parse(request.query);
    const auto preview = query ? query->find("preview").value_or("false") : "";
    const auto person = query ? query->find("person") : std::nullopt;
    if ((preview != "true" && preview != "false") || (person && !check_new_name(*person))) {
      return Error{ErrorCode::value_invalid, "preview is true or false, and person is a name"};
    }
    HEARTH_TRY_VALUE(change_id, change_id_in(query.value_or(http::Query{})));
    const bool is_preview = preview == "true";
    person_ = person.value_or("");
    notes_ = std::move(file.notes);
    for (auto& change : file.changes) {
      // Languages are set, not imported, so they have no preview and no other person.
      if (change.is_import() || (!is_preview && !person)) {
        std::visit(Overloaded{[&](home::ImportCommand auto& each) { each.is_preview = is_preview; },
                              [](auto& /*other*/) {}},
                   change.command);
        change.id = id_of_part(change_id, changes_.size());
        change.person = person_;
        matched_ += change.described().size();
        tells_matched_ = is_preview || change.is<home::ImportNfoMarks>();
        if (change.is<home::ImportMarks>()) {
          marks_left_out_ += std::ranges::count_if(change.described(), has_no_marks);
        }
        changes_.push_back(std::move(change));
      } else if (person) {
        notes_.insert("Languages are not imported for another person.");
      }
    }
    return {};
  }

  Task<http::Response> run() {
    Result<void> sent;
    for (std::size_t first = 0; sent && first < changes_.size();) {
      const auto end = end_of_batch(first);
      sent = co_await send(first, end).result();
      first = end;
    }
    if (sent) {
      co_return take_answer();
    }
    if (sent.error().code == ErrorCode::not_found && !person_.empty()) {
      // Only an error's code travels to a gateway, so this finds the words for an unknown person.
      const auto persons = co_await library_.manage({home::ListGrants{home::GrantKind::person}});
      co_await home::person_named(person_, persons.grants);
    }
    co_return with_personal_limits(sent.error());
  }

 private:
  /// Several playlists begin together, because they then share a write to the disk. Any other
  /// change waits for those before it.
  [[nodiscard]] std::size_t end_of_batch(std::size_t first) const {
    constexpr std::size_t together_max = 16;
    const auto begins_playlist = [this](std::size_t at) {
      const auto* part = at < changes_.size() ? changes_[at].as<home::ImportPlaylist>() : nullptr;
      return part != nullptr && part->offset == 0;
    };
    auto end = first + 1;
    while (end - first < together_max && begins_playlist(first) && begins_playlist(end)) {
      ++end;
    }
    return end;
  }

  /// It gives the first error only when every change has been answered.
  Task<> send(std::size_t first, std::size_t end) {
    std::vector<Task<home::ItemsPage>> pending;
    for (auto at = first; at < end; ++at) {
      pending.push_back(library_.record(std::move(changes_[at])));
    }
    const auto& answered = changes_[first];  // It was moved from, but has kept its type.
    Result<void> outcome;
    for (auto& change : pending) {
      const auto page = co_await std::move(change).result();
      if (page) {
        matched_ += page.value().total;
        for (const auto& item : page.value().items) {
          report(item, answered);
        }
      } else if (outcome) {
        outcome = page.error();
      }
    }
    co_return outcome;
  }

  void report(const Item& unmatched, const home::PersonalChange& answered) {
    if (unmatched.collection == home::Collection::view) {
      if (answered.is<home::ImportPlaylist>()) {
        notes_.insert(fmt::format(
            R"(The playlist "{}" exists already, and would get the entries that it lacks.)",
            unmatched.title));
      }
      return;
    }
    if (unmatched.collection == home::Collection::playlist_file &&
        answered.is<home::ImportPlaylist>()) {
      matched_ -= unmatched.context.child_count;
      if (!unmatched.title.empty()) {
        ++playlists_left_out_;
        notes_.insert(fmt::format(
            R"(The playlist "{}" is left out, because it is there as a file.)", unmatched.title));
      }
      return;
    }
    --matched_;
    auto json = exported_json(unmatched, false);
    if (unmatched.context.child_count == 0) {
      missing_.push_back(std::move(json));
    } else {
      json["candidates"] = unmatched.context.child_count;
      ambiguous_.push_back(std::move(json));
      marks_left_out_ += answered.is<home::ImportMarks>() && !has_no_marks(unmatched) ? 1 : 0;
    }
  }

  http::Response take_answer() {
    TransferJson answer{{"missing", std::move(missing_)}};
    if (!ambiguous_.empty()) {
      answer["ambiguous"] = std::move(ambiguous_);
    }
    if (tells_matched_) {
      answer["matched"] = matched_;
    }
    if (playlists_left_out_ != 0 || marks_left_out_ != 0) {
      answer["leftOut"] = {{"playlists", playlists_left_out_}, {"marks", marks_left_out_}};
    }
    if (!notes_.empty()) {
      answer["notes"] = notes_;
    }
    return ok(answer);
  }

  media::Library library_;
  std::string person_;  ///< For whom the import is. Empty: for the caller.
  std::vector<home::PersonalChange> changes_;
  TransferJson missing_ = TransferJson::array();
  TransferJson ambiguous_ = TransferJson::array();
  std::set<std::string> notes_;
  std::ptrdiff_t playlists_left_out_ = 0;
  std::ptrdiff_t marks_left_out_ = 0;
  std::size_t matched_ = 0;
  bool tells_matched_ = false;
};

Task<http::Response> export_personal(const HomeRequest& asked) {
  PersonalExport file(asked.library);
  co_return json_response(200, co_await file.write());
}

/// Reads the whole file before it changes anything.
Task<http::Response> import_personal(const HomeRequest& asked) {
  auto file = co_await read_personal_file(asked.request.body);
  co_await read_more_items(file, wall_now());
  while (!file.unread.empty()) {
    // Other requests are served until the home has answered this cheap question.
    co_await asked.library.show(view_id(View::queue));
    co_await read_more_items(file, wall_now());
  }
  PersonalImport job(asked.library);
  co_await job.plan(asked.request, std::move(file));
  co_return co_await job.run();
}

Task<http::Response> import_nfo_marks(const HomeRequest& asked) {
  PersonalFile file{.changes = {home::PersonalChange{home::ImportNfoMarks{}}}};
  PersonalImport job(asked.library);
  co_await job.plan(asked.request, std::move(file));
  co_return co_await job.run();
}

Task<http::Response> export_m3u(const HomeRequest& asked) {
  const auto id = co_await item_of(asked.values.at("item"));
  const auto playlist = co_await asked.library.show(id);
  if (playlist.collection != home::Collection::playlist &&
      playlist.collection != home::Collection::playlist_file) {
    co_return Error{ErrorCode::item_unknown, "no playlist has this id"};
  }
  std::string text = "#EXTM3U\n";
  co_await read_for_export(asked.library, playlist.id,
                           [&text](const Item& item) { text += m3u_entry(item); });
  co_return ok({{"name", playlist.title}, {"m3u", text}});
}

}  // namespace

void add_transfer_routes(http::Router& router, const ApiContext& context) {
  const std::string home = "/api/v1/homes/{home}";
  router.add({"GET", home + "/personal"}, home_route(context, export_personal));
  router.add({"POST", home + "/personal"}, home_route(context, import_personal));
  router.add({"POST", home + "/personal/nfo"}, home_route(context, import_nfo_marks));
  router.add({"GET", home + "/playlists/{item}/export"}, home_route(context, export_m3u));
}

}  // namespace hearth::gateway
