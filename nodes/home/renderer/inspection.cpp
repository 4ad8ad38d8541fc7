#include "nodes/home/renderer/inspection.hpp"

#include "nodes/home/renderer/player_errors.hpp"

#include <utility>

namespace hearth::renderer {

void Inspection::run() {
  constexpr std::size_t questions_max = 32;
  for (; done && open_ < questions_max && !unasked.empty(); ++open_) {
    const auto id = unasked.extract(unasked.begin()).value();
    source->show(home, id,
                 [self = shared_from_this(), id](const auto& item) { self->take(id, item); });
  }
  if (done && open_ == 0) {
    std::exchange(done, nullptr)(*this, {});
  }
}

void Inspection::take(const ItemId& id, const Result<home::Item>& item) {
  --open_;
  if (is_outage(item) && done) {
    std::exchange(done, nullptr)(*this, item.error());
  } else if (!item || item.value().kind == home::ItemKind::container) {
    hidden.insert(id);
  } else if (to_describe.contains(id)) {
    described.emplace(id, item.value());
  }
  run();
}

}  // namespace hearth::renderer
