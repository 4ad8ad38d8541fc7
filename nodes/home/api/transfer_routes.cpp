#include "nodes/home/api/transfer_routes.hpp"

#include "actors/access/persons.hpp"
#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/history_route.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/personal_file.hpp"
#include "nodes/home/api/personal_routes.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <functional>
#include <memory>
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

/// Transfer is one request that takes many questions. It lives while one is under way, and an error
/// answers the request.
class Transfer final : public std::enable_shared_from_this<Transfer> {
 public:
  Transfer(media::MediaSource& library, const NodeId& home, http::ExchangePtr exchange)
      : library_(library), home_(home), exchange_(std::move(exchange)) {}

  void export_m3u(const ItemId& id) {
    library_.show(home_, id, unless_failed<Item>([this](const Item& playlist) {
                    if (playlist.collection != home::Collection::playlist &&
                        playlist.collection != home::Collection::playlist_file) {
                      exchange_->respond(
                          http::problem_of({ErrorCode::item_unknown, "no playlist has this id"}));
                      return;
                    }
                    text_ = "#EXTM3U\n";
                    read(
                        playlist.id, [this](const Item& item) { text_ += m3u_entry(item); },
                        [this, name = playlist.title] {
                          exchange_->respond(ok({{"name", name}, {"m3u", text_}}));
                        });
                  }));
  }

  /// The file is written as text, because its JSON values would take ten times the memory.
  void export_all() {
    text_ = fmt::format(R"({{"format":"{}","version":{},"playlists":[)", personal_file_format,
                        personal_file_version);
    const auto keep_own = [this](const Item& playlist) {
      if (playlist.collection == home::Collection::playlist) {
        playlists_.push_back(playlist);
      }
    };
    read(view_id(View::playlists), keep_own, [this] { write_playlist(0); });
  }

  /// Reads the whole file before it changes anything. Error: `value_invalid`.
  Result<void> read_and_import(const std::shared_ptr<PersonalFile>& file) {
    if (auto read = read_more_items(*file, wall_now()); !read) {
      return read;
    }
    if (file->unread.empty()) {
      return import_all(std::move(*file));
    }
    // Other requests are served until the home has answered this cheap question.
    library_.show(home_, view_id(View::queue), unless_failed<Item>([this, file](const Item&) {
                    if (const auto begun = read_and_import(file); !begun) {
                      exchange_->respond(http::problem_of(begun.error()));
                    }
                  }));
    return {};
  }

  /// Error: `value_invalid` for the request's query.
  Result<void> import_all(PersonalFile file) {
    const auto query = http::Query::parse(exchange_->request().query);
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
    import_change(0);
    return {};
  }

 private:
  using Done = std::function<void()>;
  using OnItem = std::function<void(const Item&)>;

  template <class Value>
  media::Reply<Value> unless_failed(std::function<void(const Value&)> next) {
    return [self = shared_from_this(), next = std::move(next)](const Result<Value>& answer) {
      answer ? next(answer.value()) : self->exchange_->respond(http::problem_of(answer.error()));
    };
  }

  void read(const ItemId& list, const OnItem& each, const Done& done, std::string cursor = {}) {
    const home::BrowseItems query{
        list, std::move(cursor), limits::page_items_max, {.for_export = true}};
    const auto on_page = [this, list, each, done](const home::ItemsPage& page) {
      std::ranges::for_each(page.items, each);
      page.next.empty() ? done() : read(list, each, done, page.next);
    };
    library_.browse(home_, query, unless_failed<home::ItemsPage>(on_page));
  }

  void write_element(const std::string& element) {
    // A text that doubles is in memory twice, while room that is never written to takes none.
    constexpr std::size_t growth = 8;
    if (text_.size() + element.size() + 2 > text_.capacity()) {
      text_.reserve(growth * text_.capacity());
    }
    text_.append(text_.back() == '[' ? "\n" : ",\n").append(element);
  }

  /// Writes `head` with the items of `list` as its last member.
  void write_list(const TransferJson& head, const ItemId& list, const Done& done) {
    text_ += dumped(head);
    if (head.contains("rules")) {  // The entries of a smart playlist are no data of its owner's.
      text_.replace(text_.size() - 1, 1, R"(,"items":[]})");
      done();
      return;
    }
    text_.replace(text_.size() - 1, 1, R"(,"items":[)");
    read(
        list, [this](const Item& item) { write_element(dumped(exported_json(item, false))); },
        [this, done] {
          text_ += "]}";
          done();
        });
  }

  void write_playlist(std::size_t index) {
    if (index == playlists_.size()) {
      text_ += "],\n\"marks\":[";
      write_marks(View::favourites,
                  [this] { write_marks(View::history, [this] { write_undated_plays(); }); });
      return;
    }
    const auto& playlist = playlists_[index];
    write_element("");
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
    write_list(head, playlist.id, [this, index] { write_playlist(index + 1); });
  }

  /// Imported plays may have no time, and are then not in the history.
  void write_undated_plays() {
    write_marks(View::most_played, [this] { write_ratings(); });
  }

  void write_marks(View view, const Done& done) {
    const auto write_once = [this](const Item& item) {
      if (written_.insert(item.id).second) {
        write_element(dumped(exported_json(item, true)));
      }
    };
    read(view_id(view), write_once, done);
  }

  void write_ratings() {
    write_marks(View::rated, [this] {
      library_.show(home_, view_id(View::films), unless_failed<Item>([this](const Item& films) {
                      write_queue(films.context.languages);
                    }));
    });
  }

  void write_queue(const home::Languages& languages) {
    text_ += "],\n";
    if (languages != home::Languages{}) {
      text_ += "\"languages\":" + dumped(languages_json(languages)) + ",\n";
    }
    library_.show(home_, view_id(View::queue), unless_failed<Item>([this](const Item& queue) {
                    text_ += "\"queue\":";
                    write_list({{"index", queue.context.queue_index},
                                {"positionMs", queue.context.marks.position_ms},
                                {"changedAt", time_text(queue.context.marks.played_at_ms)}},
                               queue.id, [this] { write_history({}); });
                  }));
  }

  /// An empty history is left out.
  void write_history(const std::string& cursor) {
    const home::BrowseItems query{view_id(View::history),
                                  cursor,
                                  home::history_steps_max,
                                  {.for_export = true, .lists_history = true}};
    const auto on_page = [this, cursor](const home::ItemsPage& page) {
      const auto json = history_json(page, [](auto& item) { return exported_json(item, false); });
      const bool is_empty = cursor.empty() && json["entries"].empty();
      text_ += cursor.empty() && !is_empty ? ",\n\"history\":[" : "";
      for (const auto& entry : json["entries"]) {
        write_element(dumped(entry));
      }
      if (json.contains("next")) {
        write_history(page.next);
      } else {
        exchange_->respond(json_response(200, std::move(text_.append(is_empty ? "}\n" : "]}\n"))));
      }
    };
    library_.browse(home_, query, unless_failed<home::ItemsPage>(on_page));
  }

  /// Sends the changes from `first` on. Several playlists begin together, because they then share
  /// a write to the disk. Any other change waits for those before it.
  void import_change(std::size_t first) {
    if (first == changes_.size()) {
      answer_import();
      return;
    }
    constexpr std::size_t together_max = 16;
    const auto begins_playlist = [this](std::size_t at) {
      const auto* part = at < changes_.size() ? changes_[at].as<home::ImportPlaylist>() : nullptr;
      return part != nullptr && part->offset == 0;
    };
    auto end = first + 1;
    while (end - first < together_max && begins_playlist(first) && begins_playlist(end)) {
      ++end;
    }
    answers_.assign(end - first, std::nullopt);
    for (auto at = first; at < end; ++at) {
      library_.record(
          home_, std::move(changes_[at]),
          [this, self = shared_from_this(), place = at - first, end](const auto& page) {
            answers_[place] = page;
            if (std::ranges::all_of(answers_, [](auto& each) { return each.has_value(); })) {
              take_answers(end);
            }
          });
    }
  }

  void take_answers(std::size_t next) {
    const auto& answered = changes_[next - 1];  // It was moved from, but has kept its type.
    for (const auto& page : std::exchange(answers_, {})) {
      if (!page->ok()) {
        refuse_import(page->error());
        return;
      }
      matched_ += page->value().total;
      for (const auto& item : page->value().items) {
        report(item, answered);
      }
    }
    import_change(next);
  }

  /// Only an error's code travels to a gateway, so this finds the words for an unknown person.
  void refuse_import(const Error& error) {
    if (error.code != ErrorCode::not_found || person_.empty()) {
      exchange_->respond(http::problem_of(with_personal_limits(error)));
      return;
    }
    const auto explain = [this, error](const home::AccessShown& persons) {
      const auto known = home::person_named(person_, persons.grants);
      exchange_->respond(http::problem_of(known ? error : known.error()));
    };
    library_.manage(home_, {home::ListGrants{home::GrantKind::person}},
                    unless_failed<home::AccessShown>(explain));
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

  void answer_import() {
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
    exchange_->respond(ok(answer));
  }

  media::MediaSource& library_;
  NodeId home_;
  http::ExchangePtr exchange_;
  std::string text_;
  std::vector<Item> playlists_;
  std::set<ItemId> written_;
  std::string person_;  ///< For whom the import is. Empty: for the caller.
  std::vector<home::PersonalChange> changes_;
  std::vector<std::optional<Result<home::ItemsPage>>> answers_;  ///< To the changes under way.
  TransferJson missing_ = TransferJson::array();
  TransferJson ambiguous_ = TransferJson::array();
  std::set<std::string> notes_;
  std::ptrdiff_t playlists_left_out_ = 0;
  std::ptrdiff_t marks_left_out_ = 0;
  std::size_t matched_ = 0;
  bool tells_matched_ = false;
};

using StartTransfer = Result<void> (*)(Transfer&, const http::Request&, const http::PathValues&);

http::RouteHandler transfer_route(const ApiContext& context, StartTransfer start) {
  return answering_errors([context, start](const http::ExchangePtr& exchange,
                                           const http::PathValues& values) -> Result<void> {
    HEARTH_TRY_VALUE(home, home_of(values));
    return start(*std::make_shared<Transfer>(context.library, home, exchange), exchange->request(),
                 values);
  });
}

Result<void> start_export(Transfer& transfer, const http::Request& /*request*/,
                          const http::PathValues& /*values*/) {
  transfer.export_all();
  return {};
}

Result<void> start_import(Transfer& transfer, const http::Request& request,
                          const http::PathValues& /*values*/) {
  auto file = read_personal_file(request.body);
  return file ? transfer.read_and_import(std::make_shared<PersonalFile>(std::move(file.value())))
              : file.error();
}

Result<void> start_nfo_import(Transfer& transfer, const http::Request& /*request*/,
                              const http::PathValues& /*values*/) {
  return transfer.import_all({.changes = {home::PersonalChange{home::ImportNfoMarks{}}}});
}

Result<void> start_m3u(Transfer& transfer, const http::Request& /*request*/,
                       const http::PathValues& values) {
  const auto playlist = item_of(values.at("item"));
  if (!playlist) {
    return playlist.error();
  }
  transfer.export_m3u(playlist.value());
  return {};
}

}  // namespace

void add_transfer_routes(http::Router& router, const ApiContext& context) {
  const std::string home = "/api/v1/homes/{home}";
  router.add({"GET", home + "/personal"}, transfer_route(context, start_export));
  router.add({"POST", home + "/personal"}, transfer_route(context, start_import));
  router.add({"POST", home + "/personal/nfo"}, transfer_route(context, start_nfo_import));
  router.add({"GET", home + "/playlists/{item}/export"}, transfer_route(context, start_m3u));
}

}  // namespace hearth::gateway
