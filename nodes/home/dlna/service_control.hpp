#pragma once

#include "nodes/home/dlna/content_directory.hpp"
#include "nodes/home/dlna/services.hpp"

#include <string>

namespace hearth::dlna {

/// ServiceControl answers the SOAP calls of all three services, and knows their evented state.
class ServiceControl {
 public:
  ServiceControl(LibraryAccess& library, ContentDirectory& directory, bool saves_bookmarks)
      : library_(library), directory_(directory), saves_bookmarks_(saves_bookmarks) {}

  void handle(const Service& service, const DeviceRequest& request);
  /// The body of an event, with all evented variables of the service.
  [[nodiscard]] std::string property_set(const Service& service) const;

 private:
  Task<> respond(const Service& service, DeviceRequest request, SoapCall call);
  Task<http::Response> run(const Service& service, const DeviceRequest& request,
                           const SoapCall& call);

  LibraryAccess& library_;
  ContentDirectory& directory_;
  bool saves_bookmarks_;
};

}  // namespace hearth::dlna
