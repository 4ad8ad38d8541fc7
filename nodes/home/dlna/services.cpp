#include "nodes/home/dlna/services.hpp"

#include "nodes/home/dlna/wire_text.hpp"

#include <fmt/format.h>

namespace hearth::dlna {

std::string device_description(std::string_view name, std::string_view uuid,
                               const DeviceProfile& profile) {
  // An Xbox 360 lists only servers of this model that have a colon in their name.
  auto xml = fmt::format(
      R"(<?xml version="1.0" encoding="utf-8"?><root xmlns="urn:schemas-upnp-org:device-1-0">)"
      "<specVersion><major>1</major><minor>0</minor></specVersion><device>"
      "<deviceType>{}</deviceType><friendlyName>{}{}</friendlyName>"
      "<manufacturer>Hearth</manufacturer><modelName>{}</modelName><modelNumber>1</modelNumber>"
      "<UDN>{}</UDN>"
      R"(<dlna:X_DLNADOC xmlns:dlna="urn:schemas-dlna-org:device-1-0">DMS-1.50</dlna:X_DLNADOC>)",
      device_type, xml_text(name), profile.microsoft_description ? ": 1" : "",
      profile.microsoft_description ? "Windows Media Connect compatible (Hearth)" : "Hearth", uuid);
  if (profile.samsung_extensions) {
    for (const auto* element : {"ProductCap", "X_ProductCap"}) {
      xml += fmt::format(R"(<sec:{0} xmlns:sec="http://www.sec.co.kr/dlna">)"
                         "smi,DCM10,getMediaInfo.sec,getCaptionInfo.sec</sec:{0}>",
                         element);
    }
  }
  xml += "<iconList>";
  for (const auto& icon : icons) {
    xml += fmt::format(
        "<icon><mimetype>{0}</mimetype><width>{1}</width><height>{1}</height>"
        "<depth>24</depth><url>/{2}</url></icon>",
        icon.mime, icon.pixels, icon.file);
  }
  xml += "</iconList><serviceList>";
  for (const auto* service : services) {
    xml += fmt::format(
        "<service><serviceType>{0}</serviceType><serviceId>{1}</serviceId>"
        "<SCPDURL>/{2}.xml</SCPDURL><controlURL>/{2}/control</controlURL>"
        "<eventSubURL>/{2}/events</eventSubURL></service>",
        service->type, service->id, service->name);
  }
  return xml + "</serviceList></device></root>";
}

}  // namespace hearth::dlna
