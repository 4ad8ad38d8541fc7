#include "actors/home/id_salt.hpp"

#include "actors/home/home_machine.hpp"

namespace hearth::home {

namespace {

/// The key of the salt's row in the event log. The row is not in the catalogue's stream, whose rows
/// are ignored while the catalogue is empty.
constexpr const char* id_salt_key = "id_salt";

}  // namespace

storage::Append store_id_salt(const ItemId& salt) {
  const auto text = to_text(salt);
  return {
      HomeMachine::trust_stream, 0, {}, {{id_salt_key, Bytes(text.begin(), text.end())}}, {}, 0};
}

Result<std::string> read_id_salt(const storage::LogReader& log) {
  HEARTH_TRY_VALUE(row, log.row(HomeMachine::trust_stream, id_salt_key));
  const auto bytes = row.value_or(Bytes());
  return std::string(bytes.begin(), bytes.end());
}

}  // namespace hearth::home
