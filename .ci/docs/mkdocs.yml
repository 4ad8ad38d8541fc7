# `./dev docs` runs build.py, which fills docs_dir and then calls MkDocs.
site_name: Hearth
docs_dir: ../../build/manual-source
site_dir: ../../build/manual
use_directory_urls: false

# The search of MkDocs' own themes needs a web server, and they would add fonts and libraries to
# the packages.
theme:
  name: null
  custom_dir: theme
  static_templates: [search.html]
  search_index_only: true

# Formats and decisions are reached through their lists, and the search finds every page.
nav:
  - Overview: README.md
  - Contents: docs/README.md
  - docs/tour.md
  - Households:
      - docs/install.md
      - docs/getting_started.md
      - docs/music.md
      - docs/films.md
      - docs/photos.md
      - docs/playlists.md
      - docs/phone.md
      - docs/tv.md
      - docs/tv_apps.md
      - docs/dlna.md
      - docs/subsonic.md
      - docs/remote_access.md
      - docs/offline.md
      - docs/laptop.md
      - docs/library.md
      - docs/film_library.md
      - docs/outside_services.md
      - docs/moving.md
      - docs/family.md
      - docs/sharing.md
      - docs/accounts.md
      - docs/managing.md
      - docs/backup.md
      - docs/questions.md
  - Operators:
      - docs/operating/README.md
      - docs/operating/first_server.md
      - docs/operating/three_servers.md
      - docs/operating/servers.md
      - docs/operating/edge.md
      - docs/operating/networks.md
      - docs/operating/packages.md
      - docs/operating/backup.md
      - docs/operating/monitoring.md
      - docs/operating/upgrading.md
      - docs/operating/subscribers.md
      - docs/operating/quotas.md
      - docs/operating/store.md
      - docs/operating/founding.md
      - docs/operating/directories.md
      - docs/operating/kubernetes.md
      - docs/operating/dns.md
      - docs/operating/certificates.md
      - docs/operating/quorum_loss.md
      - docs/operating/root_keys.md
      - docs/operating/events.md
      - docs/operating/capacity.md
      - docs/operating/server_reference.md
      - docs/operating/alerts.md
      - docs/operating/metrics.md
  - Drills:
      - docs/drills/first_drill.md
      - docs/drills/README.md
      - docs/drills/what_if.md
      - docs/drills/scale.md
      - docs/drills/live.md
      - docs/drills/deployed.md
      - docs/drills/report.md
      - docs/drills/format.md
  - Developers:
      - docs/dev/README.md
      - docs/api.md
      - docs/embedding.md
      - CONTRIBUTING.md
      - docs/dev/first_change.md
      - docs/dev/architecture.md
      - The map of nodes/: nodes/README.md
      - Tests: tests/README.md
      - docs/dev/awkward_films.md
      - docs/dev/drills.md
      - docs/dev/promise_checks.md
      - docs/dev/load_generator.md
      - docs/dev/playback.md
      - docs/dev/bounds.md
      - docs/dev/defences.md
      - docs/dev/data_folders.md
      - docs/dev/edge_health.md
      - docs/dev/formats/README.md
      - docs/dev/glossary.md
      - docs/dev/dependencies.md
      - Packaging: deploy/README.md
      - bench/results.md
  - Reference:
      - docs/configuration.md
      - docs/commands.md
      - docs/formats.md
      - docs/limits.md
      - docs/promises.md
      - docs/threat_model.md
      - docs/what_we_see.md
      - docs/glossary.md
      - SECURITY.md
      - CHANGELOG.md
