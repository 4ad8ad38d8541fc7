#include "messages/base/limits.hpp"
#include "messages/envelope/field_writer.hpp"
#include "messages/envelope/wire_codec.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/schema/access.capnp.h"

#include <algorithm>
#include <iterator>

namespace hearth {

namespace {

/// More than the grants of the owner and of every account that a home can be shared with.
constexpr std::size_t stored_grants_max = 200'000;
constexpr std::size_t shown_grants_max = 2000;

}  // namespace

template <>
struct Codec<home::Grant> {
  using Wire = wire::Grant;
  static void write(Wire::Builder to, const home::Grant& from) {
    to.setId(data_or_none(from.id));
    to.setKind(static_cast<wire::GrantKind>(from.kind));
    to.setAccount(data_or_none(from.account));
    to.setDevice(data_or_none(from.device));
    to.setName(text_of(from.name));
    to.setItem(data_or_none(from.item));
    to.setExtension(text_of(from.extension));
    to.setCreatedAtMs(from.created_at_ms);
    to.setExpiresAtMs(from.expires_at_ms);
    to.setUsedAtMs(from.used_at_ms);
    to.setSecret(text_of(from.secret));
    to.setIsLanOnly(from.is_lan_only);
    to.setPerson(text_of(from.person));
    write_ids(to.initFolders(count_of(from.folders)), from.folders);
    write_ids(to.initCreators(count_of(from.creators)), from.creators);
  }
  static home::Grant read(Wire::Reader from, FieldReader& in) {
    return {
        .id = in.id_or_zero<home::GrantId>(from.getId(), "id"),
        .kind = in.enumeration(from.getKind(), home::GrantKind::person, "kind"),
        .account = in.id_or_zero<AccountId>(from.getAccount(), "account"),
        .device = in.id_or_zero<NodeId>(from.getDevice(), "device"),
        .name = in.text(from.getName(), limits::name_bytes_max, "name"),
        .item = in.id_or_zero<ItemId>(from.getItem(), "item"),
        .extension = in.text(from.getExtension(), limits::name_bytes_max, "extension"),
        .created_at_ms = from.getCreatedAtMs(),
        .expires_at_ms = from.getExpiresAtMs(),
        .used_at_ms = from.getUsedAtMs(),
        .secret = in.text(from.getSecret(), limits::password_bytes_max, "secret"),
        .is_lan_only = from.getIsLanOnly(),
        .person = in.text(from.getPerson(), limits::name_bytes_max, "person"),
        .folders = in.ids<ItemId>(from.getFolders(), home::person_folders_max, "folders"),
        .creators = in.ids<home::GrantId>(from.getCreators(), shown_grants_max, "creators"),
    };
  }
};

template <>
struct Codec<home::ManageAccess> {
  using Wire = wire::ManageAccess;
  static void write(Wire::Builder to, const home::ManageAccess& from) {
    to.setAction(static_cast<wire::AccessAction>(from.action));
    to.setGrantKind(static_cast<wire::GrantKind>(from.grant_kind));
    to.setGrant(data_or_none(from.grant));
    to.setName(text_of(from.name));
    to.setItem(data_or_none(from.item));
    to.setLifetimeS(from.lifetime_s);
    to.setSecret(text_of(from.secret));
    to.setSalt(text_of(from.salt));
    to.setCode(text_of(from.code));
    to.setSource(text_of(from.source));
    to.setNonce(data_or_none(from.nonce));
    to.setPerson(text_of(from.person));
    write_ids(to.initFolders(count_of(from.folders)), from.folders);
    to.setWithCreated(from.with_created);
  }
  static home::ManageAccess read(Wire::Reader from, FieldReader& in) {
    return {
        .action = in.enumeration(from.getAction(), home::AccessAction::amend, "action"),
        .grant_kind = in.enumeration(from.getGrantKind(), home::GrantKind::person, "grant_kind"),
        .grant = in.id_or_zero<home::GrantId>(from.getGrant(), "grant"),
        .name = in.text(from.getName(), limits::name_bytes_max, "name"),
        .item = in.id_or_zero<ItemId>(from.getItem(), "item"),
        .lifetime_s = from.getLifetimeS(),
        .secret = in.text(from.getSecret(), limits::password_bytes_max, "secret"),
        .salt = in.text(from.getSalt(), limits::password_bytes_max, "salt"),
        .code = in.text(from.getCode(), limits::pairing_code_size, "code"),
        .source = in.text(from.getSource(), limits::source_bytes_max, "source"),
        .nonce = in.id_or_zero<home::ChangeId>(from.getNonce(), "nonce"),
        .person = in.text(from.getPerson(), limits::name_bytes_max, "person"),
        .folders = in.ids<ItemId>(from.getFolders(), home::person_folders_max, "folders"),
        .with_created = from.getWithCreated(),
    };
  }
};

template <>
struct Codec<home::AccessShown> {
  using Wire = wire::AccessShown;
  static void write(Wire::Builder to, const home::AccessShown& from) {
    write_list(to.initGrants(count_of(from.grants)), from.grants);
    to.setPublicUrl(text_of(from.public_url));
  }
  static home::AccessShown read(Wire::Reader from, FieldReader& in) {
    return {
        .grants = in.list<home::Grant>(from.getGrants(), shown_grants_max, "grants"),
        .public_url = in.text(from.getPublicUrl(), limits::path_bytes_max, "public_url"),
    };
  }
};

template <>
struct Codec<home::AccessChanged> {
  using Wire = wire::AccessChanged;
  static void write(Wire::Builder to, const home::AccessChanged& from) {
    std::vector<home::Grant> of_accounts;
    std::vector<home::Grant> of_persons;
    std::ranges::partition_copy(from.put, std::back_inserter(of_accounts),
                                std::back_inserter(of_persons),
                                [](const home::Grant& grant) { return grant.person.empty(); });
    write_list(to.initPut(count_of(of_accounts)), of_accounts);
    write_list(to.initPutOfPersons(count_of(of_persons)), of_persons);
    write_ids(to.initRemoved(count_of(from.removed)), from.removed);
  }
  static home::AccessChanged read(Wire::Reader from, FieldReader& in) {
    auto put = in.list<home::Grant>(from.getPut(), stored_grants_max, "put");
    std::ranges::move(in.list<home::Grant>(from.getPutOfPersons(), stored_grants_max, "persons"),
                      std::back_inserter(put));
    return {
        .put = std::move(put),
        .removed = in.ids<home::GrantId>(from.getRemoved(), stored_grants_max, "removed"),
    };
  }
};

HEARTH_MESSAGE_CODEC(home::ManageAccess);
HEARTH_MESSAGE_CODEC(home::AccessShown);
HEARTH_RECORD_CODEC(home::AccessChanged);

}  // namespace hearth
