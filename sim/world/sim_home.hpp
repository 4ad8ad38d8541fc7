#pragma once
// The simulated side of a home: scans the generated library and sends its bytes, driven by the
// same home machine and stream sender as a real one.

#include "actors/home/home_ports.hpp"
#include "actors/home/stream_places.hpp"
#include "sim/world/media.hpp"
#include "sim/world/network.hpp"
#include "sim/world/post.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace hearth::sim {

class ServedStream;
class SimDoor;
class SimPool;

/// One life of the process. Its end ends all that it does, at once.
class SimHome final {
 public:
  /// `media`, the `record` of revocations and the others outlive it.
  SimHome(Network& network, Timers& timers, HostId host, const Media& media,
          home::Revocations& record);
  ~SimHome();

  /// Of the machine.
  void order(home::HomeCommand command);
  Post<home::HomeExternal> machine;

  [[nodiscard]] std::size_t streams() const { return streams_.size(); }
  [[nodiscard]] SimPool& pool() { return *pool_; }
  /// Null unless the home is on a LAN.
  [[nodiscard]] const SimDoor* door() const { return door_.get(); }

  /// A stream that the machine has granted, and that has not ended.
  struct OpenStream {
    std::uint64_t number = 0;  ///< Grows within one life.
    NodeId client;
    ItemId item;
    std::string super_peer;  ///< Its host name. Empty for a direct stream.
  };
  [[nodiscard]] std::vector<OpenStream> open_streams() const;

  /// These ask as the home's HTTPS server does for the holder of `grant`, or for the owner if that
  /// is zero. No answer comes if the process dies.
  void ask(home::LibraryQuestion question, const home::GrantId& grant,
           std::function<void(const Result<home::LibraryAnswer>&)> answered);
  void locate(home::StreamRequest request, const home::GrantId& grant,
              std::function<void(const home::StreamLocated&)> located);

 private:
  struct Scan;
  void on(home::StartScan order);
  void on(const home::LocalAnswer& answer);
  void on(const home::StreamLocated& answer);
  static void on(const home::ReadObject& /*order*/) {}  ///< Simulated players ask for none.
  static void on(const home::ForgetFolder& /*order*/) {}
  static void on(const home::LibraryNotice& /*notice*/) {}
  static void on(const home::PersonalNotice& /*notice*/) {}
  void on(const home::ContinueScan& order);
  void on(home::ServeStream order);
  void on(const home::EndStreams& order);
  void on(link::ParkingWish wish);
  void on(home::SetDoor order);
  void on(const home::RefuseDirect& order);
  void on(home::RecordRevocations order);
  void on(const home::RaiseAlarm& /*order*/) {}
  void next_batch(Scan& scan);

  Timers& timers_;
  const Media& media_;
  home::Revocations& record_;
  std::unique_ptr<SimPool> pool_;
  std::unique_ptr<SimDoor> door_;
  std::map<std::string, std::unique_ptr<Scan>> scans_;  ///< By media folder.
  std::map<std::uint64_t, std::function<void(const home::HomeCommand&)>> asked_;
  std::uint64_t question_last_ = 0;
  home::StreamPlaces places_;
  std::map<std::uint64_t, std::unique_ptr<ServedStream>> streams_;
  std::uint64_t stream_last_ = 0;
  std::shared_ptr<int> alive_ = std::make_shared<int>();
};

}  // namespace hearth::sim
