#pragma once
// The files of the web app, as HTTP responses. They hold nothing of any library.

#include "nodes/common/http/message.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::page {

/// The paths that browsers may ask for. "/" is the app; no other HTML file is among them.
[[nodiscard]] const std::vector<std::string>& paths();

/// The file at one of `paths()`: compressed if the client accepts that, or 304 if it has the file.
[[nodiscard]] http::Response file_response(const http::Request& request, std::string_view path);

/// The text of an HTML file, such as "/index.html". Precondition: the build has it.
[[nodiscard]] std::string_view html(std::string_view path);

/// An HTML page with the app's security policy, which no cache may keep.
[[nodiscard]] http::Response html_response(unsigned status, std::string body);

}  // namespace hearth::page
