#include "nodes/home/dlna/ssdp_announcer.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/dlna/services.hpp"

#include <fmt/format.h>
#include <libgssdp/gssdp.h>
#include <libsoup/soup.h>
#include <utility>

namespace hearth::dlna {

/// Only the GLib thread calls its methods.
class SsdpAnnouncer::State {
 public:
  State(LanInterface interface, std::string uuid, std::string location)
      : interface_(std::move(interface)), uuid_(std::move(uuid)), location_(std::move(location)) {}

  void tick() {
    searches_ = 0;
    if (!client_ && open()) {
      announce();
    }
  }

  void announce() {
    if (!client_) {
      return;
    }
    group_.reset(gssdp_resource_group_new(client_.get()));
    gssdp_resource_group_set_message_delay(group_.get(), message_delay_ms);
    gssdp_resource_group_set_max_age(group_.get(), max_age_s);
    for (const auto* service : services) {
      add(std::string(service->type));
    }
    add(std::string(device_type));
    add(uuid_);
    add("upnp:rootdevice");
    gssdp_resource_group_set_available(group_.get(), TRUE);
  }

  /// A group that is released while it is available sends its byebye messages at once.
  void close() {
    group_.reset();
    client_.reset();
  }

 private:
  static constexpr unsigned message_delay_ms = 10;
  static constexpr unsigned max_age_s = 1800;
  static constexpr unsigned searches_per_tick_max = 200;

  bool open() {
    const GObjectPtr<GInetAddress> address(
        g_inet_address_new_from_string(interface_.address.c_str()));
    GError* error = nullptr;
    client_.reset(gssdp_client_new_full(interface_.name.c_str(), address.get(), 0,
                                        GSSDP_UDA_VERSION_1_0, &error));
    if (client_) {
      gssdp_client_set_server_id(client_.get(), server_product);
      // This handler is connected before the group's, so it runs first.
      g_signal_connect_swapped(client_.get(), "message-received", G_CALLBACK(screen), this);
    } else if (!std::exchange(has_warned_, true)) {
      logs::warning(
          "dlna.not_announced",
          "devices cannot discover the server; is UDP port 1900 held by another program?",
          {{"interface", interface_.name}, {"error", error != nullptr ? error->message : ""}});
    }
    g_clear_error(&error);
    return client_ != nullptr;
  }

  void add(const std::string& target) {
    const auto name = target == uuid_ ? uuid_ : fmt::format("{}::{}", uuid_, target);
    gssdp_resource_group_add_resource_simple(group_.get(), target.c_str(), name.c_str(),
                                             location_.c_str());
  }

  /// GSSDP would answer any address, keep an answer for as long as MX asks, and print a warning
  /// for each malformed search.
  static void screen(State* self, const char* sender, unsigned, int, SoupMessageHeaders* headers) {
    if (g_strcmp0(soup_message_headers_get_one(headers, "MAN"), "\"ssdp:discover\"") == 0 &&
        soup_message_headers_get_one(headers, "ST") != nullptr &&
        g_str_is_ascii(soup_message_headers_get_one(headers, "ST")) != FALSE &&
        self->interface_.contains(sender) && ++self->searches_ <= searches_per_tick_max) {
      soup_message_headers_replace(headers, "MX", "1");
    } else {
      g_signal_stop_emission_by_name(self->client_.get(), "message-received");
    }
  }

  LanInterface interface_;
  std::string uuid_;
  std::string location_;
  GObjectPtr<GSSDPClient> client_;
  GObjectPtr<GSSDPResourceGroup> group_;
  unsigned searches_ = 0;
  bool has_warned_ = false;
};

SsdpAnnouncer::SsdpAnnouncer(GlibThread& glib, LanInterface interface, std::string uuid,
                             std::string location)
    : glib_(glib),
      state_(std::make_shared<State>(std::move(interface), std::move(uuid), std::move(location))) {
  tick();
}

SsdpAnnouncer::~SsdpAnnouncer() {
  glib_.post([state = state_] { state->close(); });
}

void SsdpAnnouncer::tick() {
  glib_.post([state = state_] { state->tick(); });
}

void SsdpAnnouncer::announce_again() {
  glib_.post([state = state_] { state->announce(); });
}

}  // namespace hearth::dlna
