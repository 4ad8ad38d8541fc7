#pragma once

#include "nodes/common/http/exchange.hpp"
#include "nodes/home/media/library.hpp"

#include <string>
#include <string_view>

namespace hearth::media {

/// Answers a GET or HEAD with the files of `container` as a ZIP archive, which is streamed.
/// `fields` are added to an answer that is no error. Errors become problem documents. Withheld
/// photos are rendered, and withheld videos are left out. "Left out.txt" names what the archive
/// lacks. Only an archive of all the original files has a length.
///
/// The task ends when the stream begins. The source must live until the exchange is over.
Task<> serve_archive(Library library, const home::Item& container, http::ExchangePtr exchange,
                     http::Fields fields = {});

/// The Content-Disposition of a download (RFC 6266).
[[nodiscard]] std::string attachment_field(std::string_view file_name);

}  // namespace hearth::media
