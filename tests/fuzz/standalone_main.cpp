// Drives a fuzz target where there is no libFuzzer: the seeds as they are, then mutations of them.
// A target with a limit then gets inputs that have grown by repetition.
//
//   hearth-fuzz TARGET [--inputs N] [--rounds N] [--seed N] [FILE...]
//
// --rounds multiplies the counts of both kinds.
// The same options make the same inputs on every machine. An input that ends the process is left in
// the file fuzz_failure; naming files runs these alone.

#include "tests/support/suite.hpp"

#include "checkout_paths.hpp"
#include "cost_guard.hpp"
#include "targets.hpp"
#include <algorithm>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <random>
#include <string>
#include <string_view>
#include <unistd.h>
#include <vector>

// Of the sanitizers' runtime, where there is one.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" void __sanitizer_set_death_callback(void (*callback)()) __attribute__((weak));

namespace {

using hearth::fuzz::chosen_target;
using Input = std::vector<std::uint8_t>;

constexpr std::size_t input_bytes_max = 64U << 10U;
constexpr int mutations_max = 6;
// A round of grown inputs ends at whichever of these it reaches first.
constexpr std::uint64_t grown_inputs_max = 256;
constexpr std::uint64_t grown_bytes_max = 8U << 20U;

struct Options {
  std::uint64_t inputs = 1000;
  std::uint64_t rounds = hearth::suite::sweep(1U, 10U);
  std::uint64_t seed = 1;
  std::vector<std::string> files;
};

Input current;  // What a crash leaves behind: a handler can reach nothing else.

void keep_current() {
  if (const int file = ::creat("fuzz_failure", 0644); file >= 0) {
    [[maybe_unused]] const auto written = ::write(file, current.data(), current.size());
    ::close(file);
  }
}

void on_abort(int) {
  keep_current();
  std::signal(SIGABRT, SIG_DFL);
}

void run(Input input) {
  current = std::move(input);
  std::optional<hearth::fuzz::CostGuard> guard;
  if (chosen_target().input_limit_kib != 0) {
    guard.emplace(current.size());
  }
  chosen_target().test_one_input(current.data(), current.size());
}

Input read_file(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// Sorted by path, so that every machine runs the same.
std::vector<Input> read_seeds() {
  std::vector<std::filesystem::path> paths;
  const auto folder = std::filesystem::path(HEARTH_SOURCE_DIR) / "tests" / chosen_target().seeds;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (entry.is_regular_file()) {
      paths.push_back(entry.path());
    }
  }
  std::sort(paths.begin(), paths.end());
  std::vector<Input> seeds{Input{}};
  std::transform(paths.begin(), paths.end(), std::back_inserter(seeds), read_file);
  return seeds;
}

class Mutator {
 public:
  Mutator(std::vector<Input> seeds, std::uint64_t seed) : seeds_(std::move(seeds)), random_(seed) {}

  Input next() {
    auto input = any_seed();
    for (auto left = 1 + below(mutations_max); left > 0; --left) {
      mutate(input);
    }
    return input;
  }

  /// Repeats a piece of a seed or of a mutation, up to the limit or to a fraction of it.
  Input next_grown(std::size_t limit_bytes) {
    auto input = below(4) == 0 ? next() : any_seed();
    if (input.empty()) {
      input.push_back(any_byte());
    }
    // From one byte to its next occurrence is often a whole element, member, attribute or line.
    const auto from = input.begin() + static_cast<std::ptrdiff_t>(below(input.size()));
    const auto next_same = std::find(from + 1, input.end(), *from);
    const auto short_end =
        from + std::min(input.end() - from, static_cast<std::ptrdiff_t>(1 + below(8)));
    const Input piece(from, below(4) == 0 ? short_end : next_same);
    // A number in each copy makes distinct names.
    const auto number_at = below(3) == 0 ? below(piece.size()) : piece.size();
    const auto bytes = limit_bytes >> (below(2) == 0 ? 0 : below(8));
    Input copies;
    for (std::size_t count = 0; input.size() + copies.size() + piece.size() + 8 <= bytes; ++count) {
      const auto number = number_at < piece.size() ? std::to_string(count) : std::string();
      const auto cut = piece.begin() + static_cast<std::ptrdiff_t>(number_at);
      copies.insert(copies.end(), piece.begin(), cut);
      copies.insert(copies.end(), number.begin(), number.end());
      copies.insert(copies.end(), cut, piece.end());
    }
    input.insert(from, copies.begin(), copies.end());
    return input;
  }

 private:
  std::size_t below(std::size_t bound) { return random_() % bound; }
  const Input& any_seed() { return seeds_[below(seeds_.size())]; }
  std::uint8_t any_byte() { return static_cast<std::uint8_t>(random_()); }
  std::ptrdiff_t place_in(const Input& input) {
    return static_cast<std::ptrdiff_t>(below(input.size() + 1));
  }

  void mutate(Input& input) {
    switch (input.empty() ? 5 : below(8)) {
      case 0: input[below(input.size())] ^= static_cast<std::uint8_t>(1U << below(8)); return;
      case 1: input[below(input.size())] = any_byte(); return;
      case 2: input[below(input.size())] = below(2) == 0 ? 0x00 : 0xff; return;
      case 3: input.resize(below(input.size())); return;
      case 4: return copy_word(input);
      case 5: return insert(input, {any_byte(), any_byte(), any_byte(), any_byte()});
      case 6: return insert(input, any_seed());
      default: return erase(input);
    }
  }

  /// Most formats here are made of words: pointers and numbers that make sense somewhere else.
  void copy_word(Input& input) {
    constexpr std::size_t word = 8;
    if (const auto words = input.size() / word; words > 0) {
      const auto from = input.begin() + static_cast<std::ptrdiff_t>(word * below(words));
      std::vector<std::uint8_t> copied(from, from + word);
      std::copy(copied.begin(), copied.end(),
                input.begin() + static_cast<std::ptrdiff_t>(word * below(words)));
    }
  }
  void insert(Input& input, const Input& what) {
    if (input.size() + what.size() <= input_bytes_max) {
      input.insert(input.begin() + place_in(input), what.begin(), what.end());
    }
  }
  void erase(Input& input) {
    const auto from = place_in(input);
    const auto to = place_in(input);
    input.erase(input.begin() + std::min(from, to), input.begin() + std::max(from, to));
  }

  std::vector<Input> seeds_;
  std::mt19937_64 random_;
};

Options parse(int argc, char** argv) {
  Options options;
  for (int i = 1; i < argc; ++i) {
    const std::string_view argument = argv[i];
    if (argument == "--inputs" && i + 1 < argc) {
      options.inputs = std::strtoull(argv[++i], nullptr, 10);
    } else if (argument == "--rounds" && i + 1 < argc) {
      options.rounds = std::strtoull(argv[++i], nullptr, 10);
    } else if (argument == "--seed" && i + 1 < argc) {
      options.seed = std::strtoull(argv[++i], nullptr, 10);
    } else {
      options.files.emplace_back(argument);
    }
  }
  return options;
}

std::uint64_t run_mutations(const Options& options) {
  const auto input_limit_kib = chosen_target().input_limit_kib;
  auto seeds = read_seeds();
  std::for_each(seeds.begin(), seeds.end(), [](const Input& seed) { run(seed); });
  std::uint64_t runs = seeds.size();
  Mutator mutator(seeds, options.seed);
  for (; runs < seeds.size() + options.rounds * options.inputs; ++runs) {
    run(mutator.next());
  }
  // It has a generator of its own, so that its inputs do not depend on the count of the others.
  Mutator grower(std::move(seeds), options.seed);
  const auto end = input_limit_kib == 0 ? runs : runs + options.rounds * grown_inputs_max;
  for (std::uint64_t bytes = 0; runs < end && bytes < options.rounds * grown_bytes_max; ++runs) {
    const auto input = grower.next_grown(std::size_t{input_limit_kib} << 10U);
    bytes += input.size();
    run(input);
  }
  return runs;
}

}  // namespace

int main(int argc, char** argv) {
  LLVMFuzzerInitialize(&argc, &argv);
  const auto options = parse(argc, argv);
  std::signal(SIGABRT, on_abort);
  if (__sanitizer_set_death_callback != nullptr) {
    __sanitizer_set_death_callback(keep_current);
  }
  if (options.files.empty()) {
    std::printf("%llu inputs\n", static_cast<unsigned long long>(run_mutations(options)));
    return 0;
  }
  for (const auto& file : options.files) {
    run(read_file(file));
  }
  return 0;
}
