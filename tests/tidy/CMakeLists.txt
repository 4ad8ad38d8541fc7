hearth_test(tidy
  SOURCES tidy/layout_test.cpp tidy/reach_test.cpp tidy/source_text.cpp tidy/tidy_test.cpp)
target_include_directories(tidy_tests PRIVATE "${CMAKE_SOURCE_DIR}")
