#include "nodes/home/scan/decode/prose_text.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/decode/ascii.hpp"

#include <memory>
#include <uchardet/uchardet.h>
#include <utility>

namespace hearth::home {

namespace {

/// ICU's converter for a name of uchardet. That says ISO 8859 also for the Windows code page that
/// adds quotation marks and dashes. For Western text with few accents, it names a rare Latin code
/// page or none.
const char* converter_for(const char* charset) {
  for (const auto& [converter, charsets] :
       {std::pair("windows-1250", "ISO-8859-16"),
        {"windows-1252",
         "ISO-8859-1 ISO-8859-3 ISO-8859-4 ISO-8859-10 ISO-8859-15 IBM852 IBM865 "
         "MAC-CENTRALEUROPE VISCII"},
        {"windows-1254", "ISO-8859-9"},
        {"windows-1257", "ISO-8859-13"},
        {"windows-949", "UHC"}}) {
    if (is_one_of(charset, charsets)) {
      return converter;
    }
  }
  return *charset == '\0' ? "windows-1252" : charset;
}

}  // namespace

std::string decode_prose(std::string_view content) {
  auto text = decode_unicode(content);
  if (is_utf8(text)) {
    return text;
  }
  const std::unique_ptr<uchardet, decltype(&uchardet_delete)> detector(uchardet_new(),
                                                                       &uchardet_delete);
  uchardet_handle_data(detector.get(), content.data(), content.size());
  uchardet_data_end(detector.get());
  return convert_to_utf8(text, converter_for(uchardet_get_charset(detector.get())));
}

}  // namespace hearth::home
