#pragma once

#include "messages/home/rendition.hpp"
#include "nodes/home/media/encoding.hpp"

#include <string>

namespace hearth::transcode {

/// The options that make the picture of input 0 upright, progressive, square-pixelled SDR within
/// the encoding's limits, and map it to the output. It begins at the rendition's start and keeps
/// its timestamps. Where the film has no frames, the last one is repeated.
/// A burnt subtitle is read from the input with the number `subtitle_input`.
[[nodiscard]] std::string picture_filter_options(const home::Item& film,
                                                 const home::Rendition& rendition,
                                                 const media::Encoding& encoding,
                                                 int subtitle_input, bool is_economical);

}  // namespace hearth::transcode
