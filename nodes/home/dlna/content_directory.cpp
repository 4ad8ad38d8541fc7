#include "nodes/home/dlna/content_directory.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/dlna/didl_writer.hpp"
#include "nodes/home/dlna/services.hpp"
#include "nodes/home/dlna/sort_criteria.hpp"
#include "nodes/home/dlna/tag_update.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <cstdint>
#include <fmt/format.h>
#include <iterator>
#include <map>
#include <optional>

namespace hearth::dlna {

namespace {

constexpr std::size_t browsed_containers_max = 16;
constexpr std::size_t page_styles_max = 4;
constexpr std::size_t answer_bytes_max = 8U << 20U;

std::optional<Span> span_of(const SoapCall& call) {
  const auto read = [&call](std::string_view name) {
    const auto text = call.argument(name);
    return text.empty() ? 0 : parse_number(text).value_or(UINT64_MAX);
  };
  const auto start = read("StartingIndex");
  const auto count = read("RequestedCount");
  if (start > UINT32_MAX || count > UINT32_MAX) {
    return std::nullopt;
  }
  return Span{static_cast<std::uint32_t>(start), count == 0 || count > answer_objects_max
                                                     ? answer_objects_max
                                                     : static_cast<std::uint32_t>(count)};
}

/// Adds the fragments of a run to `fragments`, and writes those that its page does not have yet.
/// Returns their size in bytes.
std::size_t add_fragments(const DidlWriter& writer, const ObjectId& container, const PageRun& run,
                          std::vector<std::string_view>& fragments) {
  auto& page = *run.page;
  auto& cached = page.fragments[writer.style() + container.text()];
  cached.resize(page.items.size());
  std::size_t bytes = 0;
  for (auto i = run.begin; i < run.end; ++i) {
    if (cached[i].empty()) {
      cached[i] = writer.object(container.child(page.items[i]), page.items[i]);
      page.fragment_bytes += cached[i].capacity();
    }
    bytes += fragments.emplace_back(cached[i]).size();
  }
  return bytes;
}

}  // namespace

/// One Browse or Search in progress.
struct ContentDirectory::Job {
  DidlWriter writer;
  Span span;
  std::vector<home::SortKey> sort;
  bool wants_metadata = false;
  std::optional<SearchCriteria> criteria = {};  ///< Only a Search has them.
  ObjectId id = {};

  [[nodiscard]] http::Response fault_of(const Error& error) const {
    // A home refuses the children of a file as an invalid value.
    if (!id.path.empty() && error.code == ErrorCode::value_invalid) {
      return soap_fault(UpnpError::no_such_container, "This object is no container.");
    }
    return soap_fault(error, criteria ? UpnpError::no_such_container : UpnpError::no_such_object);
  }
};

Task<http::Response> ContentDirectory::list(const DeviceRequest& request, const SoapCall& call) {
  const bool is_search = call.action == "Search";
  // An Xbox 360 browses with ContainerID.
  const auto target =
      call.argument(call.arguments.contains("ObjectID") ? "ObjectID" : "ContainerID");
  const auto flag = is_search ? "BrowseDirectChildren" : call.argument("BrowseFlag");
  const auto span = span_of(call);
  if (target.empty() || !span || (flag != "BrowseDirectChildren" && flag != "BrowseMetadata")) {
    co_return soap_fault(
        UpnpError::invalid_arguments,
        "The id, BrowseFlag, StartingIndex or RequestedCount is missing or invalid.");
  }
  const auto sort = parse_sort(request.profile.ignores_sort ? "" : call.argument("SortCriteria"));
  if (!sort) {
    co_return soap_fault(UpnpError::invalid_sort, fmt::format("Sort by: {}", sort_capabilities()));
  }
  Job job{DidlWriter(signer_, request.profile, request.base_url, call.argument("Filter")), *span,
          *sort, flag == "BrowseMetadata"};
  if (is_search) {
    const auto criteria = SearchCriteria::parse(call.argument("SearchCriteria"));
    if (!criteria) {
      co_return soap_fault(UpnpError::invalid_search, criteria.error().detail);
    }
    job.criteria = criteria.value();
  }
  const auto began = http::EventLoop::now();
  auto work = run(job, target);
  if (job.id.home.is_zero()) {
    // The wait for the list of homes and that for the home's first answer share one deadline.
    work = std::move(work).checked_after(library_.loop(), media::interactive_deadline, [&] {
      return library_.cache().has_answered(job.id.home, began) ? Result<void>()
                                                               : media::silent_home_error();
    });
  }
  auto response = co_await std::move(work).result();
  co_return response ? std::move(response.value()) : job.fault_of(response.error());
}

Task<http::Response> ContentDirectory::run(Job& job, const std::string& target) {
  const auto homes = co_await library_.homes().get();
  job.id = co_await ObjectId::parse(target, homes);
  if (!job.criteria) {
    co_return co_await browse(job, homes);
  }
  TreeQuery query{{job.id}, *job.criteria, job.sort, job.span};
  if (job.id.home.is_zero()) {
    query.containers = searchable_homes(homes);
  }
  narrow_to_ids(query, job.id, homes);
  co_return answer(job, co_await search_tree(library_, std::move(query)));
}

Task<http::Response> ContentDirectory::browse(Job& job, const Homes& homes) {
  if (job.wants_metadata && job.id.path.empty()) {
    job.span = {0, 1};
    co_return co_await describe_sections(job, std::vector(1, job.id), homes);
  }
  if (job.wants_metadata) {
    const auto item = co_await library_.show(job.id.home, job.id.item());
    co_return answer(job, {job.writer.object(job.id, item)}, 1);
  }
  auto text = job.id.text();
  std::erase(browsed_, text);
  browsed_.push_back(std::move(text));
  if (browsed_.size() > browsed_containers_max) {
    browsed_.pop_front();
  }
  if (job.id.is_menu()) {
    co_return co_await describe_sections(job, job.id.menu_entries(homes, shows_personal_), homes);
  }
  co_return answer(job, co_await browse_list(job));
}

Task<Listing> ContentDirectory::browse_list(Job& job) {
  if (job.id.section_name == "videos" && job.id.path.empty()) {
    TreeQuery query{{job.id}, SearchCriteria::parse("").value(), job.sort, job.span};
    co_return co_await search_tree(library_, std::move(query));
  }
  if (job.id.section_name == "series" && !job.id.path.empty()) {
    job.sort.clear();  // A TV asks for titles in the order of the alphabet.
  }
  if (job.id.may_be_playlist()) {  // It is read from its start, to number the repeats.
    TreeQuery query{.criteria = SearchCriteria::parse("").value(),
                    .sort = job.sort,
                    .span = job.span,
                    .parents = {job.id},
                    .is_browse = true};
    co_return co_await search_tree(library_, std::move(query));
  }
  ListQuery query{job.id.home, job.id.item(), job.sort};
  const auto window = co_await library_.cache().read(std::move(query), job.span);
  Listing listing{{}, window.total};
  for (const auto& each : window.runs) {
    listing.runs.emplace_back(job.id, each);
  }
  co_return listing;
}

Task<http::Response> ContentDirectory::describe_sections(const Job& job, std::vector<ObjectId> ids,
                                                         const Homes& homes) {
  const auto count = [&](std::size_t place) { return count_children(ids[place], homes); };
  const auto counts = co_await all<std::uint32_t>(ids.size(), count);
  std::multimap<std::string, std::string> sorted;  // Equal keys keep the order of the menu.
  for (std::size_t place = 0; place < ids.size(); ++place) {
    home::Item item;
    item.title = title_of(ids[place], homes);
    item.context.child_count = counts[place];
    sorted.emplace(sort_text(item, job.sort), job.writer.object(ids[place], item));
  }
  std::vector<std::string_view> fragments;
  auto entry =
      std::next(sorted.begin(), std::min(job.span.start, static_cast<std::uint32_t>(ids.size())));
  for (; entry != sorted.end() && fragments.size() < job.span.count; ++entry) {
    fragments.emplace_back(entry->second);
  }
  co_return answer(job, std::move(fragments), ids.size());
}

Task<std::uint32_t> ContentDirectory::count_children(const ObjectId& id, const Homes& homes) {
  if (id.is_menu()) {
    co_return static_cast<std::uint32_t>(id.menu_entries(homes, shows_personal_).size());
  }
  ListQuery query{id.home, id.item()};
  const auto children = co_await library_.cache().read(std::move(query), {});
  co_return children.total;
}

std::string ContentDirectory::title_of(const ObjectId& id, const Homes& homes) const {
  if (!id.section().title.empty()) {
    return std::string(id.section().title);
  }
  for (const auto& each : homes) {
    if (each.home == id.home && !id.is_only_home) {
      const auto name = each.name.empty() ? home_tag(each.home) : each.name;
      return each.owner_name.empty() ? name : fmt::format("{} ({})", name, each.owner_name);
    }
  }
  return name_;
}

http::Response ContentDirectory::answer(const Job& job, const Listing& listing) {
  std::vector<std::string_view> fragments;
  std::size_t bytes = 0;
  for (const auto& [container, run] : listing.runs) {
    bytes += bytes < answer_bytes_max ? add_fragments(job.writer, container, run, fragments) : 0;
  }
  auto response = answer(job, std::move(fragments), listing.total);
  for (const auto& [container, run] : listing.runs) {
    if (run.page->fragments.size() > page_styles_max) {
      run.page->fragments.clear();
      run.page->fragment_bytes = 0;
    }
  }
  library_.cache().trim();
  return response;
}

http::Response ContentDirectory::answer(const Job& job, std::vector<std::string_view> fragments,
                                        std::size_t total) const {
  const auto start = fmt::format("<Result>{}", markup_escaped(didl_start));
  const auto end = fmt::format(
      "{}</Result><NumberReturned>{}</NumberReturned><TotalMatches>{}</TotalMatches>"
      "<UpdateID>{}</UpdateID>",
      markup_escaped(didl_end), fragments.size(), total, library_.update_id());
  fragments.emplace(fragments.begin(), start);
  fragments.emplace_back(end);
  return soap_response(directory_service.type, job.criteria ? "Search" : "Browse", fragments);
}

Task<http::Response> ContentDirectory::set_bookmark(const DeviceRequest& request,
                                                    const SoapCall& call) {
  const auto position = parse_number(call.argument("PosSecond"));
  if (!position || *position > UINT32_MAX) {
    co_return soap_fault(UpnpError::invalid_arguments, "PosSecond must be a number.");
  }
  // Newer TVs count milliseconds, and one that its owner has renamed matches no such profile.
  constexpr std::uint64_t film_seconds_max = std::uint64_t{6} * 3600;
  const bool is_in_ms = request.profile.bookmarks_in_ms || *position > film_seconds_max;
  home::PersonalChange change{home::SetPosition{.position_ms = *position * (is_in_ms ? 1 : 1000)}};
  co_return co_await record(call, std::move(change));
}

Task<http::Response> ContentDirectory::update_object(const SoapCall& call) {
  const auto change = change_of_tags(call.argument("NewTagValue"));
  if (!change) {
    co_return soap_fault(UpnpError::read_only_tag,
                         "Only a playback position and a play count can be changed.");
  }
  co_return co_await record(call, *change);
}

Task<http::Response> ContentDirectory::record(const SoapCall& call, home::PersonalChange change) {
  const auto homes = co_await library_.homes().get();
  // Kodi ends the id with a slash.
  const auto target = call.argument("ObjectID");
  const auto id = co_await ObjectId::parse(split(target, '/').front(), homes);
  change.set_target(id.path.empty() ? ItemId{} : id.item());
  auto saving = library_.of(id.home).record(std::move(change));
  const auto saved = co_await media::with_deadline(library_.loop(), std::move(saving)).result();
  library_.cache().clear();
  co_await saved;
  co_return soap_response(directory_service.type, call.action, {});
}

std::string ContentDirectory::container_updates() const {
  auto list = fmt::format("0,{}", library_.update_id());
  for (const auto& id : browsed_) {
    list += id == "0" ? "" : fmt::format(",{},{}", id, library_.update_id());
  }
  return list;
}

}  // namespace hearth::dlna
