#include "nodes/common/acme/lego_run.hpp"

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <utility>

namespace hearth::https {

namespace {

constexpr std::chrono::minutes run_time_max{5};
constexpr std::size_t output_bytes_max = 8U << 10U;
constexpr std::size_t lego_file_bytes_max = 1U << 20U;

/// Returns 0 if there is none.
std::uint16_t free_loopback_port() {
  const UniqueFd probe(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  auto* generic = reinterpret_cast<sockaddr*>(&address);
  const bool is_bound = probe && ::bind(probe.get(), generic, size) == 0 &&
                        ::getsockname(probe.get(), generic, &size) == 0;
  return is_bound ? ntohs(address.sin_port) : 0;
}

/// CAs show the key in either base64 alphabet, with or without padding. lego reads one form.
std::string unpadded_base64url(std::string key) {
  std::replace(key.begin(), key.end(), '+', '-');
  std::replace(key.begin(), key.end(), '/', '_');
  std::erase(key, '=');
  return key;
}

void remove_quietly(const std::filesystem::path& path) {
  std::error_code ignored;
  std::filesystem::remove_all(path, ignored);
}

/// lego 4.9 leaves the mode of its account key to the umask.
void make_files_private(const std::filesystem::path& folder) {
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry(folder, error), end; entry != end;
       entry.increment(error)) {
    if (entry->is_regular_file(error)) {
      ::chmod(entry->path().c_str(), 0600);
    }
  }
}

}  // namespace

LegoRun::LegoRun(AcmeOptions options, edge::Authority authority, std::filesystem::path folder,
                 std::string host)
    : options_(std::move(options)),
      authority_(std::move(authority)),
      folder_(std::move(folder)),
      host_(std::move(host)),
      started_(http::EventLoop::now()),
      port_(free_loopback_port()) {
  not_started_ = start();
}

Result<std::vector<std::string>> LegoRun::environment() {
  std::vector<std::string> variables;
  for (const char* name : {"PATH", "HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy",
                           "SSL_CERT_FILE", "SSL_CERT_DIR"}) {
    if (const char* value = std::getenv(name)) {
      variables.push_back(std::string(name) + "=" + value);
    }
  }
  if (!options_.ca_file.empty()) {
    // lego gets a copy, because it reads neither a byte order mark nor UTF-16.
    HEARTH_TRY_VALUE(roots, read_text_file(options_.ca_file, lego_file_bytes_max));
    if (roots.find("-----BEGIN CERTIFICATE-----") == std::string::npos) {
      return Error{ErrorCode::value_invalid, options_.ca_file.string() + " has no PEM certificate"};
    }
    const auto copy = folder_ / "roots.pem";
    HEARTH_TRY(write_file(copy, roots, 0600));
    variables.push_back("LEGO_CA_CERTIFICATES=" + copy.string());
  }
  if (!authority_.eab_kid.empty()) {
    HEARTH_TRY_VALUE(key, authority_.eab_key.empty()
                              ? read_trimmed_file(options_.eab_key_file, output_bytes_max)
                              : Result<std::string>(authority_.eab_key));
    authority_.eab_key = unpadded_base64url(key);
    // Other users can read a command line, but not the environment.
    variables.push_back("LEGO_EAB_KID=" + authority_.eab_kid);
    variables.push_back("LEGO_EAB_HMAC=" + authority_.eab_key);
  }
  return variables;
}

std::vector<std::string> LegoRun::command(const std::string& program) const {
  const auto address = "127.0.0.1:" + std::to_string(port_);
  std::vector<std::string> words{
      program,
      "--server=" + authority_.directory,
      "--accept-tos",
      "--email=" + (options_.email.empty() ? "hostmaster@" + host_ : options_.email),
      "--domains=" + host_,
      "--path=" + folder_.string(),
      "--tls"};
  const bool is_bound = !authority_.eab_kid.empty();
  if (is_bound) {
    words.emplace_back("--eab");
  }
  if (dialect_ == Dialect::version_5) {
    words.insert(words.begin() + 1, "run");
    words.push_back("--tls.address=" + address);
    return words;
  }
  if (is_bound) {
    words.push_back("--kid=" + authority_.eab_kid);
  }
  if (dialect_ == Dialect::key_flag) {
    words.push_back("--hmac=" + authority_.eab_key);
  }
  words.insert(words.end(),
               {"--key-type=ec256", "--http-timeout=30", "--tls.port=" + address, "run"});
  return words;
}

bool LegoRun::change_dialect() {
  const auto says = [this](const char* words) { return output_.find(words) != std::string::npos; };
  const auto wanted = says("Requires arguments --kid and --hmac") ? Dialect::key_flag
                      : says("flag provided but not defined")     ? Dialect::version_5
                                                                  : Dialect::usual;
  if (dialect_ != Dialect::usual || wanted == Dialect::usual) {
    return false;
  }
  dialect_ = wanted;
  if (dialect_ == Dialect::version_5) {
    folder_ /= "5";  // It does not read the accounts of version 4.
  }
  output_.clear();
  not_started_ = start();
  return true;
}

std::optional<Problem> LegoRun::start() {
  const auto program = sandbox::find_bundled_program(options_.lego);
  if (program.empty()) {
    return Problem{"lego is not installed; install it (Debian: apt install lego) or set home.lego"};
  }
  const auto made = make_folder(folder_);
  const auto variables = made ? environment() : made.error();
  if (!variables) {
    return Problem{
        "a file for ACME cannot be used; check home.acme_ca, home.acme_eab_key_file "
        "and the data folder",
        variables.error().detail};
  }
  remove_quietly(folder_ / "certificates");
  std::array<int, 2> ends{-1, -1};
  if (port_ == 0 || ::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return Problem{"lego cannot be started, because the home has no free port or descriptor"};
  }
  output_pipe_ = UniqueFd(ends[0]);
  const UniqueFd write_end(ends[1]);
  ::fcntl(output_pipe_.get(), F_SETFL, O_NONBLOCK);
  auto child = sandbox::ChildProcess::spawn(
      command(program), {-1, write_end.get(), write_end.get()}, variables.value());
  if (!child) {
    return Problem{"lego cannot be started; check home.lego", child.error().detail};
  }
  child_ = std::move(child.value());
  return std::nullopt;
}

std::optional<LegoRun::Outcome> LegoRun::poll() {
  if (not_started_) {
    return LegoFailure{FailureKind::local, *not_started_};
  }
  if (http::EventLoop::now() - started_ > run_time_max) {
    child_->kill();
  }
  const bool has_ended = child_->exit_status().has_value();
  read_output();
  return has_ended && !change_dialect() ? std::optional(collect()) : std::nullopt;
}

void LegoRun::read_output() {
  std::string bytes(64U << 10U, '\0');  // All that a pipe holds.
  const auto size = ::read(output_pipe_.get(), bytes.data(), bytes.size());
  output_.append(bytes, 0, static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  output_.erase(0, output_.size() - std::min(output_.size(), output_bytes_max));
}

/// The files tell the outcome, since a host program may have taken the exit status away.
LegoRun::Outcome LegoRun::collect() {
  const auto stem = (folder_ / "certificates" / host_).string();
  const auto key = read_text_file(stem + ".key", lego_file_bytes_max);
  const auto chain = read_text_file(stem + ".crt", lego_file_bytes_max);
  remove_quietly(folder_ / "certificates");
  make_files_private(folder_);
  if (key && chain) {
    return key.value() + chain.value();
  }
  auto failure = explain_lego_output(output_);
  if (failure.is_account_lost) {
    remove_quietly(folder_ / "accounts");
  }
  return failure;
}

}  // namespace hearth::https
