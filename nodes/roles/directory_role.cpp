#include "actors/replication/replicas.hpp"
#include "actors/roles/roles.hpp"
#include "nodes/process/log_copy.hpp"
#include "nodes/process/node_process.hpp"
#include "nodes/process/operator_socket.hpp"
#include "nodes/process/password_workers.hpp"
#include "nodes/process/runtime_door.hpp"
#include "nodes/roles/roles.hpp"
#include "nodes/support/files.hpp"

#include <utility>

namespace hearth::cli {

namespace {

/// What is wrong with the log of a directory, and how it comes back: never under the same id.
Error with_way_back(const Error& error, const DirectoryOptions& options) {
  const auto& data = options.node.data;
  // A folder is made with its log first, and then the keys.
  const bool is_gone = error.code == ErrorCode::not_found && is_there(data / "identity") &&
                       !is_there(data / "log" / "acked");
  if (!is_gone && error.code != ErrorCode::log_lost && error.code != ErrorCode::log_corrupt) {
    return error;
  }
  return {is_gone ? ErrorCode::log_lost : error.code,
          data.string() +
              " has lost what this directory promised, so it must not "
              "vote under its old id (" +
              (is_gone ? "its keys are there, and its log is not" : error.detail) +
              "): make a new one with `hearth node init directory --data FOLDER`, sign it into the "
              "node list, and let it take this one's place with `hearth cluster member replace`"};
}

}  // namespace

Result<void> run_directory(const DirectoryOptions& options, StopSignals& stop) {
  auto opened = NodeProcess::open(options.node, Role::directory, "directory", options.listen, stop);
  if (!opened) {
    return with_way_back(opened.error(), options);
  }
  auto& process = *opened.value();
  LogCopy::clear_left_over(process.data());
  ActorInput<replication::OperatorInput> input;
  auto listening = OperatorSocket::serve(
      process.data(),
      {[&input](replication::OperatorRequest order) { input.post(std::move(order)); },
       [&process] { return process.copy_log(LogCopy::path_in(process.data())); }});
  if (!listening) {
    return listening.error();
  }
  auto& socket = *listening.value();
  PasswordWorkers passwords;
  auto served = process.start(directory_actors(
      process.membership(), process.clock(),
      {[&socket](const replication::OperatorReply& reply) { socket.answer(reply); },
       input.spawned(), [&process] { return process.clock_ahead(); }},
      [&passwords](directory::DerivePassword wanted, PasswordWorkers::Done done) {
        passwords.work(std::move(wanted), std::move(done));
      }));
  if (served) {
    const auto door = open_runtime_door(process, "directory");
    served = process.serve({});
  }
  passwords.stop();
  process.stop();
  return served ? served : Result<void>(with_way_back(served.error(), options));
}

}  // namespace hearth::cli
