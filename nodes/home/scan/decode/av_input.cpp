#include "nodes/home/scan/decode/av_input.hpp"

#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <span>
#include <string_view>

extern "C" {
#include <libavutil/dovi_meta.h>
}

namespace hearth::home {

namespace {

/// No format here refers to other files, as playlists and scripts do.
constexpr const char* allowed_demuxers =
    "mov,matroska,avi,mpeg,mpegts,mpegvideo,asf,flv,live_flv,ogg,dv,mxf,rm,wtv,nut,nsv,ivf,m4v,"
    "h264,hevc,yuv4mpegpipe,wav,w64,aiff,aac,loas,mp3,flac,ac3,eac3,dts,dtshd,mlp,truehd,ape,wv,"
    "mpc,mpc8,tta,tak,shn,dsf,iff,caf,amr,qcp,gsm,dss,au,voc,oma,vqf,libopenmpt,libgme,"
    "sox,ircam,mmf,adx,h263,srt,webvtt,ass,microdvd,subviewer,subviewer1,mpl2,sami";

int refuse_to_open(AVFormatContext* /*context*/, AVIOContext** /*io*/, const char* /*url*/,
                   int /*flags*/, AVDictionary** /*options*/) {
  return AVERROR(EPERM);
}

}  // namespace

void AvFree::operator()(AVIOContext* io) const {
  av_freep(&io->buffer);
  avio_context_free(&io);
}

AvInput::AvInput(const ByteSource& source, const char* demuxer, ByteStretch stretch)
    : source_(source), first_(stretch.first), size_(std::min(stretch.end, source.size()) - first_) {
  constexpr int buffer_bytes = 64 << 10;
  av_log_set_level(AV_LOG_QUIET);
  auto* buffer = static_cast<std::uint8_t*>(av_malloc(buffer_bytes));
  io_.reset(avio_alloc_context(buffer, buffer_bytes, 0, this, &read, nullptr, &seek));
  auto* context = avformat_alloc_context();
  context->pb = io_.get();
  context->io_open = &refuse_to_open;
  context->format_whitelist = av_strdup(allowed_demuxers);
  const auto* format = demuxer != nullptr ? av_find_input_format(demuxer) : nullptr;
  if (avformat_open_input(&context, "", format, nullptr) >= 0) {  // A failure frees the context.
    context_.reset(context);
  }
}

int AvInput::read(void* self, std::uint8_t* to, int bytes) {
  auto& input = *static_cast<AvInput*>(self);
  const auto data =
      input.source_.read(input.first_ + input.position_,
                         std::min(static_cast<std::uint64_t>(bytes),
                                  input.size_ - std::min(input.size_, input.position_)));
  input.position_ += data.copy(reinterpret_cast<char*>(to), data.size());
  if (data.empty()) {
    return input.position_ < input.size_ ? AVERROR(EIO) : AVERROR_EOF;
  }
  return static_cast<int>(data.size());
}

std::int64_t AvInput::seek(void* self, std::int64_t offset, int whence) {
  auto& input = *static_cast<AvInput*>(self);
  if (whence == AVSEEK_SIZE) {
    return static_cast<std::int64_t>(input.size_);
  }
  if (whence != SEEK_SET || offset < 0) {  // libavformat resolves relative offsets itself.
    return AVERROR(EINVAL);
  }
  input.position_ = static_cast<std::uint64_t>(offset);
  return offset;
}

AVStream* AvInput::first_stream(AVMediaType type) const {
  for (auto* stream : std::span(context_->streams, context_->nb_streams)) {
    if (stream->codecpar->codec_type == type &&
        (stream->disposition & AV_DISPOSITION_ATTACHED_PIC) == 0) {
      return stream;
    }
  }
  return nullptr;
}

void AvInput::select(const AVStream& stream) const {
  for (auto* other : std::span(context_->streams, context_->nb_streams)) {
    other->discard = other == &stream ? AVDISCARD_DEFAULT : AVDISCARD_ALL;
  }
}

AVPacket* AvInput::next_packet(const AVStream& stream) {
  do {
    av_packet_unref(packet_.get());
    if (av_read_frame(context_.get(), packet_.get()) < 0) {
      return nullptr;
    }
  } while (packet_->stream_index != stream.index);
  return packet_.get();
}

AvPtr<AVCodecContext> open_decoder(AVCodecID codec, const AVStream* stream,
                                   std::string_view setup) {
  av_log_set_level(AV_LOG_QUIET);
  AvPtr<AVCodecContext> decoder(avcodec_alloc_context3(avcodec_find_decoder(codec)));
  if (stream != nullptr) {
    avcodec_parameters_to_context(decoder.get(), stream->codecpar);
    decoder->codec_id = codec;
    decoder->pkt_timebase = stream->time_base;
  } else if (!setup.empty()) {
    decoder->extradata =
        static_cast<std::uint8_t*>(av_mallocz(setup.size() + AV_INPUT_BUFFER_PADDING_SIZE));
    decoder->extradata_size = static_cast<int>(setup.size());
    std::ranges::copy(setup, decoder->extradata);
  }
  decoder->thread_count = 1;
  decoder->max_pixels = decoded_pixels_max;
  decoder->sub_charenc_mode = FF_SUB_CHARENC_MODE_IGNORE;
  if (avcodec_open2(decoder.get(), nullptr, nullptr) < 0) {
    decoder.reset();
  }
  return decoder;
}

std::string_view bytes_of(const AVPacket* packet) {
  return packet == nullptr ? std::string_view()
                           : std::string_view(reinterpret_cast<const char*>(packet->data),
                                              static_cast<std::size_t>(packet->size));
}

std::string fourcc_of(const AVStream& stream) {
  std::array<char, AV_FOURCC_MAX_STRING_SIZE> tag{};
  return av_fourcc_make_string(tag.data(), stream.codecpar->codec_tag);
}

std::string tag_of(const AVDictionary* tags, const char* key) {
  const auto* entry = av_dict_get(tags, key, nullptr, 0);
  return entry != nullptr ? entry->value : "";
}

namespace {

template <class Data>
const Data* side_data_of(const AVStream& stream, AVPacketSideDataType type) {
#if LIBAVCODEC_VERSION_INT >= AV_VERSION_INT(60, 31, 100)
  const auto* side = av_packet_side_data_get(stream.codecpar->coded_side_data,
                                             stream.codecpar->nb_coded_side_data, type);
  const auto* bytes = side != nullptr ? side->data : nullptr;
#else
  const auto* bytes = av_stream_get_side_data(&stream, type, nullptr);
#endif
  return reinterpret_cast<const Data*>(bytes);
}

}  // namespace

bool needs_dolby_vision(const AVStream& video) {
  const auto* record = side_data_of<AVDOVIDecoderConfigurationRecord>(video, AV_PKT_DATA_DOVI_CONF);
  if (record == nullptr) {
    // These sample entries are reserved for pictures without a compatible base layer.
    return is_one_of(fourcc_of(video), "dvh1 dvhe dva1 dvav dav1");
  }
  // Profiles 4 and 7 always have such a layer, and early records do not say so.
  const auto profile = record->dv_profile;
  return profile == 5 ||
         (record->dv_bl_signal_compatibility_id == 0 && profile != 4 && profile != 7);
}

std::int64_t bounded_time_ms(std::int64_t time, AVRational base) {
  return std::clamp<std::int64_t>(av_rescale_q_rnd(time, base, {1, 1000}, AV_ROUND_DOWN), INT32_MIN,
                                  INT32_MAX);
}

int orientation_of(const AVStream& video) {
  const auto* matrix = side_data_of<std::int32_t>(video, AV_PKT_DATA_DISPLAYMATRIX);
  if (matrix == nullptr) {
    return 1;
  }
  if (std::llabs(matrix[0]) >= std::llabs(matrix[1])) {
    return matrix[0] >= 0 ? (matrix[4] >= 0 ? 1 : 4) : (matrix[4] >= 0 ? 2 : 3);
  }
  return matrix[1] > 0 ? (matrix[3] > 0 ? 5 : 6) : (matrix[3] > 0 ? 8 : 7);
}

Transfer transfer_of(AVColorTransferCharacteristic curve) {
  if (curve == AVCOL_TRC_SMPTE2084) {
    return Transfer::pq;
  }
  return curve == AVCOL_TRC_ARIB_STD_B67 ? Transfer::hlg : Transfer::sdr;
}

AVCodecID codec_of(const AVStream& stream) {
  const auto& codec = *stream.codecpar;
  if (codec.codec_type != AVMEDIA_TYPE_SUBTITLE || codec.codec_id != AV_CODEC_ID_NONE) {
    return codec.codec_id;
  }
  // A track of the type S_TEXT/WEBVTT keeps the head of its file.
  const std::string_view head(reinterpret_cast<const char*>(codec.extradata),
                              static_cast<std::size_t>(std::max(codec.extradata_size, 0)));
  return head.substr(0, 9).find("WEBVTT") != std::string_view::npos ? AV_CODEC_ID_WEBVTT
                                                                    : AV_CODEC_ID_NONE;
}

bool is_text_subtitle(const AVStream& stream) {
  const auto* codec = avcodec_descriptor_get(codec_of(stream));
  return codec != nullptr && (codec->props & AV_CODEC_PROP_TEXT_SUB) != 0 &&
         avcodec_find_decoder(codec->id) != nullptr;
}

}  // namespace hearth::home
