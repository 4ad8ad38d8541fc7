#include "nodes/common/store/s3_xml.hpp"

#include "messages/base/fixed_bytes.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "storage/input/nesting.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <fmt/format.h>
#include <libxml/parser.h>
#include <memory>

namespace hearth::store {
namespace {

using XmlDocument = std::unique_ptr<xmlDoc, decltype(&xmlFreeDoc)>;

std::string_view xml_text(const xmlChar* text) {
  return text == nullptr ? "" : reinterpret_cast<const char*>(text);
}

/// Null unless the root is `root`. S3 sends no DTD, so one with entities is not accepted.
XmlDocument parse_xml(BytesView xml, std::string_view root) {
  [[maybe_unused]] static const bool is_ready = (xmlInitParser(), true);
  while (!xml.empty() && std::isspace(xml.front()) != 0) {
    xml = xml.subspan(1);  // S3 sends spaces to keep a slow request alive.
  }
  if (!input::is_plain_xml({reinterpret_cast<const char*>(xml.data()), xml.size()})) {
    return {nullptr, xmlFreeDoc};
  }
  XmlDocument document(
      xmlReadMemory(
          reinterpret_cast<const char*>(xml.data()), static_cast<int>(xml.size()), nullptr, "UTF-8",
          XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_IGNORE_ENC),
      xmlFreeDoc);
  const auto* top = document ? xmlDocGetRootElement(document.get()) : nullptr;
  if (top == nullptr || xml_text(top->name) != root || document->intSubset != nullptr) {
    document.reset();
  }
  return document;
}

std::string child_text(xmlNode* parent, std::string_view name) {
  for (auto* child = xmlFirstElementChild(parent); child != nullptr;
       child = xmlNextElementSibling(child)) {
    if (xml_text(child->name) == name) {
      const std::unique_ptr<xmlChar, xmlFreeFunc> content(xmlNodeGetContent(child), xmlFree);
      return std::string(xml_text(content.get()));
    }
  }
  return {};
}

/// With `encoding-type=url`, S3 writes a space as a plus sign.
std::string url_decoded(std::string text) {
  std::ranges::replace(text, '+', ' ');
  return percent_decoded(text, BadEscape::keep).value_or(text);
}

}  // namespace

std::string xml_field(BytesView xml, std::string_view root, std::string_view name) {
  const auto document = parse_xml(xml, root);
  return document ? child_text(xmlDocGetRootElement(document.get()), name) : std::string();
}

Result<ObjectPage> read_listing(BytesView xml) {
  const Error malformed{ErrorCode::message_malformed, "its listing is not that of S3"};
  const auto document = parse_xml(xml, "ListBucketResult");
  if (!document) {
    return malformed;
  }
  auto* root = xmlDocGetRootElement(document.get());
  const bool is_encoded = child_text(root, "EncodingType") == "url";
  ObjectPage page;
  for (auto* entry = xmlFirstElementChild(root); entry != nullptr;
       entry = xmlNextElementSibling(entry)) {
    if (xml_text(entry->name) != "Contents") {
      continue;
    }
    const auto key = child_text(entry, "Key");
    const auto size = child_text(entry, "Size");
    const auto modified = read_time(child_text(entry, "LastModified").substr(0, 19) + "Z");
    std::uint64_t bytes = 0;
    if (!modified ||
        std::from_chars(size.data(), size.data() + size.size(), bytes).ec != std::errc()) {
      return malformed;
    }
    page.objects.push_back({is_encoded ? url_decoded(key) : key, bytes, *modified});
  }
  if (child_text(root, "IsTruncated") == "true") {
    page.next = child_text(root, "NextContinuationToken");
    if (page.next.empty()) {
      return malformed;
    }
  }
  return page;
}

}  // namespace hearth::store
