#include "sim/world/sim_home.hpp"

#include "actors/library/entries/item_id.hpp"
#include "messages/home/library_question.hpp"
#include "sim/world/served_stream.hpp"
#include "sim/world/sim_door.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t batch_files = 50;
constexpr std::chrono::nanoseconds look_time = 20us;  ///< At a file that did not change.
constexpr std::chrono::nanoseconds probe_time = 2ms;
constexpr std::chrono::nanoseconds record_time = 20ms;  ///< Four fsyncs.

const home::KnownFile* find(const home::StartScan& order, const ItemId& id) {
  const auto at = std::lower_bound(
      order.known.begin(), order.known.end(), id,
      [](const auto& known, const ItemId& wanted) { return known.first < wanted; });
  return at != order.known.end() && at->first == id ? &at->second : nullptr;
}

bool is_same(const home::KnownFile& known, const MediaFile& file) {
  return !known.rejected && known.size == file.size && known.mtime_ns == file.mtime_ns &&
         known.inode == file.inode;
}

home::FileProbed folder_found(const std::string& root, const std::string& path) {
  home::FileProbed found;
  found.file = {root, path, true, 0, 0, 0};
  found.item.kind = home::ItemKind::container;
  found.item.title = path.empty() ? root.substr(1) : path.substr(path.rfind('/') + 1);
  return found;
}

}  // namespace

/// A run: what is there is looked at as it was when the run began.
struct SimHome::Scan {
  home::StartScan order;
  std::vector<MediaFile> files;
  std::size_t next = 0;
  std::set<std::string> folders;
  std::vector<ItemId> seen;
};

SimHome::SimHome(Network& network, Timers& timers, HostId host, const Media& media,
                 home::Revocations& record)
    : timers_(timers),
      media_(media),
      record_(record),
      pool_(std::make_unique<SimPool>(network, timers, host, Role::home)) {
  const auto& address = network.address_of(host);
  if (!address.empty()) {
    door_ = std::make_unique<SimDoor>(network, timers, host,
                                      [this](home::OpenDirect open) { machine(std::move(open)); });
    home::SetDirectAddresses listed;
    listed.shown = {{{home::PathKind::lan, {address, direct_port}}},
                    home::PathObstacle::none,
                    home::PathObstacle::not_allowed,
                    home::PathObstacle::not_allowed};
    listed.subnets = subnets_of(network, host);
    machine(std::move(listed));
  }
}

SimHome::~SimHome() {
  pool_.reset();  // Otherwise the end of each stream would make it dial.
}

void SimHome::order(home::HomeCommand command) {
  std::visit([this](auto& each) { this->on(std::move(each)); }, command);
}

// ---- scans ----

void SimHome::on(home::StartScan order) {
  auto& scan = scans_[order.scope.folder];
  scan = std::make_unique<Scan>();
  scan->files = media_.files_in(order.scope.folder);
  scan->order = std::move(order);
  next_batch(*scan);
}

void SimHome::on(const home::ContinueScan& order) {
  for (const auto& [root, scan] : scans_) {
    if (scan->order.run == order.run) {
      return next_batch(*scan);
    }
  }
}

void SimHome::next_batch(Scan& scan) {
  const auto root = scan.order.scope.folder;
  home::ScanBatch batch;
  batch.run = scan.order.run;
  std::chrono::nanoseconds takes{0};
  while (scan.next < scan.files.size() && batch.probed.size() < batch_files) {
    const auto& file = scan.files[scan.next++];
    auto above = folders_above(file.path);
    if (media_.roots().size() > 1) {
      above.insert(above.begin(), "");
    }
    std::erase_if(above, [&scan](const auto& each) { return !scan.folders.insert(each).second; });
    for (const auto& folder : above) {
      scan.seen.push_back(home::item_id_of(root, folder));
      if (find(scan.order, scan.seen.back()) == nullptr) {
        batch.probed.push_back(folder_found(root, folder));
      }
    }
    const auto id = home::item_id_of(root, file.path);
    scan.seen.push_back(id);
    const auto* known = find(scan.order, id);
    const bool same = known != nullptr && is_same(*known, file);
    takes += same ? look_time : probe_time;
    if (!same) {
      batch.probed.push_back(probed(file));
      batch.probed.back().file.folder = root;
    }
  }
  const bool over = scan.next == scan.files.size() && batch.probed.empty();
  const home::ScanProgress progress{over ? home::ScanState::idle : home::ScanState::scanning,
                                    scan.next, scan.files.size()};
  home::ScanInput found;
  if (over) {
    std::sort(scan.seen.begin(), scan.seen.end());
    found = home::ScanFinished{scan.order.run, progress, std::move(scan.seen), {}, {}, 0};
    scans_.erase(root);
  } else {
    batch.progress = progress;
    found = std::move(batch);
  }
  timers_.after(takes, [this, alive = std::weak_ptr(alive_), found = std::move(found)] {
    if (!alive.expired()) {
      machine(found);
    }
  });
}

// ---- questions from inside the process ----

void SimHome::ask(home::LibraryQuestion question, const home::GrantId& grant,
                  std::function<void(const Result<home::LibraryAnswer>&)> answered) {
  asked_[++question_last_] = [tell = std::move(answered)](const home::HomeCommand& command) {
    tell(std::get<home::LocalAnswer>(command).answer);
  };
  machine(home::LocalQuestion{question_last_, std::move(question), grant});
}

void SimHome::locate(home::StreamRequest request, const home::GrantId& grant,
                     std::function<void(const home::StreamLocated&)> located) {
  asked_[++question_last_] = [tell = std::move(located)](const home::HomeCommand& command) {
    tell(std::get<home::StreamLocated>(command));
  };
  machine(home::LocateStream{question_last_, std::move(request), grant});
}

void SimHome::on(const home::LocalAnswer& answer) {
  asked_.extract(answer.id).mapped()(answer);
}

void SimHome::on(const home::StreamLocated& answer) {
  asked_.extract(answer.id).mapped()(answer);
}

/// A process that dies meanwhile leaves the record as it was.
void SimHome::on(home::RecordRevocations order) {
  timers_.after(record_time, [this, alive = std::weak_ptr(alive_), order = std::move(order)] {
    if (!alive.expired()) {
      home::merge_revocations(record_, order.news);
      machine(home::RevocationsRecorded{order.id});
    }
  });
}

// ---- streams ----

std::vector<SimHome::OpenStream> SimHome::open_streams() const {
  std::vector<OpenStream> open;
  for (const auto& [number, stream] : streams_) {
    if (stream->is_open()) {
      open.push_back({number, stream->client(), stream->source().item.id, stream->super_peer()});
    }
  }
  return open;
}

void SimHome::on(home::ServeStream order) {
  const auto direct = order.direct != 0 ? door_->take(order.direct) : nullptr;
  if (order.direct != 0 && !direct) {
    return;
  }
  const auto place = places_.take(order);
  if (place == home::StreamPlaces::Place::none) {
    return;
  }
  const auto number = ++stream_last_;
  const auto ended = [this, number, place] {
    places_.give_back(place);
    // Not at once: a stream ends in the middle of its own work.
    timers_.after(0ns, [this, alive = std::weak_ptr(alive_), number] {
      if (!alive.expired()) {
        streams_.erase(number);
      }
    });
  };
  auto stream = std::make_unique<ServedStream>(timers_, media_, std::move(order), ended);
  direct ? stream->begin(direct) : stream->dial(*pool_);
  streams_.emplace(number, std::move(stream));
}

void SimHome::on(link::ParkingWish wish) {
  pool_->want(std::move(wish));
}

void SimHome::on(home::SetDoor order) {
  door_->set(std::move(order));
}

void SimHome::on(const home::RefuseDirect& order) {
  door_->refuse(order);
}

void SimHome::on(const home::EndStreams& order) {
  for (auto& [number, stream] : streams_) {
    if (stream->client() == order.client && order.ends(stream->source())) {
      stream->end();
    }
  }
}

}  // namespace hearth::sim
