#pragma once

#include "actors/client/client_ports.hpp"
#include "messages/base/result.hpp"
#include "messages/home/home_messages.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace hearth::media {

struct Fetch {
  NodeId home;
  ItemId item;
  home::StreamPart part = home::StreamPart::media;
  ItemVersion version;  ///< Zero: whichever there is; then pinned for what follows.
  std::uint64_t offset = 0;
  std::uint64_t end = 0;  ///< First byte not wanted; 0: to the end.
  home::Rendition rendition = {};
  std::vector<ItemId> within = {};  ///< As in `home::BrowseItems`.
};

/// Called on the loop's thread, never from inside a call to the fetcher.
class StreamConsumer {
 public:
  StreamConsumer() = default;
  StreamConsumer(const StreamConsumer&) = delete;
  StreamConsumer& operator=(const StreamConsumer&) = delete;
  virtual ~StreamConsumer() = default;

  virtual void on_header(const home::StreamHeader& header) = 0;  ///< Once, first.
  virtual void on_media(Bytes bytes) = 0;                        ///< Not empty; see `taken`.
  virtual void on_end() = 0;                                     ///< Everything is there.
  virtual void on_failed(const Error& error) = 0;                ///< It will never be.
};

/// MediaStream is the consumer's handle on a `Fetch` in progress. It delivers a bounded number of
/// bytes ahead of `taken`. The consumer may cancel and drop it from inside its callbacks.
class MediaStream {
 public:
  MediaStream() = default;
  MediaStream(const MediaStream&) = delete;
  MediaStream& operator=(const MediaStream&) = delete;
  virtual ~MediaStream() = default;

  /// The consumer is done with so many more bytes.
  virtual void taken(std::uint64_t bytes) = 0;
  /// Ends everything. The consumer is not called any more.
  virtual void cancel() = 0;
};

template <class Value>
using Reply = std::function<void(const Result<Value>&)>;

/// MediaSource is the one way from a protocol to the libraries that one caller may see. A source is
/// bound to its caller when it is made, and that caller's scope is enforced below it. A protocol
/// authenticates requests and never filters items.
///
/// Call it on the thread of the event loop that it shares with the protocol. No call blocks. Each
/// `reply` is called once on that thread, never from inside the call, unless the loop stops first.
class MediaSource {
 public:
  MediaSource() = default;
  MediaSource(const MediaSource&) = delete;
  MediaSource& operator=(const MediaSource&) = delete;
  virtual ~MediaSource();

  virtual void homes(Reply<client::HomesView> reply) = 0;
  virtual void ask(const NodeId& home, const home::LibraryQuestion& question,
                   Reply<home::LibraryAnswer> reply) = 0;
  /// Starts to deliver bytes. `consumer` must live until the stream ends or is cancelled.
  [[nodiscard]] virtual std::shared_ptr<MediaStream> open(const Fetch& fetch,
                                                          StreamConsumer& consumer) = 0;

  // These call `ask`, and check the type of the answer.
  void browse(const NodeId& home, const home::BrowseItems& query, Reply<home::ItemsPage> reply);
  void search(const NodeId& home, const home::SearchItems& query, Reply<home::ItemsPage> reply);
  void show(const NodeId& home, const ItemId& item, Reply<home::Item> reply);
  void find_folder(const NodeId& home, const home::FindFolder& query,
                   Reply<home::FolderFound> reply);
  /// Replies when the scan is scheduled. `show_scan` tells when that run has finished.
  void start_scan(const NodeId& home, Reply<home::ScanShown> reply);
  void show_scan(const NodeId& home, Reply<home::ScanShown> reply);

  /// Gives the change its id, and replies when it is durable.
  void record(const NodeId& home, home::ChangePersonal change, Reply<home::ItemsPage> reply);
};

}  // namespace hearth::media
