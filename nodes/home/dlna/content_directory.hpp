#pragma once

#include "nodes/home/dlna/device_request.hpp"
#include "nodes/home/dlna/library_access.hpp"
#include "nodes/home/dlna/soap.hpp"
#include "nodes/home/dlna/tree_search.hpp"
#include "nodes/home/dlna/url_signer.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::dlna {

/// ContentDirectory answers the actions that need the library. Their arguments must outlive their
/// tasks, and their errors are for `soap_fault`.
class ContentDirectory {
 public:
  ContentDirectory(LibraryAccess& library, const UrlSigner& signer, std::string name,
                   bool shows_personal)
      : library_(library),
        signer_(signer),
        name_(std::move(name)),
        shows_personal_(shows_personal) {}

  /// Answers Browse and Search.
  Task<http::Response> list(const DeviceRequest& request, const SoapCall& call);
  /// Answers Samsung's X_SetBookmark.
  Task<http::Response> set_bookmark(const DeviceRequest& request, const SoapCall& call);
  /// Answers UpdateObject, by which Kodi saves positions and watched marks.
  Task<http::Response> update_object(const SoapCall& call);

  /// The value of ContainerUpdateIDs. A home does not tell what has changed, so it names the
  /// containers that were browsed last.
  [[nodiscard]] std::string container_updates() const;

 private:
  struct Job;

  Task<http::Response> record(const SoapCall& call, home::PersonalChange change);
  Task<http::Response> run(Job& job, const std::string& target);
  Task<http::Response> browse(Job& job, const Homes& homes);
  Task<Listing> browse_list(Job& job);
  Task<http::Response> describe_sections(const Job& job, std::vector<ObjectId> ids,
                                         const Homes& homes);
  Task<std::uint32_t> count_children(const ObjectId& id, const Homes& homes);
  [[nodiscard]] std::string title_of(const ObjectId& id, const Homes& homes) const;
  [[nodiscard]] http::Response answer(const Job& job, const Listing& listing);
  [[nodiscard]] http::Response answer(const Job& job, std::vector<std::string_view> fragments,
                                      std::size_t total) const;

  LibraryAccess& library_;
  const UrlSigner& signer_;
  std::string name_;
  bool shows_personal_;
  std::deque<std::string> browsed_;
};

}  // namespace hearth::dlna
