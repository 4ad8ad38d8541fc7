#include "nodes/home/api/page/manual.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/companion_program.hpp"

#include <filesystem>
#include <map>
#include <string>

namespace hearth::page {
namespace {

constexpr std::string_view manual_root = "/manual/";
constexpr std::size_t manual_file_bytes_max = 8U << 20U;

/// Beside an installed program, or where `./dev docs` builds it.
std::filesystem::path manual_folder() {
  static const auto prefix =
      std::filesystem::path(companion_program("hearth")).parent_path().parent_path();
  const auto installed = prefix / "share/doc/hearth/html";
  return is_there(installed) ? installed : prefix / "manual";
}

/// The path is not percent-decoded, so no spelling of it leads out of the folder.
http::Response manual_file(const std::string& path) {
  static const std::map<std::string, std::string> types{{".html", "text/html; charset=utf-8"},
                                                        {".css", "text/css"},
                                                        {".js", "text/javascript; charset=utf-8"},
                                                        {".json", "application/json"},
                                                        {".png", "image/png"},
                                                        {".svg", "image/svg+xml"},
                                                        {".txt", "text/plain; charset=utf-8"}};
  const auto type = types.find(std::filesystem::path(path).extension());
  const bool is_inside = !path.starts_with('/') && path.find("..") == std::string::npos;
  const auto bytes = is_inside && type != types.end()
                         ? read_file(manual_folder() / path, manual_file_bytes_max)
                         : Error{ErrorCode::not_found, path};
  if (!bytes) {
    return http::problem(404, "not_found",
                         "The manual has no such page, or is not installed. In a checkout, "
                         "`./dev docs` builds it.");
  }
  http::Response response{200, {}, {bytes.value().begin(), bytes.value().end()}};
  response.fields.set("content-type", type->second);
  response.fields.set("content-security-policy", "default-src 'self'; frame-ancestors 'none'");
  return response;
}

}  // namespace

bool serve_manual(const http::ExchangePtr& exchange) {
  const auto& request = exchange->request();
  if (!request.path.starts_with(manual_root) ||
      (request.method != "GET" && request.method != "HEAD")) {
    return false;
  }
  const auto path = request.path.substr(manual_root.size());
  exchange->respond(manual_file(path.empty() ? "index.html" : path));
  return true;
}

}  // namespace hearth::page
