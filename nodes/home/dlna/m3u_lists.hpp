#pragma once

#include "nodes/home/dlna/device_request.hpp"
#include "nodes/home/dlna/library_access.hpp"
#include "nodes/home/dlna/tree_search.hpp"
#include "nodes/home/dlna/url_signer.hpp"

#include <map>
#include <string>
#include <utility>

namespace hearth::dlna {

/// M3uLists serves /CODE.m3u, and /CODE-mp3.m3u for radios that play nothing else.
class M3uLists {
 public:
  /// If `recovers_codes`, an unknown code is looked for among all playlists and albums, so that a
  /// radio's presets survive a restart.
  M3uLists(LibraryAccess& library, const UrlSigner& signer, bool recovers_codes)
      : library_(library), signer_(signer), recovers_codes_(recovers_codes) {}

  /// Returns the path of the container's list. Errors: `limit_reached`.
  [[nodiscard]] Result<std::string> add(const NodeId& home, const ItemId& container);
  Task<http::Response> handle(DeviceRequest request);

 private:
  /// Adds the playlist or album that has this code, if there is one.
  Task<> recover(const std::string& code);
  [[nodiscard]] http::Response render(const DeviceRequest& request, Form form,
                                      const Listing& listing) const;

  LibraryAccess& library_;
  const UrlSigner& signer_;
  bool recovers_codes_;
  std::map<std::string, std::pair<NodeId, ItemId>> containers_;
};

}  // namespace hearth::dlna
