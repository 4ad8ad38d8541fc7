# screen: browsers at /tv, on which a phone plays, and the household's own TVs.
hearth_layer(node_screen FOLDER nodes/home/screen
  SOURCES household_tvs.cpp screen_device.cpp screen_front.cpp screen_routes.cpp
    screen_service.cpp screen_settings.cpp screen_track.cpp tv_library.cpp
  HEADERS household_tvs.hpp screen_device.hpp screen_front.hpp screen_routes.hpp
    screen_service.hpp screen_settings.hpp screen_track.hpp tv_library.hpp
  PUBLIC hearth::node_api hearth::node_renderer hearth::machines
  PRIVATE hearth::account_text hearth::node_page fmt::fmt hearth::input_bounds
    nlohmann_json::nlohmann_json)
