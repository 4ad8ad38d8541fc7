#include "nodes/cluster/admin/key_file.hpp"

#include "messages/seal/digest.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <fmt/format.h>

namespace hearth::cli::exports {

namespace {

constexpr std::string_view form = "hearth-export-key-1";
constexpr std::size_t file_bytes_max = 256;

}  // namespace

std::string key_text(const ExchangeKey& key) {
  const auto text = fmt::format("{} {}", form, to_text(key));
  const auto digest =
      seal::digest_as<BlobId>({reinterpret_cast<const std::uint8_t*>(text.data()), text.size()});
  return fmt::format("{} {}\n", text, to_text(digest).substr(0, 8));
}

std::optional<ExchangeKey> read_key_text(std::string_view text) {
  const auto from = form.size() + 1;
  const auto key = text.size() < from
                       ? std::nullopt
                       : ExchangeKey::parse(text.substr(from, 2 * ExchangeKey::size));
  return key && key_text(*key) == text ? key : std::nullopt;
}

Result<ExchangeKey> load_public_key(const std::filesystem::path& path) {
  const auto text = read_trimmed_file(path, file_bytes_max);
  if (!text) {
    return text.error();
  }
  const auto key = read_key_text(text.value() + "\n");
  return key ? Result<ExchangeKey>(*key)
             : Error{ErrorCode::value_invalid,
                     path.string() +
                         " is no public key of exports: `hearth cluster export-key FILE` writes it "
                         "to FILE.pub"};
}

}  // namespace hearth::cli::exports
