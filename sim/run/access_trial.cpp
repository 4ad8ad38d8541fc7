#include "sim/run/access_trial.hpp"

#include "messages/home/library_question.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

namespace hearth::sim {

namespace {

/// A client gives a question up after 10 s.
constexpr Millis answer_patience{15'000};

/// No time passes after the answer, as it would in `World::run_until`.
template <class Answer>
void await(Engine& engine, const std::optional<Answer>& answer) {
  const auto end = engine.now() + answer_patience;
  while (!answer && engine.step(end)) {
  }
}

}  // namespace

Result<AccessTrial::Grants> AccessTrial::ask(home::LibraryQuestion question, const Asker& asker) {
  if (auto* manage = std::get_if<home::AccessQuestion>(&question);
      manage != nullptr && manage->nonce.is_zero()) {
    manage->nonce = people_.draw_id<home::ChangeId>();
  }
  const auto told = std::make_shared<std::optional<Result<Grants>>>();
  const auto take = [told](const auto& answer) {
    const auto* shown = answer ? std::get_if<home::AccessShown>(&answer.value()) : nullptr;
    *told = answer ? Result<Grants>(shown == nullptr ? Grants{} : shown->grants) : answer.error();
  };
  if (asker.device != nullptr) {
    asker.device->client()->ask(client::AskHome{home_.id(), std::move(question)}, take);
  } else {
    home_.home()->ask(std::move(question), asker.grant, take);
  }
  await(people_.world().engine(), *told);
  return told->value_or(Error{ErrorCode::timed_out, ""});
}

home::Grant AccessTrial::works(const std::string& what, home::LibraryQuestion question,
                               const Asker& asker) {
  const auto grants = ask(std::move(question), asker);
  if (!grants) {
    people_.scene().violate("P6", home_.name(),
                            fmt::format("refuses {}: {}", what, name_of(grants.error().code)));
  }
  return grants && !grants.value().empty() ? grants.value().front() : home::Grant{};
}

void AccessTrial::fails(const std::string& what, ErrorCode why, home::LibraryQuestion question,
                        const Asker& asker) {
  const auto grants = ask(std::move(question), asker);
  if (grants || grants.error().code != why) {
    people_.scene().violate(
        "P3", home_.name(),
        grants ? "accepts " + what
               : fmt::format("refuses {} with {}", what, name_of(grants.error().code)));
  }
}

void AccessTrial::expect(bool holds, const std::string& what) {
  if (!holds) {
    people_.scene().violate("P3", home_.name(), "breaks the rule that " + what);
  }
}

home::Grant AccessTrial::listed(const home::Grant& grant, const Asker& asker) {
  const auto answer = ask(home::AccessQuestion{home::ListGrants{grant.kind}}, asker);
  const auto all = answer ? answer.value() : Grants{};
  expect(answer.ok() && std::ranges::is_sorted(all, {}, &home::Grant::created_at_ms) &&
             std::ranges::count(all, grant.kind, &home::Grant::kind) == std::ssize(all),
         "a list has the grants of one kind, the oldest first");
  const auto found = std::ranges::find(all, grant.id, &home::Grant::id);
  return found == all.end() ? home::Grant{} : *found;
}

bool AccessTrial::can_stream(const ItemId& file, const std::vector<ItemId>& within,
                             const home::GrantId& grant) {
  home::StreamRequest request;
  request.item = file;
  request.within = within;
  const auto is_found = std::make_shared<std::optional<bool>>();
  home_.home()->locate(request, grant,
                       [is_found](const auto& located) { *is_found = located.header.error == 0; });
  await(people_.world().engine(), *is_found);
  return is_found->value_or(false);
}

}  // namespace hearth::sim
