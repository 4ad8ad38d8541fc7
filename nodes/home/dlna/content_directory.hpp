#pragma once

#include "nodes/home/dlna/device_request.hpp"
#include "nodes/home/dlna/library_access.hpp"
#include "nodes/home/dlna/soap.hpp"
#include "nodes/home/dlna/tree_search.hpp"
#include "nodes/home/dlna/url_signer.hpp"

#include <cstddef>
#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::dlna {

/// ContentDirectory answers the actions that need the library.
class ContentDirectory {
 public:
  ContentDirectory(LibraryAccess& library, const UrlSigner& signer, std::string name,
                   bool shows_personal)
      : library_(library),
        signer_(signer),
        name_(std::move(name)),
        shows_personal_(shows_personal) {}

  /// Answers Browse and Search.
  void list(const DeviceRequest& request, const SoapCall& call);
  /// Answers Samsung's X_SetBookmark.
  void set_bookmark(const DeviceRequest& request, const SoapCall& call);
  /// Answers UpdateObject, by which Kodi saves positions and watched marks.
  void update_object(const DeviceRequest& request, const SoapCall& call);

  /// The value of ContainerUpdateIDs. A home does not tell what has changed, so it names the
  /// containers that were browsed last.
  [[nodiscard]] std::string container_updates() const;

 private:
  struct Job;
  using JobPtr = std::shared_ptr<Job>;

  void record(const DeviceRequest& request, const SoapCall& call,
              const home::PersonalChange& wanted);
  void limit_silence(const JobPtr& job, Instant began);
  void run_query(const JobPtr& job, TreeQuery query);
  void search(const JobPtr& job, const Homes& homes);
  void browse(const JobPtr& job, const Homes& homes);
  void browse_list(const JobPtr& job);
  void describe_item(const JobPtr& job);
  void describe_sections(const JobPtr& job, const std::vector<ObjectId>& ids, const Homes& homes);
  [[nodiscard]] std::string title_of(const ObjectId& id, const Homes& homes) const;
  void answer(Job& job, const Listing& listing);
  void answer(Job& job, std::vector<std::string_view> fragments, std::size_t total) const;

  LibraryAccess& library_;
  const UrlSigner& signer_;
  std::string name_;
  bool shows_personal_;
  std::deque<std::string> browsed_;
};

}  // namespace hearth::dlna
