#include "nodes/home/dlna/content_directory.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/dlna/didl_writer.hpp"
#include "nodes/home/dlna/services.hpp"
#include "nodes/home/dlna/sort_criteria.hpp"
#include "nodes/home/dlna/tag_update.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "nodes/home/media/reply_deadline.hpp"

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
  http::ExchangePtr exchange;  ///< Null once it is answered.
  DidlWriter writer;
  Span span;
  std::vector<home::SortKey> sort;
  bool wants_metadata = false;
  std::optional<SearchCriteria> criteria = {};  ///< Only a Search has them.
  ObjectId id = {};

  void respond(http::Response response) {
    if (exchange) {
      std::exchange(exchange, nullptr)->respond(std::move(response));
    }
  }

  /// Answers with the fault of `result`, if it has one.
  template <class Value>
  bool survives(const Result<Value>& result) {
    if (result) {
      return true;
    }
    const auto unknown = criteria ? UpnpError::no_such_container : UpnpError::no_such_object;
    // A home refuses the children of a file as an invalid value.
    const bool is_file = !id.path.empty() && result.error().code == ErrorCode::value_invalid;
    respond(is_file ? soap_fault(UpnpError::no_such_container, "This object is no container.")
                    : soap_fault(result.error(), unknown));
    return false;
  }
};

void ContentDirectory::list(const DeviceRequest& request, const SoapCall& call) {
  const bool is_search = call.action == "Search";
  // An Xbox 360 browses with ContainerID.
  const auto target =
      call.argument(call.arguments.contains("ObjectID") ? "ObjectID" : "ContainerID");
  const auto flag = is_search ? "BrowseDirectChildren" : call.argument("BrowseFlag");
  const auto span = span_of(call);
  if (target.empty() || !span || (flag != "BrowseDirectChildren" && flag != "BrowseMetadata")) {
    request.exchange->respond(
        soap_fault(UpnpError::invalid_arguments,
                   "The id, BrowseFlag, StartingIndex or RequestedCount is missing or invalid."));
    return;
  }
  const auto sort = parse_sort(request.profile.ignores_sort ? "" : call.argument("SortCriteria"));
  if (!sort) {
    request.exchange->respond(
        soap_fault(UpnpError::invalid_sort, fmt::format("Sort by: {}", sort_capabilities())));
    return;
  }
  const auto job = std::make_shared<Job>(
      Job{request.exchange,
          DidlWriter(signer_, request.profile, request.base_url, call.argument("Filter")), *span,
          *sort, flag == "BrowseMetadata"});
  if (is_search) {
    const auto criteria = SearchCriteria::parse(call.argument("SearchCriteria"));
    if (!criteria) {
      job->respond(soap_fault(UpnpError::invalid_search, criteria.error().detail));
      return;
    }
    job->criteria = criteria.value();
  }
  const auto began = http::EventLoop::now();
  library_.homes().get([this, job, target](const Result<Homes>& homes) {
    if (!job->survives(homes)) {
      return;
    }
    if (const auto id = ObjectId::parse(target, homes.value()); job->survives(id)) {
      job->id = id.value();
      job->criteria ? search(job, homes.value()) : browse(job, homes.value());
    }
  });
  if (job->exchange && job->id.home.is_zero()) {
    limit_silence(job, began);
  }
}

/// The wait for the list of homes and that for the home's first answer share one deadline.
void ContentDirectory::limit_silence(const JobPtr& job, Instant began) {
  const auto expire = [this, began, weak = std::weak_ptr(job)] {
    if (const auto open = weak.lock();
        open && !library_.cache().has_answered(open->id.home, began)) {
      open->respond(soap_fault(media::silent_home_error()));
    }
  };
  library_.source().defer(expire, media::interactive_deadline);
}

void ContentDirectory::search(const JobPtr& job, const Homes& homes) {
  TreeQuery query{{job->id}, *job->criteria, job->sort, job->span};
  if (job->id.home.is_zero()) {
    query.containers = searchable_homes(homes);
  }
  narrow_to_ids(query, job->id, homes);
  run_query(job, std::move(query));
}

void ContentDirectory::run_query(const JobPtr& job, TreeQuery query) {
  search_tree(library_.source(), library_.cache(), std::move(query),
              [this, job](const Result<Listing>& listing) {
                if (job->survives(listing)) {
                  answer(*job, listing.value());
                }
              });
}

void ContentDirectory::browse(const JobPtr& job, const Homes& homes) {
  if (job->wants_metadata) {
    job->span = {0, 1};
    job->id.path.empty() ? describe_sections(job, {job->id}, homes) : describe_item(job);
    return;
  }
  auto text = job->id.text();
  std::erase(browsed_, text);
  browsed_.push_back(std::move(text));
  if (browsed_.size() > browsed_containers_max) {
    browsed_.pop_front();
  }
  job->id.is_menu() ? describe_sections(job, job->id.menu_entries(homes, shows_personal_), homes)
                    : browse_list(job);
}

void ContentDirectory::browse_list(const JobPtr& job) {
  if (job->id.section_name == "videos" && job->id.path.empty()) {
    run_query(job, {{job->id}, SearchCriteria::parse("").value(), job->sort, job->span});
    return;
  }
  if (job->id.section_name == "series" && !job->id.path.empty()) {
    job->sort.clear();  // A TV asks for titles in the order of the alphabet.
  }
  if (job->id.may_be_playlist()) {  // It is read from its start, to number the repeats.
    run_query(job, {.criteria = SearchCriteria::parse("").value(),
                    .sort = job->sort,
                    .span = job->span,
                    .parents = {job->id},
                    .is_browse = true});
    return;
  }
  library_.cache().read({job->id.home, job->id.item(), job->sort}, job->span,
                        [this, job](const Result<Window>& window) {
                          if (job->survives(window)) {
                            Listing listing{{}, window.value().total};
                            for (const auto& run : window.value().runs) {
                              listing.runs.emplace_back(job->id, run);
                            }
                            answer(*job, listing);
                          }
                        });
}

void ContentDirectory::describe_item(const JobPtr& job) {
  library_.source().show(job->id.home, job->id.item(), [this, job](const Result<home::Item>& item) {
    if (job->survives(item)) {
      answer(*job, {job->writer.object(job->id, item.value())}, 1);
    }
  });
}

void ContentDirectory::describe_sections(const JobPtr& job, const std::vector<ObjectId>& ids,
                                         const Homes& homes) {
  if (ids.empty()) {
    answer(*job, {}, 0);
  }
  // The fragments arrive in any order. Their keys are the sort text and the place in the menu.
  const auto ready = std::make_shared<std::map<std::pair<std::string, std::size_t>, std::string>>();
  for (std::size_t place = 0; place < ids.size(); ++place) {
    const auto& id = ids[place];
    const auto on_count = [this, job, ready, id, place, total = ids.size(),
                           title = title_of(id, homes)](const Result<Window>& children) {
      if (!job->survives(children)) {
        return;
      }
      home::Item item;
      item.title = title;
      item.context.child_count = children.value().total;
      (*ready)[{sort_text(item, job->sort), place}] = job->writer.object(id, item);
      if (ready->size() < total) {
        return;
      }
      std::vector<std::string_view> fragments;
      auto entry =
          std::next(ready->begin(), std::min(job->span.start, static_cast<std::uint32_t>(total)));
      for (; entry != ready->end() && fragments.size() < job->span.count; ++entry) {
        fragments.emplace_back(entry->second);
      }
      answer(*job, std::move(fragments), total);
    };
    if (id.is_menu()) {
      on_count(
          Window{{}, static_cast<std::uint32_t>(id.menu_entries(homes, shows_personal_).size())});
    } else {
      library_.cache().read({id.home, id.item()}, {}, on_count);
    }
  }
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

void ContentDirectory::answer(Job& job, const Listing& listing) {
  std::vector<std::string_view> fragments;
  std::size_t bytes = 0;
  for (const auto& [container, run] : listing.runs) {
    bytes += bytes < answer_bytes_max ? add_fragments(job.writer, container, run, fragments) : 0;
  }
  answer(job, std::move(fragments), listing.total);
  for (const auto& [container, run] : listing.runs) {
    if (run.page->fragments.size() > page_styles_max) {
      run.page->fragments.clear();
      run.page->fragment_bytes = 0;
    }
  }
  library_.cache().trim();
}

void ContentDirectory::answer(Job& job, std::vector<std::string_view> fragments,
                              std::size_t total) const {
  const auto start = fmt::format("<Result>{}", markup_escaped(didl_start));
  const auto end = fmt::format(
      "{}</Result><NumberReturned>{}</NumberReturned><TotalMatches>{}</TotalMatches>"
      "<UpdateID>{}</UpdateID>",
      markup_escaped(didl_end), fragments.size(), total, library_.update_id());
  fragments.emplace(fragments.begin(), start);
  fragments.emplace_back(end);
  job.respond(soap_response(directory_service.type, job.criteria ? "Search" : "Browse", fragments));
}

void ContentDirectory::set_bookmark(const DeviceRequest& request, const SoapCall& call) {
  const auto position = parse_number(call.argument("PosSecond"));
  if (!position || *position > UINT32_MAX) {
    request.exchange->respond(
        soap_fault(UpnpError::invalid_arguments, "PosSecond must be a number."));
    return;
  }
  // Newer TVs count milliseconds, and one that its owner has renamed matches no such profile.
  constexpr std::uint64_t film_seconds_max = std::uint64_t{6} * 3600;
  const bool is_in_ms = request.profile.bookmarks_in_ms || *position > film_seconds_max;
  record(request, call, {home::SetPosition{.position_ms = *position * (is_in_ms ? 1 : 1000)}});
}

void ContentDirectory::update_object(const DeviceRequest& request, const SoapCall& call) {
  if (const auto change = change_of_tags(call.argument("NewTagValue"))) {
    record(request, call, *change);
  } else {
    request.exchange->respond(soap_fault(
        UpnpError::read_only_tag, "Only a playback position and a play count can be changed."));
  }
}

void ContentDirectory::record(const DeviceRequest& request, const SoapCall& call,
                              const home::PersonalChange& wanted) {
  library_.homes().get(
      [this, exchange = request.exchange, call, wanted](const Result<Homes>& homes) {
        if (!homes) {
          exchange->respond(soap_fault(homes.error()));
          return;
        }
        // Kodi ends the id with a slash.
        const auto target = call.argument("ObjectID");
        const auto id = ObjectId::parse(split(target, '/').front(), homes.value());
        if (!id) {
          exchange->respond(soap_fault(id.error()));
          return;
        }
        auto change = wanted;
        change.set_target(id.value().path.empty() ? ItemId{} : id.value().item());
        library_.source().record(
            id.value().home, change, [this, exchange, action = call.action](const auto& saved) {
              library_.cache().clear();
              exchange->respond(saved ? soap_response(directory_service.type, action, {})
                                      : soap_fault(saved.error()));
            });
      });
}

std::string ContentDirectory::container_updates() const {
  auto list = fmt::format("0,{}", library_.update_id());
  for (const auto& id : browsed_) {
    list += id == "0" ? "" : fmt::format(",{},{}", id, library_.update_id());
  }
  return list;
}

}  // namespace hearth::dlna
