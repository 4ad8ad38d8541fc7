#include "nodes/home/scan/decode/heif_picture.hpp"

#include "nodes/home/scan/decode/av_input.hpp"
#include "nodes/home/scan/decode/av_picture.hpp"
#include "nodes/home/scan/decode/heif_file.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

namespace hearth::home {

namespace {

/// Returns a view of `frame` that begins at `left` and `top`.
AvPtr<AVFrame> part_of_frame(const AVFrame& frame, std::size_t left, std::size_t top) {
  AvPtr<AVFrame> part(av_frame_clone(&frame));
  if (part) {
    part->crop_left = left;
    part->crop_top = top;
  }
  return part && av_frame_apply_cropping(part.get(), AV_FRAME_CROP_UNALIGNED) >= 0 ? std::move(part)
                                                                                   : nullptr;
}

/// Returns an empty frame with the format and the colours of `model`.
AvPtr<AVFrame> frame_like(const AVFrame& model, std::int64_t width, std::int64_t height) {
  AvPtr<AVFrame> frame(av_frame_alloc());
  if (width * height > decoded_pixels_max) {
    return nullptr;
  }
  frame->format = model.format;
  frame->width = static_cast<int>(width);
  frame->height = static_cast<int>(height);
  av_frame_copy_props(frame.get(), &model);
  return av_frame_get_buffer(frame.get(), 0) >= 0 ? std::move(frame) : nullptr;
}

/// GridShrinker decodes one row of tiles at a time and feeds it to one scaler. So the whole picture
/// is never in memory, and the tiles leave no seams.
class GridShrinker {
 public:
  GridShrinker(const HeifFile& file, const HeifLayout& layout, PictureSize box)
      : file_(file), layout_(layout) {
    // For a greater reduction, libswscale chains two scalers, which take no rows.
    constexpr double scale_min = 1.0 / 32;
    const double width = layout.size.width;
    const double height = layout.size.height;
    scale_ = std::clamp(std::min(box.width / width, box.height / height), scale_min, 1.0);
  }

  /// The picture before its orientation is applied, or null. It may still be larger than the box.
  AvPtr<AVFrame> run() {
    // Two pixels share their colour, so a crop begins at an even one.
    const std::int64_t left = layout_.left & ~1U;
    const std::int64_t top = layout_.top & ~1U;
    const auto bottom = top + layout_.size.height;
    std::int64_t y = 0;
    for (std::size_t first = 0; first < layout_.tiles.size() && y < bottom;
         first += layout_.columns) {
      const auto row = decode_row(first);
      if (!row || row->width < left + layout_.size.width || !prepare(*row)) {
        return nullptr;
      }
      const auto from = std::max(y, top);
      const auto to = std::min(y + row->height, bottom);
      const auto part = part_of_frame(*row, static_cast<std::size_t>(left),
                                      static_cast<std::size_t>(from - std::exchange(y, to)));
      if (from < to &&
          (!part ||
           sws_scale(scaler_.get(), part->data, part->linesize, static_cast<int>(from - top),
                     static_cast<int>(to - from), small_->data, small_->linesize) < 0)) {
        return nullptr;
      }
    }
    return y == bottom ? std::move(small_) : nullptr;
  }

 private:
  /// Makes the scaler for the first row, and checks that later rows have the same format.
  bool prepare(const AVFrame& row) {
    const auto shrunk = [this](double side) { return std::max(1L, std::lround(side * scale_)); };
    if (!small_) {
      small_ = frame_like(row, shrunk(layout_.size.width), shrunk(layout_.size.height));
    }
    if (small_ && !scaler_) {
      const auto format = static_cast<AVPixelFormat>(row.format);
      scaler_.reset(sws_getContext(static_cast<int>(layout_.size.width),
                                   static_cast<int>(layout_.size.height), format, small_->width,
                                   small_->height, format, SWS_BICUBIC, nullptr, nullptr, nullptr));
    }
    return scaler_ && row.format == small_->format;
  }

  AvPtr<AVFrame> decode_row(std::size_t first) {
    auto tile = decode(*layout_.tiles[first]);
    if (!tile || layout_.columns == 1) {
      return tile;
    }
    const auto width = static_cast<std::size_t>(tile->width);
    auto row = frame_like(*tile, static_cast<std::int64_t>(width * layout_.columns), tile->height);
    for (std::size_t column = 0; row && column < layout_.columns; ++column) {
      tile = column == 0 ? std::move(tile) : decode(*layout_.tiles[first + column]);
      const auto place = part_of_frame(*row, column * width, 0);
      // It refuses a tile that has another format, or that is too large.
      if (!tile || !place || std::cmp_not_equal(tile->width, width) ||
          tile->height != row->height || av_frame_copy(place.get(), tile.get()) < 0) {
        return nullptr;
      }
    }
    return row;
  }

  AvPtr<AVFrame> decode(const HeifItem& tile) {
    constexpr std::uint64_t tile_bytes_max = 256U << 20U;
    const bool is_hevc = tile.type == "hvc1";
    if (auto setup = file_.property_of(tile, is_hevc ? "hvcC" : "av1C");
        !decoder_ || setup != setup_) {
      setup_ = std::move(setup);
      decoder_ = open_decoder(is_hevc ? AV_CODEC_ID_HEVC : AV_CODEC_ID_AV1, nullptr, setup_);
    }
    AvPtr<AVFrame> frame(av_frame_alloc());
    if (!decoder_) {
      return nullptr;
    }
    // Shrinking to a quarter hides the edges of blocks.
    decoder_->skip_loop_filter = scale_ <= 0.25 ? AVDISCARD_ALL : AVDISCARD_DEFAULT;
    const bool is_decoded = send_still(*decoder_, file_.data_of(tile, tile_bytes_max)) &&
                            avcodec_send_packet(decoder_.get(), nullptr) >= 0 &&
                            avcodec_receive_frame(decoder_.get(), frame.get()) >= 0;
    avcodec_flush_buffers(decoder_.get());
    return is_decoded ? std::move(frame) : nullptr;
  }

  const HeifFile& file_;
  const HeifLayout& layout_;
  double scale_ = 1;
  std::string setup_;
  AvPtr<AVCodecContext> decoder_;
  AvPtr<SwsContext> scaler_;
  AvPtr<AVFrame> small_;
};

/// Lets the first of `items` that states its colours override what the coded picture says.
void take_heif_colours(const HeifFile& file, const std::vector<const HeifItem*>& items,
                       AVFrame& frame) {
  const auto stated = [&](std::string_view kind) {
    std::string body;
    for (const auto* item : items) {
      body = body.empty() ? file.property_of(*item, "colr", kind) : body;
    }
    return body.erase(0, kind.size());
  };
  // The code points are those of ITU-T H.273, as are FFmpeg's. Two means that none is stated.
  const auto take = [](auto& value, std::uint64_t code, std::uint64_t end) {
    value = code == 2 || code >= end ? value : static_cast<std::decay_t<decltype(value)>>(code);
  };
  if (const auto nclx = stated("nclx"); !nclx.empty()) {
    take(frame.color_primaries, number_at(nclx, 0, 2), AVCOL_PRI_NB);
    take(frame.color_trc, number_at(nclx, 2, 2), AVCOL_TRC_NB);
    take(frame.colorspace, number_at(nclx, 4, 2), AVCOL_SPC_NB);
    frame.color_range = number_at(nclx, 6, 1) >= 0x80 ? AVCOL_RANGE_JPEG : AVCOL_RANGE_MPEG;
  }
  if (frame.colorspace == AVCOL_SPC_UNSPECIFIED) {
    frame.colorspace = AVCOL_SPC_BT470BG;  // The default of MIAF.
  }
  const auto profile = stated("prof") + stated("rICC");
  if (auto* side = av_frame_new_side_data(&frame, AV_FRAME_DATA_ICC_PROFILE, profile.size())) {
    std::ranges::copy(profile, side->data);
  }
}

Pixels heif_pixels(const HeifFile& file, const HeifLayout& layout,
                   const std::vector<const HeifItem*>& colour_sources, PictureSize box) {
  const bool is_too_large = std::cmp_greater(layout.size.pixels(), decoded_pixels_max);
  const auto frame = is_too_large ? nullptr : GridShrinker(file, layout, box).run();
  if (!frame) {
    return {};
  }
  take_heif_colours(file, colour_sources, *frame);
  return to_pixels(*frame, {1, 1}, box);
}

/// A picture whose transparency cannot be decoded stays opaque.
void add_heif_alpha(const HeifFile& file, const HeifItem& item, PictureSize box, Pixels& pixels) {
  for (const auto* auxiliary : file.referring_to(item, "auxl")) {
    const auto kind = file.property_of(*auxiliary, "auxC");
    const bool is_alpha = kind.contains("auxiliary:alpha") || kind.contains("hevc:2015:auxid:1");
    const auto layout = is_alpha ? file.layout_of(*auxiliary) : std::nullopt;
    const auto alpha = layout ? heif_pixels(file, *layout, {auxiliary}, box) : Pixels{};
    if (pixels.bands != 3 || alpha.data.empty() || alpha.data.size() != pixels.data.size()) {
      continue;
    }
    Bytes joined;
    for (std::size_t at = 0; at < pixels.data.size(); at += 3) {
      joined.insert(joined.end(),
                    {pixels.data[at], pixels.data[at + 1], pixels.data[at + 2], alpha.data[at]});
    }
    pixels.data = std::move(joined);
    pixels.bands = 4;
  }
}

Bytes heif_item_jpeg(const HeifFile& file, const HeifItem& item, const HeifLayout& layout,
                     PictureSize box) {
  const auto stored_box = box.oriented(layout.orientation);
  auto pixels = heif_pixels(file, layout, {&item, layout.tiles.front()}, stored_box);
  add_heif_alpha(file, item, stored_box, pixels);
  return shrink_to_jpeg(pixels, layout.orientation, box);
}

/// Encoders round a preview's shorter side to an even number, so it may be off by under two pixels.
bool has_shape_of(PictureSize preview, PictureSize whole) {
  const auto skew = static_cast<double>(preview.width) * whole.height -
                    static_cast<double>(preview.height) * whole.width;
  return std::abs(skew) < 2.0 * std::max(whole.width, whole.height);
}

}  // namespace

Bytes heif_jpeg(const ByteSource& file, PictureSize box) {
  const HeifFile heif(file);
  const auto layout = heif.primary() == nullptr ? std::nullopt : heif.layout_of(*heif.primary());
  return layout ? heif_item_jpeg(heif, *heif.primary(), *layout, box) : Bytes{};
}

Bytes heif_preview_jpeg(const ByteSource& file, PictureSize box) {
  const HeifFile heif(file);
  const auto whole = heif.primary() == nullptr ? std::nullopt : heif.layout_of(*heif.primary());
  if (!whole) {
    return {};
  }
  const auto whole_size = whole->size.oriented(whole->orientation);
  const HeifItem* best = nullptr;
  auto best_layout = *whole;
  for (const auto* preview : heif.referring_to(*heif.primary(), "thmb")) {
    const auto layout = heif.layout_of(*preview).value_or(*whole);
    const auto size = layout.size.oriented(layout.orientation);
    if (size.width < best_layout.size.oriented(best_layout.orientation).width &&
        has_shape_of(size, whole_size) && (size.width >= box.width || size.height >= box.height)) {
      best = preview;
      best_layout = layout;
    }
  }
  return best == nullptr ? Bytes{} : heif_item_jpeg(heif, *best, best_layout, box);
}

}  // namespace hearth::home
