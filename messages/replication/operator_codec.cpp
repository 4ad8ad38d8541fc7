#include "messages/schema/replication.codec.h"
#include "messages/seal/node_list.hpp"

#include <utility>

namespace hearth {

using namespace replication;  // NOLINT(google-build-using-namespace): specialisations live here.

void Codec<DirectoryReport>::write(Wire::Builder to, const DirectoryReport& from) {
  to.setNode(data_of(from.node));
  if (!from.region.empty()) {
    to.setRegion(text_of(from.region));
  }
  if (from.replica) {
    Codec<ReplicaDescribed>::write(to.initReplica(), *from.replica);
  }
}

DirectoryReport Codec<DirectoryReport>::read(Wire::Reader from, FieldReader& in) {
  DirectoryReport report{in.id<NodeId>(from.getNode(), "node"),
                         in.text(from.getRegion(), limits::region_bytes_max, "region"),
                         std::nullopt};
  if (from.isReplica()) {
    report.replica = Codec<ReplicaDescribed>::read(from.getReplica(), in);
  }
  return report;
}

void Codec<OperatorOrder>::write(Wire::Builder to, const OperatorOrder& from) {
  if (const auto* change = std::get_if<ChangeMembers>(&from.what)) {
    Codec<ChangeMembers>::write(to.initChange(), *change);
  } else if (const auto* quota = std::get_if<directory::AccountQuota>(&from.what)) {
    Codec<directory::AccountQuota>::write(to.initQuota(), *quota);
  } else if (const auto* support = std::get_if<directory::AskSupport>(&from.what)) {
    Codec<directory::AskSupport>::write(to.initSupport(), *support);
  } else if (const auto* record = std::get_if<directory::RecordChange>(&from.what)) {
    Codec<directory::RecordChange>::write(to.initRecord(), *record);
  } else if (const auto* erase = std::get_if<directory::EraseAccount>(&from.what)) {
    Codec<directory::EraseAccount>::write(to.initErase(), *erase);
  } else if (std::holds_alternative<CopyLog>(from.what)) {
    to.setCopyLog();
  } else {
    const auto& survey = std::get<SurveyGroup>(from.what);
    to.setSurvey(static_cast<std::uint32_t>(survey.group));
    if (!survey.nominee.is_zero()) {
      to.setNominee(data_of(survey.nominee));
    }
  }
}

OperatorOrder Codec<OperatorOrder>::read(Wire::Reader from, FieldReader& in) {
  switch (from.which()) {
    case Wire::SURVEY:
      return {SurveyGroup{GroupId{from.getSurvey()},
                          in.id_or_zero<NodeId>(from.getNominee(), "nominee")}};
    case Wire::CHANGE: return {Codec<ChangeMembers>::read(from.getChange(), in)};
    case Wire::QUOTA: return {Codec<directory::AccountQuota>::read(from.getQuota(), in)};
    case Wire::COPY_LOG: return {CopyLog{}};
    case Wire::SUPPORT: return {Codec<directory::AskSupport>::read(from.getSupport(), in)};
    case Wire::RECORD: return {Codec<directory::RecordChange>::read(from.getRecord(), in)};
    case Wire::ERASE: return {Codec<directory::EraseAccount>::read(from.getErase(), in)};
  }
  in.refuse("order", "is of a later version");
  return {};
}

namespace {

struct AnswerWriter {
  wire::OperatorAnswer::Builder to;

  void operator()(const ClusterSurvey& survey) {
    Codec<ClusterSurvey>::write(to.initSurvey(), survey);
  }
  void operator()(const MembersProposed& proposed) {
    Codec<MembersProposed>::write(to.initProposed(), proposed);
  }
  void operator()(const directory::UsageShown& shown) {
    Codec<directory::UsageShown>::write(to.initUsage(), shown);
  }
  void operator()(const LogCopied& /*copied*/) { to.setLogCopied(); }
  void operator()(const directory::SupportAnswered& answered) {
    Codec<directory::SupportAnswered>::write(to.initSupport(), answered);
  }
  void operator()(const Accepted& /*accepted*/) { to.setAccepted(); }
  void operator()(const Error& error) {
    auto failure = to.initFailure();
    failure.setCode(static_cast<std::uint16_t>(error.code));
    failure.setDetail(text_of(error.detail.substr(0, OperatorAnswer::detail_bytes_max)));
  }
};

}  // namespace

void Codec<OperatorAnswer>::write(Wire::Builder to, const OperatorAnswer& from) {
  std::visit(AnswerWriter{to}, from.what);
}

OperatorAnswer Codec<OperatorAnswer>::read(Wire::Reader from, FieldReader& in) {
  switch (from.which()) {
    case Wire::SURVEY: return {Codec<ClusterSurvey>::read(from.getSurvey(), in)};
    case Wire::PROPOSED: return {Codec<MembersProposed>::read(from.getProposed(), in)};
    case Wire::USAGE: return {Codec<directory::UsageShown>::read(from.getUsage(), in)};
    case Wire::LOG_COPIED: return {LogCopied{}};
    case Wire::SUPPORT: return {Codec<directory::SupportAnswered>::read(from.getSupport(), in)};
    case Wire::ACCEPTED: return {Accepted{}};
    case Wire::FAILURE: {
      const auto failure = from.getFailure();
      return {Error{error_code_from(failure.getCode()),
                    in.text(failure.getDetail(), OperatorAnswer::detail_bytes_max, "detail")}};
    }
  }
  in.refuse("answer", "is of a later version");
  return {};
}

}  // namespace hearth
