#include "nodes/home/renderer/queue_routes.hpp"

#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/renderer/inspection.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr std::uint32_t described_usual = 500;
constexpr std::uint32_t described_max = 2000;

nlohmann::ordered_json ids_json(const std::vector<ItemId>& ids, const IdSet& hidden) {
  auto json = nlohmann::ordered_json::array();
  for (const auto& id : ids) {
    json.push_back(hidden.contains(id) ? "" : to_text(id));
  }
  return json;
}

/// Each id zero in `ids` stands for the next entry of `old` that the caller was not shown.
void restore_hidden(std::vector<ItemId>& ids, const std::vector<ItemId>& old, const IdSet& hidden) {
  auto next = old.begin();
  for (auto& id : ids) {
    if (id.is_zero()) {
      next =
          std::find_if(next, old.end(), [&](const ItemId& each) { return hidden.contains(each); });
      id = next == old.end() ? id : *next++;
    }
  }
}

/// Somebody who adds to another's queue may add only what they see themselves.
Result<ListEdit> checked_edit(ListEdit edit, const TrackList& old, const IdSet& hidden) {
  if (!edit.ids) {
    return edit;
  }
  const IdSet queued(old.ids.begin(), old.ids.end());
  for (const auto& id : *edit.ids) {
    if (hidden.contains(id) && !queued.contains(id)) {
      return Error{ErrorCode::item_unknown, "no file has the id " + to_text(id)};
    }
  }
  restore_hidden(*edit.ids, old.ids, hidden);
  if (std::ranges::count(*edit.ids, ItemId{}) != 0) {
    return Error{ErrorCode::value_invalid,
                 "items has more empty ids than the queue: fetch it again"};
  }
  return edit;
}

struct QueueChange {
  std::uint32_t revision;
  ListEdit edit;
};

Result<QueueChange> read_queue_change(const http::Request& request) {
  using Type = gateway::JsonMember::Type;
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"revision", Type::number, true},
                                                      {"items", Type::texts},
                                                      {"index", Type::number},
                                                      {"repeat"},
                                                      {"shuffle", Type::flag},
                                                      {"unshuffled", Type::texts}}));
  HEARTH_TRY_VALUE(edit, read_list_edit(body));
  return QueueChange{body.value("revision", 0U), std::move(edit)};
}

/// The queue plays in its starter's scope, which would skip what only the caller sees. The player
/// is looked up each time, because a screen may end while the home answers.
Task<> carry_out_edit(const Caller& caller, RendererService& renderers, const std::string& output,
                      const QueueChange& change) {
  auto* player = renderers.known_player(caller.listener, output);
  if (player == nullptr) {
    co_return screen_has_ended();
  }
  player->hand_over(caller.listener);
  const Listener starter{player->home_id(), player->listener().login};
  IdSet added;
  if (change.edit.ids && starter.login.id != caller.listener.login.id) {
    added.insert(change.edit.ids->begin(), change.edit.ids->end());
    for (const auto& id : player->queue().list().ids) {
      added.erase(id);
    }
  }
  const auto seen = co_await inspect(player->source(), starter, added);
  player = renderers.known_player(caller.listener, output);
  if (player == nullptr) {
    co_return screen_has_ended();
  }
  if (!seen.hidden.empty()) {
    co_return Error{ErrorCode::not_allowed,
                    "whoever started this queue does not see that folder: use Play instead"};
  }
  const Done answer = [caller, player](const Result<void>& done) { caller.answer(*player, done); };
  player->on_behalf_of(caller.listener,
                       [&] { player->edit(change.revision, change.edit, answer); });
  co_return {};
}

}  // namespace

Task<> show_queue(Player& player, Caller caller) {
  const auto query = http::Query::parse(caller.exchange->request().query).value_or(http::Query{});
  const auto offset = co_await gateway::number_in(query, "offset", 0, home::playlist_items_max);
  auto limit = described_usual;
  if (query.find("limit")) {
    limit = co_await gateway::number_in(query, "limit", 0, described_max);
  }
  const auto list = player.queue().list();
  const auto revision = player.queue().revision();
  std::vector<ItemId> page;
  for (std::size_t at = offset; at < list.ids.size() && page.size() < limit; ++at) {
    page.push_back(list.ids[at]);
  }
  const Listener viewer{player.home_id(), caller.listener.login};
  const IdSet queued(list.ids.begin(), list.ids.end());
  const IdSet paged(page.begin(), page.end());
  // No id is secret from the owner, which spares a gateway a question for each entry.
  const bool is_owner = home::rights_of(viewer.login).is_owner();
  const auto& asked = is_owner ? paged : queued;
  const auto seen = co_await inspect(player.source(), viewer, asked, paged);
  nlohmann::ordered_json json{{"revision", revision},
                              {"index", list.index},
                              {"repeat", repeat_names.at(static_cast<std::size_t>(list.repeat))},
                              {"shuffle", list.unshuffled.has_value()},
                              {"ids", ids_json(list.ids, is_owner ? IdSet{} : seen.hidden)},
                              {"items", nlohmann::ordered_json::array()}};
  if (!list.ids.empty()) {
    json["home"] = to_text(viewer.home);
  }
  if (auto order = list.unshuffled) {
    std::erase_if(*order,
                  [&](auto& id) { return !queued.contains(id) || seen.hidden.contains(id); });
    json["unshuffled"] = ids_json(*order, {});
  }
  const auto describe = caller.describer(viewer.home);
  for (const auto& id : page) {
    if (const auto found = seen.described.find(id); found != seen.described.end()) {
      json["items"].push_back(describe(found->second));
    }
  }
  caller.exchange->respond(gateway::ok(json));
  co_return {};
}

Task<> change_queue(Player& player, Caller caller, RendererService& renderers) {
  auto change = co_await read_queue_change(caller.exchange->request());
  const auto old = player.queue().list();
  if (const bool is_stale = change.revision != player.queue().revision();
      is_stale || old.ids.empty()) {
    caller.answer(player, is_stale ? stale_revision() : no_queue_on(player.renderer().name));
    co_return {};
  }
  const auto ids = change.edit.ids.value_or(std::vector<ItemId>{});
  IdSet asked(ids.begin(), ids.end());
  const bool keeps_hidden = asked.erase(ItemId{}) != 0;
  for (const auto& id : old.ids) {
    if (keeps_hidden) {
      asked.insert(id);
    } else {
      asked.erase(id);
    }
  }
  const auto output = player.renderer().id;
  const Listener editor{player.home_id(), caller.listener.login};
  const auto seen = co_await inspect(player.source(), editor, asked);
  change.edit = co_await checked_edit(change.edit, old, seen.hidden);
  co_await carry_out_edit(caller, renderers, output, change);
  co_return {};
}

}  // namespace hearth::renderer
