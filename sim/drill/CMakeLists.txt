# drill: a disaster as a value. Plan, files, what it may cost, what it did cost. No CAF, no clocks.
hearth_layer(drill FOLDER sim
  SOURCES
    drill/atlas.cpp drill/catalogue.cpp drill/course.cpp drill/distribution.cpp drill/draw.cpp
    drill/drill_folders.cpp drill/fault_fields.cpp drill/fault_reader.cpp drill/fault_rules.cpp
    drill/html_histogram.cpp drill/html_live.cpp drill/html_series.cpp drill/html_style.cpp
    drill/html_text.cpp drill/html_timeline.cpp drill/json_reader.cpp drill/nodes.cpp
    drill/outcome.cpp drill/outcome_json.cpp drill/parser.cpp drill/plan.cpp
    drill/profile.cpp drill/recovery.cpp drill/report.cpp drill/report_html.cpp
    drill/report_json.cpp drill/report_reader.cpp drill/server_load.cpp drill/shrink.cpp
    drill/table_reader.cpp drill/toml_value.cpp drill/words.cpp drill/writer.cpp
    drill/probe_meter.cpp drill/summary.cpp drill/control.cpp drill/warnings.cpp
    drill/user_waits.cpp drill/comparison.cpp drill/fault_words.cpp drill/findings.cpp
    drill/findings_json.cpp drill/html_findings.cpp drill/measures.cpp drill/story.cpp
    drill/topology_reader.cpp drill/variation.cpp drill/what_if.cpp
  HEADERS
    drill/atlas.hpp drill/catalogue.hpp drill/distribution.hpp drill/driver.hpp drill/faults.hpp
    drill/nodes.hpp drill/outcome.hpp drill/parser.hpp drill/plan.hpp drill/profile.hpp
    drill/recovery.hpp drill/report.hpp drill/server_load.hpp drill/shrink.hpp drill/words.hpp
    drill/writer.hpp drill/probe_meter.hpp drill/reading.hpp drill/summary.hpp drill/control.hpp
    drill/warnings.hpp drill/browser_habits.hpp drill/user_waits.hpp drill/comparison.hpp
    drill/findings.hpp drill/story.hpp drill/variation.hpp drill/what_if.hpp
  INTERNAL
    drill/course.hpp drill/fault_fields.hpp drill/fault_reader.hpp drill/fault_rules.hpp
    drill/html_charts.hpp drill/html_text.hpp drill/json_reader.hpp drill/outcome_json.hpp
    drill/table_reader.hpp drill/toml_value.hpp drill/fault_words.hpp drill/findings_json.hpp
    drill/measures.hpp drill/topology_reader.hpp drill/embedded_files.hpp
  PUBLIC hearth::messages
  PRIVATE hearth::health hearth::input fmt::fmt nlohmann_json::nlohmann_json)
hearth_embed(drill drill web/cluster/picture.js web/cluster/slider.js)
