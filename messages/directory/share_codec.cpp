#include "messages/schema/directory.codec.h"

namespace hearth {

using namespace directory;  // NOLINT(google-build-using-namespace): specialisations live here.

void Codec<ShareEvent>::write(Wire::Builder to, const ShareEvent& from) {
  if (const auto* written = std::get_if<NewsWritten>(&from)) {
    Codec<ShareNews>::write(to.initNewsWritten(), written->news);
  } else if (const auto* heard = std::get_if<NewsHeard>(&from)) {
    Codec<ShareNews>::write(to.initNewsHeard(), heard->news);
  } else {
    Codec<NewsTaken>::write(to.initNewsTaken(), std::get<NewsTaken>(from));
  }
}

ShareEvent Codec<ShareEvent>::read(Wire::Reader from, FieldReader& in) {
  switch (from.which()) {
    case Wire::NEWS_WRITTEN: return NewsWritten{Codec<ShareNews>::read(from.getNewsWritten(), in)};
    case Wire::NEWS_HEARD: return NewsHeard{Codec<ShareNews>::read(from.getNewsHeard(), in)};
    case Wire::NEWS_TAKEN: return Codec<NewsTaken>::read(from.getNewsTaken(), in);
  }
  in.refuse("share event", "is of a later version");
  return {};
}

}  // namespace hearth
