#include "nodes/media/media_source.hpp"

namespace hearth::media {

MediaSource::~MediaSource() = default;

}  // namespace hearth::media
