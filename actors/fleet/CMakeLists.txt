# fleet: the machines by which super-peers and edges join with a token, and leave again.
hearth_layer(fleet_machines FOLDER actors/fleet
  SOURCES fleet_machine.cpp join_machine.cpp list_changes.cpp member_timing.cpp roster_machine.cpp
  HEADERS fleet_machine.hpp join_machine.hpp list_changes.hpp member_timing.hpp roster_machine.hpp
  PUBLIC hearth::machines)
