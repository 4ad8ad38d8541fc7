#include "nodes/home/renderer/track_server.hpp"

#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/media/key_frames.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <fmt/format.h>
#include <utility>

namespace hearth::renderer {

Task<dlna::Offer> TrackServer::offer(const NodeId& home, home::Item item, const TrackWishes& wishes,
                                     Millis start) {
  home_ = home;
  // Wishes name the tracks of the version that plays, so that is found first.
  if (const auto plain =
          item.versions.empty() ? std::nullopt : std::optional(offer_from(item, {}, 0));
      plain && *plain) {
    auto version = media::version_named(item, plain->value().version);
    version.versions.clear();
    versions_[item.id] = version.id;
    item = std::move(version);
  }
  auto choices = choices_for(item, wishes);
  // A renderer that gets the original starts with its default track, whatever the person speaks.
  const auto chosen = media::chosen_sound(item);
  const auto spoken = chosen ? chosen : choices_for(item, {item.context.languages.sound}).sound;
  if (!choices.sound && spoken && item.details.sounds[*spoken] != media::sound_of(item, {})) {
    choices.sound = spoken;
  }
  auto wanted = co_await offer_from(item, choices, static_cast<std::uint64_t>(start.count()));
  if (wanted.rendition.start_ms == 0) {
    co_return wanted;
  }
  const media::Library library(context_.source, home_);
  const auto start_ms = co_await media::find_true_start(library, item, wanted.rendition);
  co_return offer_from(item, choices, start_ms);
}

Result<dlna::Offer> TrackServer::offer_from(const home::Item& item,
                                            const media::PlaybackChoices& choices,
                                            std::uint64_t start_ms) {
  if (!server_) {
    dlna::MediaServerOptions options;
    options.interface = target_.local_address;
    options.profiles_file = context_.profiles_file;
    options.announces = false;
    options.admit = [only = target_.address](const std::string& address,
                                             const std::string& /*agent*/) {
      return address == only;
    };
    HEARTH_TRY_VALUE(started, dlna::MediaServer::start(context_.loop, context_.glib,
                                                       context_.source, std::move(options)));
    server_ = std::move(started);
  }
  const auto description = fmt::format("{} {}\n{}\n{}", target_.model, target_.name,
                                       target_.model_number, fmt::join(target_.aliases, "\n"));
  return server_->offer(home_, item, {target_.address, description, sink_}, choices, start_ms);
}

}  // namespace hearth::renderer
