#include "nodes/home/renderer/control_point.hpp"

#include "messages/base/names.hpp"
#include "messages/base/outside_text.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/renderer/upnp_faults.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <libgupnp/gupnp.h>
#include <libsoup/soup.h>
#include <list>
#include <string_view>

namespace hearth::renderer {

namespace {

using dlna::GObjectPtr;

constexpr std::size_t label_bytes_max = 128;
constexpr guint socket_timeout_s = 15;
constexpr guint64 renderer_answer_bytes_max = guint64{256} << 10U;
/// In the order of `Service`. They match later versions too.
constexpr std::array service_types{"urn:schemas-upnp-org:service:AVTransport:1",
                                   "urn:schemas-upnp-org:service:RenderingControl:1",
                                   "urn:schemas-upnp-org:service:ConnectionManager:1",
                                   "urn:schemas-upnp-org:service:GroupRenderingControl:1"};
/// It stands for the download of the description of RenderingControl.
constexpr auto volume_description = "a description of its volume";

std::string take_string(char* owned) {
  std::string text = owned == nullptr ? "" : owned;
  g_free(owned);
  return text;
}

std::string label_of(std::string_view text) {
  return mask_controls(trimmed_name(text).substr(0, label_bytes_max));
}

/// Empty unless `url` is an http URL.
std::string host_of(const char* url) {
  g_autoptr(GUri) uri = url == nullptr ? nullptr : g_uri_parse(url, G_URI_FLAGS_NONE, nullptr);
  const bool is_http = uri != nullptr && g_strcmp0(g_uri_get_scheme(uri), "http") == 0;
  return is_http && g_uri_get_host(uri) != nullptr ? g_uri_get_host(uri) : "";
}

/// GUPnP reads a whole body into memory, and libsoup 3.2 neither limits nor signals its growth.
/// So this source looks at the size between two reads, and closes the socket beyond the limit.
struct AnswerWatch {
  GSource source;
  SoupMessage* message;  ///< It owns the watch.
  GSocket* socket;
};

gboolean is_answer_too_large(GSource* source, gint* /*timeout*/) {
  auto* metrics = soup_message_get_metrics(reinterpret_cast<AnswerWatch*>(source)->message);
  return static_cast<gboolean>(soup_message_metrics_get_response_body_size(metrics) >
                               renderer_answer_bytes_max);
}

gboolean cut_answer(GSource* source, GSourceFunc /*callback*/, void* /*data*/) {
  g_socket_close(reinterpret_cast<AnswerWatch*>(source)->socket, nullptr);
  return G_SOURCE_REMOVE;
}

void watch_answer(SoupMessage* message, GSocketClientEvent event, GIOStream* connection,
                  void* /*data*/) {
  if (event != G_SOCKET_CLIENT_CONNECTED) {
    return;
  }
  static GSourceFuncs functions{
      is_answer_too_large, nullptr, cut_answer, nullptr, nullptr, nullptr};
  auto* source = g_source_new(&functions, sizeof(AnswerWatch));
  auto* watch = reinterpret_cast<AnswerWatch*>(source);
  watch->message = message;
  watch->socket = g_socket_connection_get_socket(G_SOCKET_CONNECTION(connection));
  g_object_ref(watch->socket);
  g_source_set_priority(source, G_PRIORITY_HIGH);
  g_source_attach(source, g_main_context_get_thread_default());
  g_object_set_data_full(G_OBJECT(message), "hearth-answer-watch", source, [](void* owned) {
    auto* ended = static_cast<AnswerWatch*>(owned);
    g_source_destroy(&ended->source);
    g_object_unref(ended->socket);
    g_source_unref(&ended->source);
  });
}

/// Renderers drop idle connections without notice, and a redirect could lead out of the LAN.
void prepare_request(SoupSession* /*session*/, SoupMessage* message, void* /*data*/) {
  soup_message_add_flags(message, SOUP_MESSAGE_NO_REDIRECT);
  soup_message_add_flags(message, SOUP_MESSAGE_COLLECT_METRICS);
  g_signal_connect(message, "network-event", G_CALLBACK(watch_answer), nullptr);
  soup_message_headers_replace(soup_message_get_request_headers(message), "Connection", "close");
}

GObjectPtr<GUPnPContext> open_context(const dlna::LanInterface& lan) {
  const GObjectPtr<GInetAddress> address(g_inet_address_new_from_string(lan.address.c_str()));
  g_autoptr(GError) error = nullptr;
  // GUPnP picks a free UDP port and then needs the TCP port of that number, which may be in use.
  constexpr int ports_to_try = 16;
  GObjectPtr<GUPnPContext> context;
  for (int tried = 0; !context && tried < ports_to_try; ++tried) {
    g_clear_error(&error);
    context.reset(
        gupnp_context_new_full(lan.name.c_str(), address.get(), 0, GSSDP_UDA_VERSION_1_0, &error));
  }
  if (!context) {
    logs::warning("renderer.search_failed", "cannot search for renderers on an interface",
                  {{"interface", lan.name}, {"why", error == nullptr ? "" : error->message}});
    return context;
  }
  auto* session = gupnp_context_get_session(context.get());
  const GObjectPtr<GProxyResolver> direct(g_simple_proxy_resolver_new(nullptr, nullptr));
  soup_session_set_proxy_resolver(session, direct.get());
  soup_session_set_timeout(session, socket_timeout_s);
  g_signal_connect(session, "request-queued", G_CALLBACK(prepare_request), nullptr);
  return context;
}

GUPnPServiceProxyAction* new_soap_action(const Action& action) {
  auto arguments = action.arguments;
  if (action.service != Service::connections) {
    arguments.emplace(arguments.begin(), "InstanceID", "0");
  }
  std::list<GValue> storage;
  g_autoptr(GList) names = nullptr;
  g_autoptr(GList) values = nullptr;
  for (auto& [name, text] : arguments) {
    auto* value = g_value_init(&storage.emplace_back(), G_TYPE_STRING);
    g_value_set_string(value, text.c_str());
    names = g_list_append(names, name.data());
    values = g_list_append(values, value);
  }
  auto* made = gupnp_service_proxy_action_new_from_list(action.name.c_str(), names, values);
  for (auto& value : storage) {
    g_value_unset(&value);
  }
  return made;
}

struct SoapCall {
  Renderer target;
  Action action;
  media::Reply<Outputs> reply;  ///< Is called on the GLib thread.
};

Error refusal_of(const SoapCall& call, const GError& error) {
  const bool is_fault = error.domain == GUPNP_CONTROL_ERROR;
  // An HTTP error without a UPnP fault says as little as error 501.
  const FaultMeaning unknown{error.message, error.domain == GUPNP_SERVER_ERROR
                                                ? ErrorCode::outcome_unknown
                                                : ErrorCode::not_convertible};
  const auto meaning =
      is_fault ? meaning_of_fault(call.action.service, error.code).value_or(unknown) : unknown;
  const bool is_command = call.action.service == Service::transport && call.action.results.empty();
  return {
      is_command ? meaning.code : ErrorCode::not_convertible,
      fmt::format("{} refused {}: {}{}", call.target.name, call.action.name, label_of(meaning.text),
                  is_fault ? fmt::format(" (error {})", error.code) : "")};
}

std::string text_of_limit(const GValue& limit) {
  return G_IS_VALUE(&limit) ? take_string(g_strdup_value_contents(&limit)) : "";
}

void on_introspection(GObject* service, GAsyncResult* result, void* data) {
  const std::unique_ptr<SoapCall> call(static_cast<SoapCall*>(data));
  g_autoptr(GError) error = nullptr;
  const GObjectPtr<GUPnPServiceIntrospection> description(
      gupnp_service_info_introspect_finish(GUPNP_SERVICE_INFO(service), result, &error));
  const auto* volume =
      description ? gupnp_service_introspection_get_state_variable(description.get(), "Volume")
                  : nullptr;
  if (volume != nullptr) {
    call->reply(Outputs{text_of_limit(volume->minimum), text_of_limit(volume->maximum)});
  } else if (error != nullptr && error->domain == G_IO_ERROR) {
    call->reply(no_answer_from(call->target));
  } else {
    call->reply(Outputs(2));
  }
}

void on_soap_answer(GObject* proxy, GAsyncResult* result, void* data) {
  const std::unique_ptr<SoapCall> call(static_cast<SoapCall*>(data));
  g_autoptr(GError) error = nullptr;
  auto* answer = gupnp_service_proxy_call_action_finish(GUPNP_SERVICE_PROXY(proxy), result, &error);
  if (error == nullptr) {
    gupnp_service_proxy_action_get_result(answer, &error, nullptr);
  }
  Outputs outputs;
  for (const auto& name : call->action.results) {
    char* value = nullptr;
    if (error == nullptr) {
      gupnp_service_proxy_action_get_result(answer, &error, name.c_str(), G_TYPE_STRING, &value,
                                            nullptr);
    }
    outputs.push_back(trimmed_name(take_string(value)));
  }
  if (error == nullptr) {
    call->reply(outputs);
  } else if (error->domain == G_IO_ERROR) {
    call->reply(no_answer_from(call->target));
  } else {
    call->reply(refusal_of(*call, *error));
  }
}

}  // namespace

class ControlPoint::Upnp {
 public:
  explicit Upnp(std::function<void(const Renderer&)> on_found) : on_found_(std::move(on_found)) {}

  void search(const std::vector<dlna::LanInterface>& lans) {
    searches_.remove_if(
        [&lans](const auto& each) { return std::ranges::count(lans, each.lan) == 0; });
    for (const auto& lan : lans) {
      const auto known = std::ranges::find(searches_, lan, &Search::lan);
      (known == searches_.end() ? searches_.emplace_back(*this, lan) : *known).restart();
    }
  }

  void call(std::uint64_t number, const SoapCall& wanted) {
    const auto device = services_.find(wanted.target.id);
    const auto index = static_cast<std::size_t>(wanted.action.service);
    auto* service = device == services_.end() ? nullptr : device->second.at(index).get();
    const bool introspects = wanted.action.name == volume_description;
    if (service == nullptr ||
        (introspects && host_of(take_string(gupnp_service_info_get_scpd_url(service)).c_str()) !=
                            wanted.target.address)) {
      wanted.reply(
          Error{ErrorCode::not_convertible,
                fmt::format("{} does not offer {}", wanted.target.name, wanted.action.name)});
      return;
    }
    auto& cancellable = cancellables_[number];
    cancellable.reset(g_cancellable_new());
    if (introspects) {
      gupnp_service_info_introspect_async(service, cancellable.get(), on_introspection,
                                          new SoapCall(wanted));
      return;
    }
    g_autoptr(GUPnPServiceProxyAction) action = new_soap_action(wanted.action);
    gupnp_service_proxy_call_action_async(GUPNP_SERVICE_PROXY(service), action, cancellable.get(),
                                          on_soap_answer, new SoapCall(wanted));
  }

  /// Cancels the call if it is still in progress.
  void forget(std::uint64_t number) {
    if (const auto entry = cancellables_.extract(number)) {
      g_cancellable_cancel(entry.mapped().get());
    }
  }

  void close() {
    while (!cancellables_.empty()) {
      forget(cancellables_.begin()->first);
    }
    services_.clear();
    searches_.clear();
  }

 private:
  using Services = std::array<GObjectPtr<GUPnPServiceInfo>, service_types.size()>;

  /// The search in one subnet.
  struct Search {
    Search(Upnp& parent, dlna::LanInterface where) : owner(parent), lan(std::move(where)) {}
    Search(const Search&) = delete;
    Search& operator=(const Search&) = delete;
    ~Search() { stop(); }

    /// A new GUPnP control point has an empty cache, so it reports every renderer again.
    void restart() {
      stop();
      if (!context) {
        context = open_context(lan);
      }
      if (!context) {
        return;
      }
      point.reset(
          gupnp_control_point_new(context.get(), "urn:schemas-upnp-org:device:MediaRenderer:1"));
      g_signal_connect(point.get(), "resource-available", G_CALLBACK(on_announced), this);
      g_signal_connect(point.get(), "device-proxy-available", G_CALLBACK(on_described), this);
      gssdp_resource_browser_set_mx(GSSDP_RESOURCE_BROWSER(point.get()), 1);
      gssdp_resource_browser_set_active(GSSDP_RESOURCE_BROWSER(point.get()), TRUE);
    }

    /// A download of a description may keep the control point alive for longer.
    void stop() {
      if (const auto stopped = std::move(point)) {
        g_signal_handlers_disconnect_by_data(stopped.get(), this);
        gssdp_resource_browser_set_active(GSSDP_RESOURCE_BROWSER(stopped.get()), FALSE);
      }
    }

    Upnp& owner;
    dlna::LanInterface lan;
    GObjectPtr<GUPnPContext> context;
    GObjectPtr<GUPnPControlPoint> point;
  };

  /// It runs before GUPnP's own handler, which would fetch the first location wherever that is.
  static void on_announced(GObject* point, const char* /*usn*/, GList* locations, Search* search) {
    if (locations == nullptr ||
        !search->lan.contains(host_of(static_cast<const char*>(locations->data)))) {
      g_signal_stop_emission_by_name(point, "resource-available");
    }
  }

  static void on_described(GObject* /*point*/, GUPnPDeviceInfo* device, Search* search) {
    const auto udn = take_string(g_strdup(gupnp_device_info_get_udn(device)));
    Renderer found{label_of(udn.substr(udn.find(':') + 1)),
                   label_of(take_string(gupnp_device_info_get_friendly_name(device))),
                   label_of(take_string(gupnp_device_info_get_manufacturer(device)) + ' ' +
                            take_string(gupnp_device_info_get_model_name(device))),
                   host_of(gupnp_device_info_get_location(device)),
                   search->lan.address,
                   label_of(take_string(gupnp_device_info_get_model_number(device)))};
    Services services;
    for (std::size_t i = 0; i < services.size(); ++i) {
      GObjectPtr<GUPnPServiceInfo> service(
          gupnp_device_info_get_service(device, service_types.at(i)));
      const auto url =
          service ? take_string(gupnp_service_info_get_control_url(service.get())) : "";
      if (host_of(url.c_str()) == found.address) {
        services.at(i) = std::move(service);
      }
    }
    found.has_group_volume = services.back() != nullptr;
    auto& known = search->owner.services_;
    if (services.front() && (known.size() < renderers_max || known.contains(found.id))) {
      known[found.id] = std::move(services);
      search->owner.on_found_(found);
    }
  }

  std::function<void(const Renderer&)> on_found_;
  std::list<Search> searches_;
  std::map<std::string, Services> services_;
  std::map<std::uint64_t, GObjectPtr<GCancellable>> cancellables_;
};

Error no_answer_from(const Renderer& target) {
  return {ErrorCode::unreachable,
          fmt::format("{} ({}) does not answer: check that it is switched on and in this network",
                      target.name, target.address)};
}

ControlPoint::ControlPoint(http::EventLoop& loop, dlna::GlibThread& glib,
                           std::function<void(const Renderer&)> on_found)
    : loop_(loop), glib_(glib), on_found_(std::move(on_found)) {}

ControlPoint::~ControlPoint() {
  if (upnp_) {
    glib_.post([upnp = upnp_] { upnp->close(); });
  }
}

// The GLib thread may outlive this object. It therefore touches `this` only through the loop.
void ControlPoint::search(const std::vector<dlna::LanInterface>& lans) {
  if (!upnp_) {
    upnp_ = std::make_shared<Upnp>([this, &loop = loop_](const Renderer& found) {
      loop.post([this, found] { on_found_(found); });
    });
  }
  glib_.post([upnp = upnp_, lans] { upnp->search(lans); });
}

Task<Outputs> ControlPoint::call(const Renderer& target, const Action& action) {
  const auto number = ++calls_;
  const auto give_up = [this, number, target] { finish(number, no_answer_from(target)); };
  auto answer = Task<Outputs>::of_reply([&](media::Reply<Outputs> reply) {
    pending_[number] = {std::move(reply), loop_.after(action.deadline, give_up)};
  });
  const auto hand_back = [this, &loop = loop_, number](const Result<Outputs>& outcome) {
    loop.post([this, number, outcome] { finish(number, outcome); });
  };
  glib_.post([upnp = upnp_, number, wanted = SoapCall{target, action, hand_back}] {
    upnp->call(number, wanted);
  });
  return answer;
}

Task<Outputs> ControlPoint::describe_volume(const Renderer& target) {
  return call(target, {.name = volume_description, .service = Service::rendering});
}

void ControlPoint::finish(std::uint64_t number, const Result<Outputs>& outcome) {
  if (const auto entry = pending_.extract(number)) {
    glib_.post([upnp = upnp_, number] { upnp->forget(number); });
    entry.mapped().reply(outcome);
  }
}

}  // namespace hearth::renderer
