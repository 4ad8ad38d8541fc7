#pragma once

#include "nodes/home/dlna/household.hpp"
#include "nodes/home/visit/visit_source.hpp"

namespace hearth::visit {

/// HouseholdSource is what the permanent DLNA server shows: the chosen folders, with the owner's
/// playlists and marks while they live alone. Once a home has persons, anybody of them may be at
/// the device. It then hides personal data as a visit does, but for the family's playlists.
class HouseholdSource final : public media::MediaSource {
 public:
  /// It must live for as long as the loop runs.
  HouseholdSource(http::EventLoop& loop, media::MediaSource& whole, dlna::Household& household)
      : loop_(loop), whole_(whole), household_(household) {}

  void homes(media::Reply<client::HomesView> reply) override { whole_.homes(std::move(reply)); }
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<home::LibraryAnswer> reply) override;
  [[nodiscard]] std::shared_ptr<media::MediaStream> open(const media::Fetch& fetch,
                                                         media::StreamConsumer& consumer) override;
  [[nodiscard]] std::optional<home::Item> recall(const NodeId& home, const ItemId& item,
                                                 Millis age_max) override;

 private:
  [[nodiscard]] std::vector<ItemId> within(const NodeId& home) const;
  void forward(const NodeId& home, home::LibraryQuestion question,
               const media::Reply<home::LibraryAnswer>& reply);

  http::EventLoop& loop_;
  media::MediaSource& whole_;
  dlna::Household& household_;
  Scope scope_;
  VisitSource family_{loop_, whole_, VisitSource::Playlists::of_the_family};
};

}  // namespace hearth::visit
