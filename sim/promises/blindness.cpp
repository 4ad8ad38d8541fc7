// P4: the service sees neither titles nor media bytes, on its wires and on its disks.

#include "sim/promises/checkers.hpp"

#include <array>
#include <set>
#include <string_view>

namespace hearth::sim {

namespace {

constexpr std::size_t pair_stride = plaintext_marker.size() - 1;

std::size_t pair_at(const std::uint8_t* bytes) {
  return bytes[0] | (std::size_t{bytes[1]} << 8U);
}

/// Every byte of every stream comes by here twice. Wherever the marker lies, it covers one of the
/// pairs of bytes at `pair_stride`, so only the surroundings of a pair that it has are searched.
bool is_clear(BytesView bytes) {
  static const auto is_of_marker = [] {
    std::array<bool, 1U << 16U> pairs{};
    for (std::size_t at = 0; at < pair_stride; ++at) {
      pairs.at(pair_at(reinterpret_cast<const std::uint8_t*>(&plaintext_marker[at]))) = true;
    }
    return pairs;
  }();
  const std::string_view text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  for (auto at = pair_stride - 1; at + 1 < bytes.size(); at += pair_stride) {
    if (is_of_marker[pair_at(&bytes[at])] &&
        text.substr(at + 1 - pair_stride, 2 * pair_stride).find(plaintext_marker) !=
            std::string_view::npos) {
      return true;
    }
  }
  return false;
}

class Blindness final : public Checker {
 public:
  explicit Blindness(Scene& scene) : Checker(scene) {
    for (const auto& node : scene.world().nodes()) {
      const auto role = node->spec().role;
      if (role == drill::Role::directory || role == drill::Role::super_peer) {
        blind_.push_back(node.get());
        hosts_.insert(node->host());
      }
    }
  }
  [[nodiscard]] std::string_view promise() const override { return "P4"; }

  void crossed(HostId from, HostId to, BytesView bytes) override {
    if ((hosts_.count(from) != 0 || hosts_.count(to) != 0) && is_clear(bytes)) {
      violate("service", "saw a title or media bytes in the clear");
    }
  }

  void finished() override {
    for (auto* node : blind_) {
      if (const auto* log = node->log()) {
        search(*node, *log);
      }
    }
  }

 private:
  void search(const SimNode& node, const storage::EventLog& log) {
    const auto look = [&](BytesView bytes) -> Result<void> {
      if (is_clear(bytes)) {
        violate(node.name(), "has a title or media bytes in the clear on its disk");
      }
      return {};
    };
    static_cast<void>(log.streams([&](storage::StreamId stream) {
      const auto snapshot = log.snapshot(stream);
      if (snapshot && snapshot.value()) {
        static_cast<void>(look(snapshot.value()->state));
      }
      static_cast<void>(
          log.rows(stream, "", [&](std::string_view, BytesView value) { return look(value); }));
    }));
  }

  std::vector<SimNode*> blind_;
  std::set<HostId> hosts_;
};

}  // namespace

std::unique_ptr<Checker> blindness_checker(Scene& scene) {
  return std::make_unique<Blindness>(scene);
}

}  // namespace hearth::sim
