# drill: a disaster as a value. Plan, files, what it may cost, what it did cost. No CAF, no clocks.
hearth_layer(drill FOLDER sim
  SOURCES
    drill/atlas.cpp drill/catalogue.cpp drill/comparison.cpp drill/control.cpp drill/course.cpp
    drill/distribution.cpp drill/draw.cpp drill/drill_folders.cpp drill/fault_fields.cpp
    drill/fault_reader.cpp drill/fault_rules.cpp drill/fault_words.cpp drill/findings.cpp
    drill/html/html_findings.cpp drill/html/html_histogram.cpp drill/html/html_live.cpp
    drill/html/html_series.cpp drill/html/html_style.cpp drill/html/html_text.cpp
    drill/html/html_timeline.cpp drill/html/report_html.cpp drill/json/findings_json.cpp
    drill/json/json_reader.cpp drill/json/outcome_json.cpp drill/json/report_json.cpp
    drill/json/report_reader.cpp drill/measures.cpp drill/nodes.cpp drill/outcome.cpp
    drill/parser.cpp drill/plan.cpp drill/probe_meter.cpp drill/profile.cpp drill/recovery.cpp
    drill/report.cpp drill/server_load.cpp drill/shrink.cpp drill/story.cpp drill/summary.cpp
    drill/table_reader.cpp drill/toml_value.cpp drill/topology_reader.cpp drill/user_waits.cpp
    drill/variation.cpp drill/warnings.cpp drill/what_if.cpp drill/words.cpp drill/writer.cpp
  HEADERS
    drill/atlas.hpp drill/browser_habits.hpp drill/catalogue.hpp drill/comparison.hpp
    drill/control.hpp drill/distribution.hpp drill/driver.hpp drill/faults.hpp drill/findings.hpp
    drill/nodes.hpp drill/outcome.hpp drill/parser.hpp drill/plan.hpp drill/probe_meter.hpp
    drill/profile.hpp drill/reading.hpp drill/recovery.hpp drill/report.hpp drill/server_load.hpp
    drill/shrink.hpp drill/story.hpp drill/summary.hpp drill/user_waits.hpp drill/variation.hpp
    drill/warnings.hpp drill/what_if.hpp drill/words.hpp drill/writer.hpp
  INTERNAL
    drill/course.hpp drill/embedded_files.hpp drill/fault_fields.hpp drill/fault_reader.hpp
    drill/fault_rules.hpp drill/fault_words.hpp drill/html/html_charts.hpp drill/html/html_text.hpp
    drill/json/findings_json.hpp drill/json/json_reader.hpp drill/json/outcome_json.hpp
    drill/measures.hpp drill/table_reader.hpp drill/toml_value.hpp drill/topology_reader.hpp
  PUBLIC hearth::health hearth::messages
  PRIVATE hearth::input fmt::fmt nlohmann_json::nlohmann_json)
hearth_embed(drill drill web/cluster/picture.js web/cluster/slider.js)
