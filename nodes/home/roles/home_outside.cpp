#include "nodes/home/roles/home_outside.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/api/account_thread.hpp"
#include "nodes/home/local/local_source.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/media/progress_rule.hpp"
#include "nodes/home/outside/scrobble_routes.hpp"
#include "nodes/home/outside/scrobbler.hpp"
#include "nodes/home/outside/tmdb_routes.hpp"
#include "nodes/home/outside/tmdb_service.hpp"

#include <utility>

namespace hearth::cli {

struct HomeOutside::Parts {
  Context context;
  std::shared_ptr<outside::TmdbService> tmdb = std::make_shared<outside::TmdbService>(
      context.data, context.ask, [this](const home::ScanScope& scope) { rescan(scope); });
  outside::Scrobbler scrobbler{context.data, context.ask};
  std::stop_source ending = {};
  gateway::AccountThread thread{context.loop};

  void rescan(const home::ScanScope& scope) const {
    if (scope.folder.empty()) {
      context.loop.post(
          [this] { media::Library(context.library, context.id).start_scan().detach(); });
    } else {
      context.post(home::FolderChanged{scope});
    }
  }
};

HomeOutside::HomeOutside(Context context) : can_ask_(context.ask != nullptr) {
  if (!context.ask) {  // What `hearth home` has kept in this folder is still shown, and plays wait.
    context.ask = [](const OutsideRequest& /*request*/) -> Result<OutsideAnswer> {
      return Error{ErrorCode::unreachable, "an embedded home asks no outside service"};
    };
  }
  parts_.reset(new Parts{std::move(context)});
}

HomeOutside::~HomeOutside() {
  parts_->ending.request_stop();
  parts_->thread.stop();
  parts_->tmdb->stop();
}

std::shared_ptr<home::FilmLookup> HomeOutside::film_lookup() const {
  return parts_->tmdb;
}

void HomeOutside::add_routes(http::Router& router, const home::Grant& login) {
  if (!can_ask_) {
    return;
  }
  auto& library = parts_->context.library;
  const auto locate = [&library](const ItemId& item, const media::Reply<home::VideoPlace>& reply) {
    library.locate(item, [reply](const Result<home::StreamSource>& source) {
      reply(source ? Result<home::VideoPlace>({source.value().folder, source.value().path})
                   : source.error());
    });
  };
  const auto stop = parts_->ending.get_token();
  outside::add_tmdb_routes(
      router, {library, locate, *parts_->tmdb, parts_->context.ask, parts_->thread, stop});
  outside::add_scrobble_routes(
      router, {parts_->context.id, library, parts_->scrobbler, parts_->thread, stop}, login);
}

void HomeOutside::take(const home::PersonalNotice& notice) {
  if (notice.kind == home::PersonalNotice::Kind::reached) {
    return;
  }
  if (notice.kind == home::PersonalNotice::Kind::played) {
    // A listen bears the time when playing began, and players count a play at a known position.
    const auto heard = media::progress_rule(notice.item).played_from.value_or(Millis{0});
    parts_->scrobbler.note_play(notice.account, notice.item,
                                notice.at_ms - (notice.is_beginning ? 0 : heard.count()));
  } else if (const auto removed = parts_->scrobbler.remove_token(notice.account); !removed) {
    // This does wait for the disk. It is rare, and the token must be gone before the answer.
    logs::warning("scrobble.not_erased", "the token of an erased person cannot be removed",
                  {{"why", removed.error().detail}});
  }
}

void HomeOutside::complete(home::StreamSource& source) const {
  if (source.art_file && source.folder.empty()) {
    source.folder = parts_->tmdb->root().string();
  }
}

}  // namespace hearth::cli
