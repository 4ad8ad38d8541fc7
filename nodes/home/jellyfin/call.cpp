#include "nodes/home/jellyfin/call.hpp"

#include "messages/home/personal_commands.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/api.hpp"
#include "storage/input/bounded_json.hpp"

namespace hearth::jellyfin {
namespace {

/// Removes the stores of the apps of which the home says that their access has ended.
void remove_ended_stores(Server& server) {
  namespace fs = std::filesystem;
  std::error_code failed;
  for (fs::directory_iterator at(server.options.folder, failed), end; at != end;
       at.increment(failed)) {
    const auto remove = [file = at->path()](const Result<home::AccessShown>& held) {
      if (std::error_code ignored; !held && held.error().code == ErrorCode::login_needed) {
        fs::remove(file, ignored);
      }
    };
    if (const auto grant = ItemId::parse(at->path().stem().string())) {
      media::Library(server.library, server.home).manage({home::CheckGrant{*grant}}).then(remove);
    }
  }
}

}  // namespace

App::App(Server& server, const home::Grant& verified)
    : server_id(server.id),
      grant(verified),
      source(server.loop, server.library, server.home, verified),
      store(server.options.folder / (to_text(verified.id) + ".json")),
      encrypt_(server.key.item_key(verified), seal::AesBlock::Direction::encrypt),
      decrypt_(server.key.item_key(verified), seal::AesBlock::Direction::decrypt) {}

std::vector<ItemId> Call::sealed_ids(std::string_view name) {
  std::vector<ItemId> found;
  for (auto& word : in.words(name)) {
    std::erase(word, '-');
    if (const auto parsed = ItemId::parse(word); !parsed) {
      in.reject(std::string(name) + " must have 32 hexadecimal digits");
    } else if (!parsed->is_zero()) {
      found.push_back(*parsed);
    }
  }
  return found;
}

std::vector<ItemId> Call::ids(std::string_view name) {
  auto found = sealed_ids(name);
  for (auto& each : found) {
    each = app->opened(each);
  }
  return found;
}

ItemId Call::id(std::string_view name) {
  const auto found = ids(name);
  return found.empty() ? ItemId{} : found.front();
}

Result<void> Call::check_parameters() const {
  return in.error() ? Result<void>(*in.error()) : Result<void>();
}

Task<gateway::Verified> Call::verify(std::optional<home::AccessCommand> question) const {
  return server.check.ask(std::move(question), exchange->request());
}

Task<home::ItemsPage> Call::browse(const home::BrowseItems& query) const {
  co_await check_parameters();
  co_return co_await library().browse(query);
}

Task<home::Item> Call::show(ItemId item_id, bool follows_heirs) const {
  co_await check_parameters();
  co_return co_await library().show(item_id, follows_heirs);
}

Task<home::ItemsPage> Call::record(home::PersonalCommand command, std::int64_t made_at_ms) const {
  co_await check_parameters();
  co_return co_await library().record(
      {.command = std::move(command), .made_at_ms = made_at_ms, .spares_links = true});
}

Result<void> Call::keep(const std::string& key, Json value) const {
  if (app->store.is_empty()) {
    remove_ended_stores(server);
  }
  return app->store.put(key, std::move(value));
}

void Call::finish(Result<Answer> answer) const {
  if (answer && answer.value() && in.error()) {
    answer = *in.error();
  }
  if (answer) {
    if (auto& json = answer.value()) {
      const unsigned status = json->empty() ? 204 : 200;
      exchange->respond(gateway::json_response(status, std::move(*json)));
    }
  } else if (const auto& error = answer.error(); media::is_missing(error)) {
    // The library's own detail would tell what an id decrypts to.
    exchange->respond(http::problem(404, "item_unknown", "No item has this id: refresh the list."));
  } else if (error.code == ErrorCode::login_needed) {
    exchange->respond(
        http::problem(401, "login_needed", "Sign in with Quick Connect, or with an app password."));
  } else {
    exchange->respond(http::problem_of(error));
  }
}

Answer json_answer(const Json& json) {
  return dumped(json);
}

Answer no_content() {
  return std::string();
}

std::string dumped(const Json& json) {
  return input::dump_json(json);
}

}  // namespace hearth::jellyfin
