#include "nodes/home/renderer/queue_routes.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/uri.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/renderer/inspection.hpp"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr std::uint32_t described_usual = 500;
constexpr std::uint32_t described_max = 2000;

std::shared_ptr<Inspection> inspection_by(const Listener& listener, const Player& player) {
  return std::make_shared<Inspection>(player.source(), player.home_id(), listener.login);
}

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

/// The queue plays in its starter's scope, which would skip what only the caller sees. The player
/// is looked up each time, because a screen may end while the home answers.
void carry_out_edit(const Caller& caller, RendererService& renderers, const std::string& output,
                    std::uint32_t revision, const ListEdit& edit) {
  auto* player = renderers.known_player(caller.listener, output);
  if (player == nullptr) {
    caller.refuse(screen_has_ended());
    return;
  }
  player->hand_over(caller.listener);
  const auto inspection = inspection_by(player->listener(), *player);
  if (edit.ids && player->listener().login.id != caller.listener.login.id) {
    inspection->unasked = {edit.ids->begin(), edit.ids->end()};
    for (const auto& id : player->queue().list().ids) {
      inspection->unasked.erase(id);
    }
  }
  inspection->done = [&renderers, caller, output, revision, edit](const Inspection& seen,
                                                                  const Result<void>& outcome) {
    auto* still_there = renderers.known_player(caller.listener, output);
    if (!outcome) {
      caller.refuse(outcome.error());
    } else if (still_there == nullptr) {
      caller.refuse(screen_has_ended());
    } else if (!seen.hidden.empty()) {
      caller.refuse({ErrorCode::not_allowed,
                     "whoever started this queue does not see that folder: use Play instead"});
    } else {
      const Done answer = [caller, still_there](const Result<void>& edited) {
        caller.answer(*still_there, edited);
      };
      still_there->on_behalf_of(caller.listener,
                                [&] { still_there->edit(revision, edit, answer); });
    }
  };
  inspection->run();
}

}  // namespace

void show_queue(Player& player, const Caller& caller) {
  const auto query = http::Query::parse(caller.exchange->request().query).value_or(http::Query{});
  const auto offset = gateway::number_in(query, "offset", 0, home::playlist_items_max);
  if (!offset) {
    caller.refuse(offset.error());
    return;
  }
  const auto limit =
      query.find("limit") ? gateway::number_in(query, "limit", 0, described_max) : described_usual;
  if (!limit) {
    caller.refuse(limit.error());
    return;
  }
  const auto& list = player.queue().list();
  std::vector<ItemId> page;
  for (std::size_t at = offset.value(); at < list.ids.size() && page.size() < limit.value(); ++at) {
    page.push_back(list.ids[at]);
  }
  const auto inspection = inspection_by(caller.listener, player);
  inspection->to_describe = {page.begin(), page.end()};
  // No id is secret from the owner, which spares a gateway a question for each entry.
  const bool is_owner = home::rights_of(caller.listener.login).is_owner();
  inspection->unasked =
      is_owner ? inspection->to_describe : IdSet(list.ids.begin(), list.ids.end());
  inspection->done = [caller, list, page, is_owner, revision = player.queue().revision()](
                         const Inspection& seen, const Result<void>& outcome) {
    if (!outcome) {
      caller.refuse(outcome.error());
      return;
    }
    nlohmann::ordered_json json{{"revision", revision},
                                {"index", list.index},
                                {"repeat", repeat_names.at(static_cast<std::size_t>(list.repeat))},
                                {"shuffle", list.unshuffled.has_value()},
                                {"ids", ids_json(list.ids, is_owner ? IdSet{} : seen.hidden)},
                                {"items", nlohmann::ordered_json::array()}};
    if (!list.ids.empty()) {
      json["home"] = to_text(seen.home);
    }
    if (auto order = list.unshuffled) {
      const IdSet queued(list.ids.begin(), list.ids.end());
      std::erase_if(*order,
                    [&](auto& id) { return !queued.contains(id) || seen.hidden.contains(id); });
      json["unshuffled"] = ids_json(*order, {});
    }
    const auto describe = caller.describer(seen.home);
    for (const auto& id : page) {
      if (const auto found = seen.described.find(id); found != seen.described.end()) {
        json["items"].push_back(describe(found->second));
      }
    }
    caller.exchange->respond(gateway::ok(json));
  };
  inspection->run();
}

void change_queue(Player& player, const Caller& caller, RendererService& renderers) {
  using Type = gateway::JsonMember::Type;
  const auto body =
      gateway::json_body(caller.exchange->request(), {{"revision", Type::number, true},
                                                      {"items", Type::texts},
                                                      {"index", Type::number},
                                                      {"repeat"},
                                                      {"shuffle", Type::flag},
                                                      {"unshuffled", Type::texts}});
  if (!body) {
    caller.refuse(body.error());
    return;
  }
  const auto edit = read_list_edit(body.value());
  if (!edit) {
    caller.refuse(edit.error());
    return;
  }
  const auto revision = body.value().value("revision", 0U);
  const auto& old = player.queue().list();
  if (revision != player.queue().revision() || old.ids.empty()) {
    caller.answer(player, revision == player.queue().revision()
                              ? no_queue_on(player.renderer().name)
                              : stale_revision());
    return;
  }
  const auto inspection = inspection_by(caller.listener, player);
  const auto ids = edit.value().ids.value_or(std::vector<ItemId>{});
  inspection->unasked = {ids.begin(), ids.end()};
  const bool keeps_hidden = inspection->unasked.erase(ItemId{}) != 0;
  for (const auto& id : old.ids) {
    if (keeps_hidden) {
      inspection->unasked.insert(id);
    } else {
      inspection->unasked.erase(id);
    }
  }
  inspection->done = [&renderers, caller, edit, old, revision, id = player.renderer().id](
                         const Inspection& seen, const Result<void>& outcome) {
    if (!outcome) {
      caller.refuse(outcome.error());
    } else if (const auto checked = checked_edit(edit.value(), old, seen.hidden)) {
      carry_out_edit(caller, renderers, id, revision, checked.value());
    } else {
      caller.refuse(checked.error());
    }
  };
  inspection->run();
}

}  // namespace hearth::renderer
