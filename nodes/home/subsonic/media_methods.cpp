// Streams, downloads and covers.

#include "actors/access/hidden_place.hpp"
#include "nodes/home/media/archive_files.hpp"
#include "nodes/home/media/download.hpp"
#include "nodes/home/media/key_frames.hpp"
#include "nodes/home/media/serve_archive.hpp"
#include "nodes/home/media/serve_media.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/stream_choice.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::subsonic {

namespace {

constexpr std::uint32_t cover_side_min = 16;
constexpr std::uint32_t cover_side_max = 2048;

/// MediaExchange passes media through, and turns the problem documents of `serve_media` into
/// Subsonic errors. It keeps the call, and with it the caller's source, alive for the stream.
class MediaExchange final : public http::Exchange {
 public:
  explicit MediaExchange(Call& call) : call_(call.shared_from_this()), inner_(*call.exchange()) {}

  void respond(http::Response response) override {
    const auto status = response.status;
    // Players rely on the HTTP statuses of ranges and conditions.
    if (status < 400 || status == 412 || response.fields.count("content-range") != 0) {
      inner_.respond(std::move(response));
      return;
    }
    const auto problem = input::json_or_null<nlohmann::json>(response.body);
    call_->finish(call_->refuse(
        status == 404 || status == 410 ? FailureCode::not_found : FailureCode::generic,
        problem.is_object() ? problem.value("detail", "") : ""));
  }

  [[nodiscard]] const http::Request& request() const override { return inner_.request(); }
  void begin(http::Response head, std::uint64_t length) override {
    inner_.begin(std::move(head), length);
  }
  void write(Bytes chunk, std::function<void()> taken) override {
    inner_.write(std::move(chunk), std::move(taken));
  }
  void lend_socket(std::function<void(int socket)> ready) override {
    inner_.lend_socket(std::move(ready));
  }
  void end() override { inner_.end(); }
  void abort() override { inner_.abort(); }
  void on_client_gone(std::function<void()> gone) override {
    inner_.on_client_gone(std::move(gone));
  }

 private:
  std::shared_ptr<Call> call_;
  http::Exchange& inner_;
};

Task<Answer> stream(Call& call) {
  const auto id = call.parameters().id("id");
  const auto options = read_stream_options(call.parameters());
  co_await call.check_parameters();
  const auto item = choose_version(co_await call.library().show_to_play(id), options);
  if (!is_playable(item)) {
    co_return call.refuse(FailureCode::not_found, "No song or film has this id.");
  }
  media::Fetch fetch;
  fetch.rendition =
      co_await media::start_exactly(call.library(), item, choose_rendition(item, options));
  co_return serve_item(call, item, fetch, call.common_fields());
}

Task<Answer> download(Call& call) {
  const auto id = call.parameters().id("id");
  co_await call.check_parameters();
  const auto item = co_await call.library().show(id);
  auto fields = call.common_fields();
  if (item.kind == home::ItemKind::container) {
    co_await media::serve_archive(call.library(), item, std::make_shared<MediaExchange>(call),
                                  fields);
    co_return Answer{};
  }
  const auto whole = media::download_of(item);
  fields.add("content-disposition", media::attachment_field(whole.file_name));
  media::Fetch fetch;
  fetch.rendition = whole.rendition;
  if (item.kind == home::ItemKind::image && home::is_withheld(item)) {
    fetch.rendition = {home::RenditionFormat::jpeg, media::rendered_side_max,
                       media::rendered_side_max};
  }
  co_return serve_item(call, item, fetch, std::move(fields));
}

/// A size of zero asks for a song's cover as it is stored. Older apps send the id of an album or
/// artist instead of its coverArt.
Task<Answer> get_cover_art(Call& call) {
  const auto given = call.parameters().text("id");
  const auto stamped = ItemId::parse(given.substr(0, given.find('-')));  // See `cover_art_id`.
  const auto id = stamped ? *stamped : call.parameters().id("id");
  const auto side = call.parameters().number("size", 0);
  co_await call.check_parameters();
  auto item = co_await call.library().show(id);
  while (item.kind == home::ItemKind::container && !item.context.picture.is_zero()) {
    item = co_await call.library().show(item.context.picture);
  }
  if (item.context.picture.is_zero()) {
    co_return call.refuse(FailureCode::not_found, "This item has no cover.");
  }
  media::Fetch fetch;
  if (side == 0 && item.kind == home::ItemKind::audio && !item.art_extension.empty()) {
    fetch.part = home::StreamPart::art;
  } else {
    const auto bound =
        side == 0 ? cover_side_max : std::clamp(side, cover_side_min, cover_side_max);
    fetch.rendition = {home::RenditionFormat::jpeg, bound, bound};
  }
  co_return serve_item(call, item, fetch, call.common_fields());
}

}  // namespace

Answer serve_item(Call& call, const home::Item& item, media::Fetch fetch, http::Fields fields) {
  fetch.home = call.caller().home;
  fetch.item = item.id;
  media::serve_media(call.loop(), *call.caller().source, std::move(fetch),
                     std::make_shared<MediaExchange>(call),
                     {.fields = std::move(fields),
                      .item = item,
                      .film_stamp = std::string(call.parameters().text("stamp"))});
  return {};
}

void add_media_methods(Methods& methods) {
  methods["stream"] = stream;
  methods["download"] = download;
  methods["getCoverArt"] = get_cover_art;
}

}  // namespace hearth::subsonic
