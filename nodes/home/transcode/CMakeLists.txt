# transcode: FFmpeg jobs that make the audio and video renditions of a file.
hearth_layer(node_transcode FOLDER nodes/home/transcode
  SOURCES ffmpeg_command.cpp job.cpp job_table.cpp transcoder.cpp ffmpeg_messages.cpp
  HEADERS ffmpeg_command.hpp transcoder.hpp
  INTERNAL ffmpeg_messages.hpp job.hpp job_table.hpp
  PUBLIC hearth::node_media hearth::node_support
  PRIVATE hearth::node_http hearth::node_sandbox fmt::fmt)
add_dependencies(hearth_node_transcode hearth-sandbox)
