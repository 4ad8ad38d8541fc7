# service: tests that need an engine on PATH. `./dev journey service` runs them and ctest does not,
# so this file only names them, for tests/tidy.
# Tests: chart_test.py dns_test.py events_test.py monitoring_test.py pods_test.py store_test.py
# Fixtures: chart_cluster.py control_plane.py pods.py prometheus.py seaweed.py
