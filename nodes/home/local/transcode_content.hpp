#pragma once

#include "nodes/home/local/file_content.hpp"
#include "nodes/home/transcode/transcoder.hpp"

#include <memory>

namespace hearth::home {

/// Starts or resumes the order's transcode of `file`, without blocking. The order is done when the
/// first bytes are there, so a job that is refused or fails at once is reported in the header.
void open_transcode(transcode::Transcoder& transcoder, const PendingOrder& pending,
                    const std::shared_ptr<FileContent>& file);

}  // namespace hearth::home
