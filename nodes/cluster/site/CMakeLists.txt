# site: the service's own web site and its apt repository, as every edge serves them.
hearth_layer(node_site FOLDER nodes/cluster
  SOURCES site/apt_index.cpp site/package_mirror.cpp site/site_page.cpp site/file_download.cpp
    site/site_routes.cpp site/site_certificate.cpp site/site.cpp
  HEADERS site/apt_index.hpp site/package_mirror.hpp site/site_page.hpp site/site_routes.hpp
    site/site.hpp
  INTERNAL site/file_download.hpp site/site_certificate.hpp
  PUBLIC hearth::node_store hearth::node_http hearth::edge_machines
  PRIVATE hearth::node_acme hearth::node_socket hearth::node_support fmt::fmt)
