# events: the spool of a server's event dump, and the objects that it ships.
hearth_layer(event_machines FOLDER actors/events
  SOURCES event_line.cpp event_object.cpp spool_machine.cpp
  HEADERS event_line.hpp event_object.hpp spool_machine.hpp
  PUBLIC hearth::machines
  PRIVATE fmt::fmt)
