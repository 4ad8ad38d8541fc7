#include "messages/base/result.hpp"
#include "nodes/common/store/backend.hpp"

#include <algorithm>
#include <atomic>
#include <fmt/format.h>
#include <utility>

namespace hearth::store {
namespace {

class VerifiedStore final : public ObjectStore {
 public:
  VerifiedStore(std::unique_ptr<Backend> backend, bool accepts_unhashed)
      : backend_(std::move(backend)), accepts_unhashed_(accepts_unhashed) {}

  Result<void> put(const std::string& key, BytesView bytes, const Call& call) override {
    return write(key, Source(bytes), call);
  }

  Result<void> put_file(const std::string& key, const std::filesystem::path& file,
                        const Call& call) override {
    HEARTH_TRY_VALUE(source, Source::open(file));
    return write(key, source, call);
  }

  Result<Bytes> get(const std::string& key, std::size_t bytes_max, const Call& call) override {
    Sink sink(bytes_max);
    HEARTH_TRY(counted(read(key, sink, call)));
    return sink.take();
  }

  Result<void> get_file(const std::string& key, const std::filesystem::path& file,
                        const Call& call) override {
    auto sink = Sink::create(file.parent_path() / ("." + unique_name()));
    if (!sink) {  // A missing folder must not look like a missing object.
      const auto& [code, detail] = sink.error();
      return Error{code == ErrorCode::not_found ? ErrorCode::not_readable : code, detail};
    }
    HEARTH_TRY(counted(read(key, sink.value(), call)));
    HEARTH_TRY(sink.value().sync());
    return sink.value().move_to(file);
  }

  Result<Bytes> peek(const std::string& key, std::size_t bytes, const Call& call) override {
    Sink sink(bytes);
    auto done = check_key(key);
    if (done && bytes > 0) {
      done = counted(backend_->read_start(key, bytes, sink, Deadline(call)));
    }
    return done ? Result<Bytes>(sink.take()) : done.error();
  }

  Result<ObjectPage> list(const ListQuery& query, const Call& call) override {
    if (!check_key(query.prefix) && !check_key(query.prefix + "x")) {
      return check_key(query.prefix).error();
    }
    const auto limit = std::clamp<std::size_t>(query.limit, 1, page_objects_max);
    auto page = backend_->list({query.prefix, query.cursor, limit}, Deadline(call));
    ++(page || page.error().code == ErrorCode::stopping ? ok_ : failed_);
    return page;
  }

  Result<void> remove(const std::string& key, const Call& call) override {
    const auto valid = check_key(key);
    return valid ? counted(backend_->remove(key, Deadline(call))) : valid;
  }

  [[nodiscard]] std::string location() const override { return backend_->location(); }
  [[nodiscard]] CallCounts counts() const override { return {ok_, failed_, damaged_}; }

 private:
  Result<void> write(const std::string& key, const Source& source, const Call& call) {
    const auto valid = check_key(key);
    return valid ? counted(backend_->write(key, source, Deadline(call))) : valid;
  }

  Result<void> read(const std::string& key, Sink& sink, const Call& call) {
    HEARTH_TRY(check_key(key));
    HEARTH_TRY_VALUE(hashes, backend_->read(key, sink, Deadline(call)));
    if (std::find(hashes.begin(), hashes.end(), sink.hash()) != hashes.end() ||
        (hashes.empty() && accepts_unhashed_)) {
      return {};
    }
    return Error{ErrorCode::object_damaged,
                 fmt::format("{}/{} {}: restore it from a backup, or remove it", location(), key,
                             hashes.empty() ? "has no SHA-256, so it cannot be verified"
                                            : "does not match its SHA-256")};
  }

  Result<void> counted(Result<void> outcome) {
    switch (outcome ? ErrorCode::none : outcome.error().code) {
      case ErrorCode::none:
      case ErrorCode::not_found:
      case ErrorCode::value_invalid:
      case ErrorCode::stopping: ++ok_; break;
      case ErrorCode::object_damaged: ++damaged_; break;
      default: ++failed_; break;
    }
    return outcome;
  }

  std::unique_ptr<Backend> backend_;
  bool accepts_unhashed_;
  std::atomic<std::uint64_t> ok_ = 0;
  std::atomic<std::uint64_t> failed_ = 0;
  std::atomic<std::uint64_t> damaged_ = 0;
};

}  // namespace

std::shared_ptr<ObjectStore> verified_store(std::unique_ptr<Backend> backend,
                                            bool accepts_unhashed) {
  return std::make_shared<VerifiedStore>(std::move(backend), accepts_unhashed);
}

}  // namespace hearth::store
