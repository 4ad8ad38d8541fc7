# transcode: FFmpeg jobs that make the audio and video renditions of a file.
hearth_layer(node_transcode FOLDER nodes/home/transcode
  SOURCES ffmpeg_input.cpp picture_filters.cpp
    mp4_format.cpp ts_format.cpp segment_cutter.cpp segment_order.cpp open_gop.cpp
    pause_filler.cpp silent_frame.cpp
    ffmpeg_command.cpp job.cpp job_table.cpp transcoder.cpp ffmpeg_messages.cpp
    music_command.cpp music_layout.cpp music_tags.cpp turns.cpp ffmpeg_process.cpp
  HEADERS ffmpeg_command.hpp transcoder.hpp music_command.hpp music_layout.hpp
    turns.hpp segment_cutter.hpp segment_format.hpp open_gop.hpp pause_filler.hpp silent_frame.hpp
  INTERNAL picture_filters.hpp ffmpeg_input.hpp segment_order.hpp
    ffmpeg_messages.hpp job.hpp job_table.hpp music_tags.hpp nal_editor.hpp ffmpeg_process.hpp
  PUBLIC hearth::node_media hearth::node_support
  PRIVATE hearth::node_http hearth::node_sandbox hearth::node_scan fmt::fmt)
add_dependencies(hearth_node_transcode hearth-sandbox)
