#include "nodes/home/renderer/play_request.hpp"

#include "messages/base/result.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/queue_route.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace hearth::renderer {

namespace {

Result<void> read_ids(const nlohmann::json& body, const char* name,
                      std::optional<std::vector<ItemId>>& ids) {
  if (!body.contains(name)) {
    return {};
  }
  if (body[name].size() > home::playlist_items_max) {
    return Error{ErrorCode::value_invalid, "a queue holds at most 10000 items: give fewer"};
  }
  auto& read = ids.emplace();
  for (const auto& text : body.value(name, std::vector<std::string>{})) {
    HEARTH_TRY_VALUE(id, text.empty() ? ItemId{} : gateway::item_of(text));
    read.push_back(id);
  }
  return {};
}

Result<media::PlayWish> read_wish(const nlohmann::json& body, const NodeId& usual_home) {
  if (body.contains("item") == body.contains("items") &&
      (body.contains("item") || !body.value("resume", false))) {
    return Error{ErrorCode::value_invalid, "give an item, or items, or resume for the saved queue"};
  }
  if (!body.contains("home") && usual_home.is_zero()) {
    return Error{ErrorCode::value_invalid, "the body needs \"home\""};
  }
  HEARTH_TRY_VALUE(item,
                   gateway::item_of(body.value("item", to_text(home::view_id(home::View::queue)))));
  HEARTH_TRY_VALUE(from,
                   body.contains("from") ? gateway::item_of(body.value("from", "")) : ItemId{});
  HEARTH_TRY_VALUE(home, gateway::home_of({{"home", body.value("home", to_text(usual_home))}}));
  media::PlayWish wish{home, item, {}, from, body.value("day", "")};
  if (body.contains("resume")) {
    wish.resumes = body.value("resume", false);
  }
  wish.may_resume_film = !body.contains("item") && !body.contains("index") && wish.from.is_zero();
  HEARTH_TRY(gateway::check_day(wish.day));
  return wish;
}

}  // namespace

Result<ListEdit> read_list_edit(const nlohmann::json& body) {
  ListEdit edit;
  HEARTH_TRY(read_ids(body, "items", edit.ids));
  HEARTH_TRY(read_ids(body, "unshuffled", edit.unshuffled));
  if (body.contains("index")) {
    edit.index = body.value("index", 0U);
  }
  if (body.contains("shuffle")) {
    edit.shuffles = body.value("shuffle", false);
  }
  if (body.contains("repeat")) {
    const auto* named =
        std::find(repeat_names.begin(), repeat_names.end(), body.value("repeat", ""));
    if (named == repeat_names.end()) {
      return Error{ErrorCode::value_invalid, "repeat is off, all or one"};
    }
    edit.repeat = static_cast<Repeat>(named - repeat_names.begin());
  }
  return edit;
}

Result<PlayRequest> read_play_request(const http::Request& request, const Listener& listener) {
  using Type = gateway::JsonMember::Type;
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"home"},
                                                      {"item"},
                                                      {"items", Type::texts},
                                                      {"index", Type::number},
                                                      {"positionMs", Type::number},
                                                      {"revision", Type::number},
                                                      {"from"},
                                                      {"list"},
                                                      {"day"},
                                                      {"resume", Type::flag},
                                                      {"paused", Type::flag},
                                                      {"forStarter", Type::flag},
                                                      {"repeat"},
                                                      {"shuffle", Type::flag},
                                                      {"unshuffled", Type::texts},
                                                      {"sound"},
                                                      {"subtitles"}}));
  HEARTH_TRY_VALUE(wish, read_wish(body, listener.home));
  HEARTH_TRY_VALUE(order, read_list_edit(body));
  if (const auto& ids = order.ids;
      ids && (order.index.value_or(0) >= ids->size() || std::ranges::count(*ids, ItemId{}) != 0)) {
    return Error{ErrorCode::value_invalid, "items needs at least one id, and index one of them"};
  }
  HEARTH_TRY_VALUE(list,
                   body.contains("list") ? gateway::item_of(body.value("list", "")) : wish.item);
  PlayRequest play{listener, wish, order};
  play.list = list;
  if (body.contains("positionMs")) {
    play.start = Millis(body.value("positionMs", 0U));
  }
  if (body.contains("revision")) {
    play.revision = body.value("revision", 0U);
  }
  play.wishes = {body.value("sound", ""), body.value("subtitles", "")};
  play.is_paused = body.value("paused", false);
  play.is_for_starter = body.value("forStarter", false);
  return play;
}

}  // namespace hearth::renderer
