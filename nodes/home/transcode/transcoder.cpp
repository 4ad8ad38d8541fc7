#include "nodes/home/transcode/transcoder.hpp"

#include "nodes/home/transcode/job_table.hpp"

#include <utility>

namespace hearth::transcode {

Output::Output(std::weak_ptr<JobTable> table, std::uint64_t id)
    : table_(std::move(table)), id_(id) {}

Output::~Output() {
  if (const auto table = table_.lock()) {
    table->close(id_, keeps_);
  }
}

void Output::read(std::size_t bytes_max, OnRead done) {
  if (const auto table = table_.lock()) {
    table->read(id_, bytes_max, std::move(done));
  }
}

Transcoder::Transcoder(Options options) : table_(std::make_shared<JobTable>(std::move(options))) {}

Transcoder::~Transcoder() {
  table_->stop();
}

std::unique_ptr<Output> Transcoder::open(Request request) {
  return std::make_unique<Output>(table_, table_->open(std::move(request)));
}

}  // namespace hearth::transcode
