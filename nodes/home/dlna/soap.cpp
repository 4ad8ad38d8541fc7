#include "nodes/home/dlna/soap.hpp"

#include "messages/base/text.hpp"
#include "nodes/home/dlna/services.hpp"
#include "nodes/home/dlna/wire_text.hpp"
#include "storage/input/nesting.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <libxml/parser.h>
#include <libxml/tree.h>
#include <memory>
#include <utility>

namespace hearth::dlna {

namespace {

constexpr std::string_view envelope_start =
    R"(<?xml version="1.0" encoding="utf-8"?>)"
    R"(<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/")"
    R"( s:encodingStyle="http://schemas.xmlsoap.org/soap/encoding/"><s:Body>)";
constexpr std::string_view envelope_end = "</s:Body></s:Envelope>";

std::string_view local_name(const xmlNode* node) {
  const std::string_view name = reinterpret_cast<const char*>(node->name);
  return name.substr(name.find(':') + 1);  // A prefix that was not declared is part of the name.
}

xmlNode* first_child_of(std::string_view name, xmlNode* siblings) {
  while (siblings != nullptr && local_name(siblings) != name) {
    siblings = xmlNextElementSibling(siblings);
  }
  return xmlFirstElementChild(siblings);
}

std::string_view without_padding(std::string_view text) {
  return trim(text, {" \t\r\n\0", 5});
}

std::unique_ptr<xmlDoc, void (*)(xmlDoc*)> read_xml(std::string_view text) {
  xmlInitParser();
  auto* parser = xmlNewParserCtxt();
  xmlDoc* document = nullptr;
  if (parser != nullptr) {
    parser->sax->serror = [](void*, auto*) {};  // The default prints to stderr.
    document = xmlCtxtReadMemory(
        parser, text.data(), static_cast<int>(text.size()), nullptr, nullptr,
        XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_IGNORE_ENC);
    xmlFreeParserCtxt(parser);
  }
  return {document, xmlFreeDoc};
}

}  // namespace

std::string SoapCall::argument(std::string_view name) const {
  const auto found = arguments.find(name);
  return found == arguments.end() ? std::string() : found->second;
}

Error soap_too_large() {
  return {ErrorCode::message_malformed,
          fmt::format("The request is larger than {} bytes.", soap_bytes_max)};
}

Result<SoapCall> parse_soap(std::string_view body) {
  if (body.size() > soap_bytes_max) {
    return soap_too_large();
  }
  body = without_padding(body);
  if (!is_utf8(body) || !input::is_plain_xml(body)) {
    return Error{ErrorCode::message_malformed,
                 "The request must be UTF-8 without a DOCTYPE, and have at most 1024 attributes."};
  }
  const auto document = read_xml(body);
  auto* action =
      first_child_of("Body", first_child_of("Envelope", xmlDocGetRootElement(document.get())));
  if (action == nullptr) {
    return Error{ErrorCode::message_malformed, "The request is not a well-formed SOAP call."};
  }
  SoapCall call{std::string(local_name(action))};
  for (auto* node = xmlFirstElementChild(action); node != nullptr;
       node = xmlNextElementSibling(node)) {
    const std::unique_ptr<xmlChar, xmlFreeFunc> value(xmlNodeGetContent(node), xmlFree);
    if (!value || xmlFirstElementChild(node) != nullptr) {
      return Error{ErrorCode::message_malformed, "An argument may hold only text."};
    }
    call.arguments.emplace(local_name(node),
                           without_padding(reinterpret_cast<const char*>(value.get())));
  }
  return call;
}

http::Response xml_response(std::string body) {
  http::Response response;
  response.fields.add("Content-Type", R"(text/xml; charset="utf-8")");
  response.fields.add("Server", server_product);
  response.fields.add("EXT", "");
  response.body = std::move(body);
  return response;
}

http::Response soap_response(std::string_view service_type, std::string_view action,
                             const std::vector<std::string_view>& pieces) {
  auto body = fmt::format(R"({}<u:{}Response xmlns:u="{}">)", envelope_start, action, service_type);
  const auto end = fmt::format("</u:{}Response>{}", action, envelope_end);
  auto size = body.size() + end.size();
  for (const auto piece : pieces) {
    size += piece.size();
  }
  body.reserve(size);
  for (const auto piece : pieces) {
    body += piece;
  }
  body += end;
  return xml_response(std::move(body));
}

http::Response soap_fault(UpnpError error, std::string_view description) {
  auto response = xml_response(fmt::format(
      "{}<s:Fault><faultcode>s:Client</faultcode><faultstring>UPnPError</faultstring><detail>"
      R"(<UPnPError xmlns="urn:schemas-upnp-org:control-1-0"><errorCode>{}</errorCode>)"
      "<errorDescription>{}</errorDescription></UPnPError></detail></s:Fault>{}",
      envelope_start, static_cast<unsigned>(error), xml_text(description), envelope_end));
  response.status = 500;
  return response;
}

http::Response soap_fault(const Error& error, UpnpError unknown) {
  if (error.code == ErrorCode::item_unknown || error.code == ErrorCode::item_gone ||
      error.code == ErrorCode::home_unknown) {
    return soap_fault(unknown, "No such object");
  }
  return soap_fault(
      error.code == ErrorCode::limit_reached ? UpnpError::cannot_process : UpnpError::action_failed,
      error.detail.empty() ? explanation_of(error.code) : error.detail);
}

}  // namespace hearth::dlna
