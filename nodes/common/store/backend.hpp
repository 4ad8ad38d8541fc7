#pragma once

#include "nodes/common/store/transfer.hpp"

#include <memory>
#include <string>
#include <vector>

namespace hearth::store {

/// Backend moves bytes and their hashes. `verified_store` checks keys and hashes once for all
/// backends, so keys and queries are valid here. Any thread.
class Backend {
 public:
  Backend() = default;
  Backend(const Backend&) = delete;
  Backend(Backend&&) = delete;
  Backend& operator=(const Backend&) = delete;
  Backend& operator=(Backend&&) = delete;
  virtual ~Backend() = default;

  [[nodiscard]] virtual Result<void> write(const std::string& key, const Source& source,
                                           const Deadline& deadline) = 0;
  /// Returns the hashes that the object may have, or none if none was stored.
  [[nodiscard]] virtual Result<std::vector<std::string>> read(const std::string& key, Sink& sink,
                                                              const Deadline& deadline) = 0;
  [[nodiscard]] virtual Result<void> read_start(const std::string& key, std::size_t bytes,
                                                Sink& sink, const Deadline& deadline) = 0;
  [[nodiscard]] virtual Result<ObjectPage> list(const ListQuery& query,
                                                const Deadline& deadline) = 0;
  [[nodiscard]] virtual Result<void> remove(const std::string& key, const Deadline& deadline) = 0;
  [[nodiscard]] virtual std::string location() const = 0;
};

[[nodiscard]] std::shared_ptr<ObjectStore> verified_store(std::unique_ptr<Backend> backend,
                                                          bool accepts_unhashed);

/// `root` is absolute.
[[nodiscard]] std::unique_ptr<Backend> folder_backend(std::filesystem::path root,
                                                      bool keeps_hashes);

}  // namespace hearth::store
