// Everything that a device in the LAN can send to the DLNA server, and any title.

#include "messages/base/check.hpp"
#include "nodes/home/dlna/event_delivery.hpp"
#include "nodes/home/dlna/search_criteria.hpp"
#include "nodes/home/dlna/soap.hpp"
#include "nodes/home/dlna/sort_criteria.hpp"
#include "nodes/home/dlna/tag_update.hpp"
#include "nodes/home/dlna/url_signer.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <cstdint>
#include <fmt/format.h>
#include <string>

namespace fuzz_dlna {

using namespace hearth;
using namespace hearth::dlna;

namespace {

/// What is pushed down to the home must agree with the evaluation of the whole expression.
void check_search(const std::string& text) {
  const auto criteria = SearchCriteria::parse(text);
  if (!criteria) {
    return;
  }
  home::Item item;
  item.title = "dawn";
  for (const auto kind :
       {home::ItemKind::container, home::ItemKind::audio, home::ItemKind::video}) {
    item.kind = kind;
    const bool matches = criteria.value().matches({}, item);
    HEARTH_CHECK(criteria.value().verdict(class_of(item)) !=
                 (matches ? Verdict::never : Verdict::always));
    HEARTH_CHECK(!matches || item.title.find(criteria.value().required_words(class_of(item))) !=
                                 std::string::npos);
  }
}

void check_title(const std::string& text) {
  const auto title = fmt::format("[{}]", text.substr(0, 1024));
  const auto call = parse_soap(soap_response("urn:x", "X", {"<A>", xml_text(title), "</A>"}).body);
  HEARTH_CHECK(call.ok() && call.value().argument("A") == one_line(title));
  HEARTH_CHECK(one_line(title).find_first_of("\r\n") == std::string::npos);
}

void check_id(const std::string& text) {
  Homes homes(2);
  homes[0].home.bytes.fill(0x11);
  homes[1].home.bytes.fill(0x22);
  if (const auto id = ObjectId::parse(text, homes)) {
    const auto canonical = id.value().text();
    HEARTH_CHECK(canonical.size() <= 256);
    HEARTH_CHECK(ObjectId::parse(canonical, homes).value().text() == canonical);
    HEARTH_CHECK(canonical == "0" || ObjectId::parse(id.value().parent_text({}), homes).ok());
  }
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string text(data, data + size);
  const auto call = parse_soap(text);
  check_search(call ? call.value().argument("SearchCriteria") : text);
  check_title(text);
  check_id(text);
  if (const auto change = change_of_tags(text)) {
    HEARTH_CHECK(change->is_mark() && change->target().is_zero());
  }
  if (const auto keys = parse_sort(text)) {
    HEARTH_CHECK(keys->size() <= home::sort_keys_max);
  }
  if (const auto range = parse_time_range(text)) {
    const auto again = parse_time_range(fmt::format("npt={}-", duration_text(range->start_ms)));
    HEARTH_CHECK(again && again->start_ms == range->start_ms);
    HEARTH_CHECK(range->end_ms == 0 || range->end_ms > range->start_ms);
  }
  if (const auto callback = parse_callback(text, "127.0.0.1")) {
    HEARTH_CHECK(callback->port != 0 && callback->path.starts_with('/'));
    HEARTH_CHECK(callback->path.find_first_of(" \r\n") == std::string::npos);
  }
  HEARTH_CHECK(!UrlSigner("secret").verify(text));
  return 0;
}

}  // namespace fuzz_dlna
