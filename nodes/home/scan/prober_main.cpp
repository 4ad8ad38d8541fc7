// hearth-prober: opens untrusted media for a home. It is started by the home, with the socket as
// its standard input, and takes no signals. `hearth-prober database` reads another server's
// database for an import instead, and `hearth-prober photos` that of Apple Photos.

#include "nodes/common/import/database_reader.hpp"
#include "nodes/home/scan/probe_child.hpp"

#include <cstdlib>
#include <string_view>
#include <unistd.h>

int main(int argc, char** argv) {
  if (argc == 2 && std::string_view(argv[1]) == "database") {
    std::_Exit(hearth::moving::run_database_reader(hearth::moving::DatabaseOf::server));
  }
  if (argc == 2 && std::string_view(argv[1]) == "photos") {
    std::_Exit(hearth::moving::run_database_reader(hearth::moving::DatabaseOf::apple_photos));
  }
  return hearth::home::run_probe_worker(STDIN_FILENO);
}
