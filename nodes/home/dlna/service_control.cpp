#include "nodes/home/dlna/service_control.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/home/dlna/sort_criteria.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <fmt/format.h>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::dlna {

namespace {

using Variables = std::vector<std::pair<std::string_view, std::string>>;

/// A Samsung TV opens these containers. They all are the root, so that folders and playlists stay
/// within reach.
constexpr auto samsung_features =
    R"(<Features xmlns="urn:schemas-upnp-org:av:avs">)"
    R"(<Feature name="samsung.com_BASICVIEW" version="1">)"
    R"(<container id="0" type="object.item.audioItem"/>)"
    R"(<container id="0" type="object.item.videoItem"/>)"
    R"(<container id="0" type="object.item.imageItem"/></Feature></Features>)";

/// The output arguments of the actions that do not depend on the library.
const Variables* constant_outputs(const Service& service, std::string_view action) {
  static const std::map<std::pair<const Service*, std::string_view>, Variables> outputs{
      {{&directory_service, "GetSearchCapabilities"},
       {{"SearchCaps", std::string(search_capabilities)}}},
      {{&directory_service, "GetSortCapabilities"}, {{"SortCaps", sort_capabilities()}}},
      {{&directory_service, "X_GetFeatureList"}, {{"FeatureList", samsung_features}}},
      // Where bookmarks are not saved, they are still acknowledged: a fault can abort playback.
      {{&directory_service, "X_SetBookmark"}, {}},
      {{&directory_service, "UpdateObject"}, {}},
      {{&connection_service, "GetProtocolInfo"}, {{"Source", source_protocols()}, {"Sink", ""}}},
      {{&connection_service, "GetCurrentConnectionIDs"}, {{"ConnectionIDs", "0"}}},
      {{&connection_service, "GetCurrentConnectionInfo"},
       {{"RcsID", "-1"},
        {"AVTransportID", "-1"},
        {"ProtocolInfo", ""},
        {"PeerConnectionManager", ""},
        {"PeerConnectionID", "-1"},
        {"Direction", "Output"},
        {"Status", "OK"}}},
      // A device that was not admitted does not get this far.
      {{&registrar_service, "IsAuthorized"}, {{"Result", "1"}}},
      {{&registrar_service, "IsValidated"}, {{"Result", "1"}}},
      {{&registrar_service, "RegisterDevice"}, {{"RegistrationRespMsg", ""}}}};
  const auto found = outputs.find({&service, action});
  return found == outputs.end() ? nullptr : &found->second;
}

http::Response constant_answer(const Service& service, const SoapCall& call) {
  const auto* outputs = constant_outputs(service, call.action);
  if (outputs == nullptr) {
    return soap_fault(UpnpError::invalid_action, "Invalid Action");
  }
  if (call.action == "GetCurrentConnectionInfo" && call.argument("ConnectionID") != "0") {
    return soap_fault(UpnpError::no_such_connection, "The only connection is 0.");
  }
  std::string xml;
  for (const auto& [name, value] : *outputs) {
    xml += fmt::format("<{0}>{1}</{0}>", name, markup_escaped(value));
  }
  return soap_response(service.type, call.action, {xml});
}

}  // namespace

void ServiceControl::handle(const Service& service, const DeviceRequest& request) {
  auto parsed = parse_soap(request.exchange->request().body);
  if (!parsed) {
    request.exchange->respond(soap_fault(UpnpError::invalid_arguments, parsed.error().detail));
    return;
  }
  auto& call = parsed.value();
  const bool only_reads = call.action != "X_SetBookmark" && call.action != "UpdateObject";
  http::serve(request.exchange, library_.tasks().bind(respond(service, request, std::move(call))),
              only_reads);
}

Task<> ServiceControl::respond(const Service& service, DeviceRequest request, SoapCall call) {
  auto response = co_await run(service, request, call).result();
  request.exchange->respond(response ? std::move(response.value()) : soap_fault(response.error()));
  co_return {};
}

Task<http::Response> ServiceControl::run(const Service& service, const DeviceRequest& request,
                                         const SoapCall& call) {
  const bool is_directory = &service == &directory_service;
  if (is_directory && (call.action == "Browse" || call.action == "Search")) {
    co_return co_await directory_.list(request, call);
  }
  if (is_directory && call.action == "X_SetBookmark" && saves_bookmarks_) {
    co_return co_await directory_.set_bookmark(request, call);
  }
  if (is_directory && call.action == "UpdateObject" && saves_bookmarks_) {
    co_return co_await directory_.update_object(call);
  }
  if (is_directory && call.action == "GetSystemUpdateID") {
    co_await library_.catch_up();
    co_return soap_response(directory_service.type, "GetSystemUpdateID",
                            {fmt::format("<Id>{}</Id>", library_.update_id())});
  }
  co_return constant_answer(service, call);
}

std::string ServiceControl::property_set(const Service& service) const {
  Variables variables;
  if (&service == &directory_service) {
    variables = {{"SystemUpdateID", std::to_string(library_.update_id())},
                 {"ContainerUpdateIDs", directory_.container_updates()}};
  } else if (&service == &connection_service) {
    variables = {{"SourceProtocolInfo", source_protocols()},
                 {"SinkProtocolInfo", ""},
                 {"CurrentConnectionIDs", "0"}};
  } else {
    variables = {{"AuthorizationGrantedUpdateID", "0"},
                 {"AuthorizationDeniedUpdateID", "0"},
                 {"ValidationSucceededUpdateID", "0"},
                 {"ValidationRevokedUpdateID", "0"}};
  }
  std::string xml =
      R"(<?xml version="1.0"?><e:propertyset xmlns:e="urn:schemas-upnp-org:event-1-0">)";
  for (const auto& [name, value] : variables) {
    xml += fmt::format("<e:property><{0}>{1}</{0}></e:property>", name, markup_escaped(value));
  }
  return xml + "</e:propertyset>";
}

}  // namespace hearth::dlna
