#include "nodes/home/jellyfin/call.hpp"

#include "messages/home/library_question.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/api.hpp"
#include "storage/input/bounded_json.hpp"

namespace hearth::jellyfin {
namespace {

bool is_lacking(const Error& error) {
  return error.code == ErrorCode::item_unknown || error.code == ErrorCode::item_gone;
}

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
      server.library.manage(server.home, {home::CheckGrant{*grant}}, remove);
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

void Call::ask(const home::LibraryQuestion& question, OnPage on_page, bool may_lack) {
  if (has_client_gone || refuses_parameters()) {
    return;
  }
  const auto reply = [self = shared_from_this(), done = std::move(on_page),
                      may_lack](const Result<home::LibraryAnswer>& answer) {
    if (answer) {
      done(std::get<home::ItemsPage>(answer.value()));
    } else if (may_lack && is_lacking(answer.error())) {
      done({});
    } else {
      self->fail(answer.error());
    }
  };
  app->source.ask(server.home, question, reply);
}

void Call::show(const ItemId& item_id, OnItem on_item) {
  ask(home::ShowItem{.item = item_id, .follows_heirs = true},
      [done = std::move(on_item)](const home::ItemsPage& page) { done(page.items.at(0)); });
}

void Call::record(home::PersonalCommand command, OnPage on_page, std::int64_t made_at_ms) {
  ask(change_by_app(std::move(command), made_at_ms), std::move(on_page));
}

Result<void> Call::keep(const std::string& key, Json value) const {
  if (app->store.is_empty()) {
    remove_ended_stores(server);
  }
  return app->store.put(key, std::move(value));
}

bool Call::refuses_parameters() const {
  if (in.error()) {
    fail(*in.error());
  }
  return in.error().has_value();
}

void Call::send(const Json& json) const {
  send_text(dumped(json));
}

void Call::send_text(std::string json) const {
  if (!refuses_parameters()) {
    const unsigned status = json.empty() ? 204 : 200;
    exchange->respond(gateway::json_response(status, std::move(json)));
  }
}

void Call::fail(const Error& error) const {
  if (is_lacking(error)) {
    // The library's own detail would tell what an id decrypts to.
    exchange->respond(http::problem(404, "item_unknown", "No item has this id: refresh the list."));
  } else if (error.code == ErrorCode::login_needed) {
    exchange->respond(
        http::problem(401, "login_needed", "Sign in with Quick Connect, or with an app password."));
  } else {
    exchange->respond(http::problem_of(error));
  }
}

home::PersonalChange change_by_app(home::PersonalCommand command, std::int64_t made_at_ms) {
  return {.command = std::move(command),
          .id = seal::random_id<home::ChangeId>(),
          .made_at_ms = made_at_ms,
          .spares_links = true};
}

std::string dumped(const Json& json) {
  return input::dump_json(json);
}

}  // namespace hearth::jellyfin
