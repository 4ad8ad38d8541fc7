#pragma once
// The cells of the sweep of sick servers: each fault of the drill language, aimed at each victim.

#include "sim/drill/fault_fields.hpp"
#include "sim/run/sim_driver.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <string>
#include <vector>

namespace hearth::sim::sick {

/// One server, or all servers of a region. The households of a region are no part of it.
struct Victim {
  std::string name;
  std::vector<drill::Node> nodes;

  [[nodiscard]] drill::NodeChoice choice(drill::Roles allowed = {}) const {
    drill::NodeChoice chosen;
    for (const auto& node : nodes) {
      if (allowed.empty() || std::ranges::count(allowed, node.role) > 0) {
        chosen.names.push_back(node.name);
      }
    }
    return chosen;
  }
};

/// Aim fills in the keys of any fault, so that it strikes a victim in one form and at one strength.
/// The forms are a fault's words, and for a link fault without a strength its directions.
class Aim final : public drill::FieldVisitor {
 public:
  static constexpr std::size_t strengths = 3;
  static constexpr std::size_t forms = 5;

  Aim(const Victim& victim, std::size_t form, std::size_t strength)
      : victim_(victim), form_(form), strength_(strength) {}

  /// Returns whether the fault can strike the victim in this form.
  bool fill(drill::FaultAction& action) {
    drill::visit_fields(action, *this);
    if (links_ != nullptr && !has_strength_) {
      choose_direction(*links_);
    }
    return strikes_ && can_be_simulated(action);
  }

  void nodes(drill::NodeChoice& choice, drill::Roles allowed) override {
    choice = victim_.choice(allowed);
    strikes_ = !choice.empty();
  }
  void links(drill::LinkChoice& choice) override {
    nodes(choice.from, {});
    links_ = &choice;
  }
  void region(std::string_view /*key*/, std::string& name) override {
    name = victim_.nodes.front().region;
    strikes_ = victim_.nodes.size() > 1;
  }
  void number(std::string_view key, double& value, drill::NumberRule rule) override {
    value = strength_of(key, value, rule);
  }
  void integer(std::string_view key, std::uint64_t& value, drill::NumberRule rule) override {
    value = static_cast<std::uint64_t>(strength_of(key, static_cast<double>(value), rule));
  }
  void duration(std::string_view key, Millis& value, drill::DurationRule rule) override {
    const auto ms = [](Millis time) { return static_cast<double>(time.count()); };
    value = Millis(
        std::llround(strength_of(key, ms(value), {ms(rule.least), ms(rule.most), rule.required})));
  }
  void word(std::string_view /*key*/, std::size_t& index, std::span<const std::string_view> words,
            bool /*required*/) override {
    index = form_ % words.size();
  }
  /// The three strengths lose a third of the kinds each.
  void kinds(std::string_view /*key*/, std::vector<std::string>& kinds) override {
    has_strength_ = true;
    for (std::size_t i = strength_; i < drill::names_of_kinds().size(); i += strengths) {
      kinds.push_back(drill::names_of_kinds()[i]);
    }
  }
  // These name a household, or the survivor of a disaster.
  void part(std::string_view /*key*/, drill::NodeChoice& /*choice*/,
            drill::Roles /*allowed*/) override {}
  void node(std::string_view /*key*/, std::string& /*name*/, drill::Role /*role*/) override {}
  void flag(std::string_view /*key*/, bool& /*flag*/) override {}

 private:
  /// A required key that the table lacks is spread over its range on a logarithmic scale.
  double strength_of(std::string_view key, double usual, drill::NumberRule rule) {
    static const std::map<std::string_view, std::array<double, strengths>> by_key{
        {"factor", {30, 300, 1500}},       {"ratio", {0.05, 0.3, 1}},
        {"add", {150, 400, 2000}},         {"within", {100, 500, 2000}},
        {"at_least", {300, 2000, 30'000}}, {"at_most", {300, 2000, 30'000}},
        {"rate_mbit", {10, 1, 0.05}},      {"by", {60e3, -3600e3, 400 * 86'400e3}},
        {"ppm", {1000, 100e3, -500e3}}};
    const auto listed = by_key.find(key);
    if (listed == by_key.end() && !rule.required) {
      return usual;
    }
    has_strength_ = true;
    const auto part = static_cast<double>(strength_ + 1) / (strengths + 1);
    return listed != by_key.end() ? listed->second.at(strength_)
                                  : rule.least + std::pow(rule.most - rule.least, part);
  }

  void choose_direction(drill::LinkChoice& choice) const {
    choice.one_way = form_ == 1 || form_ == 2;
    if (form_ == 2) {
      std::swap(choice.from, choice.to);
    } else if (form_ > 2) {
      choice.to.role = form_ == 3 ? drill::Role::directory : drill::Role::super_peer;
    }
  }

  const Victim& victim_;
  std::size_t form_;
  std::size_t strength_;
  drill::LinkChoice* links_ = nullptr;
  bool strikes_ = false;
  bool has_strength_ = false;
};

/// Every distinct way in which a fault of the drill language strikes `victim`.
inline std::vector<drill::FaultAction> faults_of(const Victim& victim) {
  std::vector<drill::FaultAction> found;
  for (const auto& sort : drill::all_faults()) {
    for (std::size_t i = 0; i < Aim::forms * Aim::strengths; ++i) {
      auto action = sort;
      if (Aim(victim, i / Aim::strengths, i % Aim::strengths).fill(action) &&
          std::ranges::count(found, action) == 0) {
        found.push_back(action);
      }
    }
  }
  return found;
}

}  // namespace hearth::sim::sick
