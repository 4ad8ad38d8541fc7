#pragma once

#include "messages/home/access_messages.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>

namespace hearth::dlna {

using ShownFolders = home::GivenFolders<ItemId>;

/// Household knows what decides how much the permanent server shows: which homes have a family, and
/// the folders that the owner has chosen for it. Removing a person must not show more, so a home
/// counts as a family's until it has none and the owner chooses everything.
///
/// It must live for as long as the loop runs.
class Household final {
 public:
  /// `whole` has the owner's rights. `on_change` is called when devices must look again.
  Household(http::EventLoop& loop, media::MediaSource& whole, std::filesystem::path file,
            std::function<void()> on_change);

  /// Nothing: the owner has not chosen.
  [[nodiscard]] const std::optional<ShownFolders>& choice() const { return choice_; }
  /// Errors: `value_invalid`, `folder_unknown`, and those of writing.
  Task<> choose(ShownFolders wanted);

  /// Asks the home whether it has a family, unless `is_fresh`.
  Task<> check(NodeId home);
  /// Asks in any case, so that a family is noticed while no device browses.
  Task<> ask(NodeId home);
  [[nodiscard]] bool is_fresh(const NodeId& home) const;
  /// As of the last `check`. A home that has never answered may have a family.
  [[nodiscard]] bool has_persons(const NodeId& home) const;
  /// Without a choice, it is everything for a household of one, and nothing for a family.
  [[nodiscard]] ShownFolders shown_of(const NodeId& home) const;

  /// Tells whether a home shows nothing, because the owner has not chosen its folders. It never
  /// fails.
  Task<bool> lacks_choice();

 private:
  Task<bool> has_folder(NodeId home, ItemId id);
  Task<bool> shows_nothing(NodeId home);
  [[nodiscard]] Result<void> save(const ShownFolders& wanted);
  void note_family(const NodeId& home);

  http::EventLoop& loop_;
  media::MediaSource& whole_;
  std::filesystem::path file_;
  std::function<void()> on_change_;
  std::optional<ShownFolders> choice_;
  std::map<NodeId, Instant> asked_at_;  ///< The homes that have answered.
  std::set<NodeId> families_;
};

inline constexpr const char* no_folders_problem =
    "DLNA shows nothing, because you have not chosen its folders: choose them in the settings, "
    "or run `hearth dlna on` with --folder or --everything";

}  // namespace hearth::dlna
