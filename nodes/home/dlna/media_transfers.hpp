#pragma once

#include "nodes/home/dlna/device_request.hpp"
#include "nodes/home/dlna/library_access.hpp"
#include "nodes/home/dlna/url_signer.hpp"
#include "nodes/home/media/serve_media.hpp"

#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace hearth::dlna {

/// MediaTransfers answers requests for media URLs, with the headers that DLNA adds to HTTP.
class MediaTransfers {
 public:
  MediaTransfers(LibraryAccess& library, const UrlSigner& signer, const DeviceProfiles& profiles)
      : library_(library), signer_(signer), profiles_(profiles) {}
  MediaTransfers(const MediaTransfers&) = delete;
  MediaTransfers& operator=(const MediaTransfers&) = delete;
  ~MediaTransfers() { abort_all(); }

  /// Cuts the transfers in progress.
  void abort_all();
  Task<> handle(DeviceRequest request);
  /// Whether any device has fetched something. It may still be playing that from its buffer.
  [[nodiscard]] bool has_served() const { return has_served_; }
  /// From now on, `was_fetched` knows the files that were asked for. Their number is not bounded.
  void remember_fetches() { fetched_.emplace(); }
  [[nodiscard]] bool was_fetched(const ItemId& item) const {
    return fetched_ && fetched_->contains(item);
  }

 private:
  Task<> serve(const DeviceRequest& request, const NodeId& home, const home::Item& item,
               Variant variant);

  LibraryAccess& library_;
  const UrlSigner& signer_;
  const DeviceProfiles& profiles_;
  std::vector<std::weak_ptr<media::ServedMedia>> transfers_;
  std::optional<std::set<ItemId>> fetched_;
  bool has_served_ = false;
};

}  // namespace hearth::dlna
