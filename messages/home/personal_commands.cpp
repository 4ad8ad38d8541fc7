#include "messages/home/personal_commands.hpp"

#include <utility>

namespace hearth::home {

namespace {

// Each of these selects one member, and cannot be called for a command that lacks it.
constexpr Overloaded target_member{[](MarkCommand auto& each) { return &each.item; },
                                   [](PlaylistCommand auto& each) { return &each.playlist; }};
constexpr auto entries_member = [](auto& each) -> decltype(&each.items) { return &each.items; };
constexpr auto edit_member = [](auto& each) -> decltype(&each.edit) { return &each.edit; };
constexpr auto described_member = [](auto& each) -> decltype(&each.described) {
  return &each.described;
};

/// Null if the command has no such member.
template <class Member>
Member* member_in(auto& command, const auto& select) {
  return std::visit(
      [&select](auto& each) -> Member* {
        if constexpr (std::is_invocable_v<decltype(select), decltype(each)>) {
          return select(each);
        } else {
          return nullptr;
        }
      },
      command);
}

}  // namespace

HEARTH_DEFINE_SPECIAL_MEMBERS(PersonalCommand);

bool PersonalChange::is_mark() const {
  return std::visit([]<class Command>(const Command&) { return MarkCommand<Command>; }, command);
}

bool PersonalChange::is_import() const {
  return std::visit([]<class Command>(const Command&) { return ImportCommand<Command>; }, command);
}

ItemId PersonalChange::target() const {
  const auto* member = member_in<const ItemId>(command, target_member);
  return member != nullptr ? *member : ItemId{};
}

void PersonalChange::set_target(const ItemId& target) {
  if (auto* member = member_in<ItemId>(command, target_member)) {
    *member = target;
  }
}

const std::vector<ItemId>& PersonalChange::entries() const {
  static const std::vector<ItemId> none;
  const auto* member = member_in<const std::vector<ItemId>>(command, entries_member);
  return member != nullptr ? *member : none;
}

void PersonalChange::set_entries(std::vector<ItemId> entries) {
  if (auto* member = member_in<std::vector<ItemId>>(command, entries_member)) {
    *member = std::move(entries);
  }
}

const std::vector<Item>& PersonalChange::described() const {
  static const std::vector<Item> none;
  const auto* member = member_in<const std::vector<Item>>(command, described_member);
  return member != nullptr ? *member : none;
}

void PersonalChange::set_described(std::vector<Item> described) {
  if (auto* member = member_in<std::vector<Item>>(command, described_member)) {
    *member = std::move(described);
  }
}

bool PersonalChange::is_preview() const {
  return std::visit(Overloaded{[](const ImportCommand auto& each) { return each.is_preview; },
                               [](const auto&) { return false; }},
                    command);
}

const PlaylistEdit* PersonalChange::edit() const {
  return member_in<const PlaylistEdit>(command, edit_member);
}

PlaylistEdit* PersonalChange::edit() {
  return member_in<PlaylistEdit>(command, edit_member);
}

}  // namespace hearth::home
