#pragma once
// Source: UPnP ContentDirectory:1, and the DIDL-Lite schema.

#include "nodes/home/dlna/object_tree.hpp"
#include "nodes/home/dlna/url_signer.hpp"

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

namespace hearth::dlna {

inline constexpr std::string_view didl_start =
    R"(<DIDL-Lite xmlns="urn:schemas-upnp-org:metadata-1-0/DIDL-Lite/")"
    R"( xmlns:dc="http://purl.org/dc/elements/1.1/")"
    R"( xmlns:upnp="urn:schemas-upnp-org:metadata-1-0/upnp/")"
    R"( xmlns:dlna="urn:schemas-dlna-org:metadata-1-0/")"
    R"( xmlns:sec="http://www.sec.co.kr/" xmlns:pv="http://www.pv.com/pvns/">)";
inline constexpr std::string_view didl_end = "</DIDL-Lite>";

/// The value of dc:date, in the camera's local time and without a zone. A file without a date has
/// the time at which it was added, in UTC. Empty: unknown.
[[nodiscard]] std::string date_of(const home::Item& item);

/// DidlWriter describes objects for one device. Its output is valid by the schema, except for the
/// vendor extensions that the filter names or that a Samsung profile turns on.
class DidlWriter {
 public:
  /// `base_url` is "http://ADDRESS:PORT". `signer` and `profile` must outlive the writer.
  DidlWriter(const UrlSigner& signer, const DeviceProfile& profile, std::string base_url,
             std::string_view filter = "*");

  /// One item or container element, escaped as the text of a SOAP argument. `main` is the variant
  /// of a file's first resource.
  [[nodiscard]] std::string object(const ObjectId& id, const home::Item& item,
                                   Variant main = {}) const;
  /// A whole document of one file, without that escaping.
  [[nodiscard]] std::string document(const ObjectId& id, const home::Item& item,
                                     Variant main) const;
  [[nodiscard]] std::string url(const NodeId& home, const ItemId& item,
                                const Resource& resource) const;

  /// Writers with the same signer and style have the same output.
  [[nodiscard]] const std::string& style() const { return style_; }

 private:
  class Element;

  const UrlSigner& signer_;
  const DeviceProfile& profile_;
  std::string base_url_;
  std::set<std::string, std::less<>> named_;  ///< The properties that the filter names.
  bool wants_all_ = false;
  std::string style_;
};

}  // namespace hearth::dlna
