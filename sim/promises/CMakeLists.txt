# sim/promises: what is promised to people, one checker a promise.
hearth_layer(sim_promises FOLDER sim
  SOURCES
    promises/account_order.cpp promises/account_record.cpp promises/admission.cpp
    promises/agreement.cpp
    promises/blindness.cpp promises/checkers.cpp promises/closing.cpp promises/content.cpp
    promises/convergence.cpp promises/durability.cpp promises/forks.cpp
    promises/error_lines.cpp promises/group_copy.cpp promises/metering.cpp promises/ownership.cpp
    promises/presence_watch.cpp promises/recovery.cpp promises/scene.cpp
    promises/share_record.cpp promises/sharing.cpp
    promises/standby.cpp promises/standing.cpp promises/succession.cpp
    promises/tickets.cpp
    promises/profiles.cpp promises/overload.cpp
    promises/entitlements.cpp promises/fault_reach.cpp promises/home_contact.cpp
    promises/home_doors.cpp promises/list_renewal.cpp promises/offline_grace.cpp
    promises/quotas.cpp promises/shelf.cpp promises/grant_record.cpp
    promises/stored_events.cpp promises/stored_objects.cpp promises/parking.cpp
    promises/dormancy.cpp
  HEADERS
    promises/account_record.hpp promises/checker.hpp promises/presence_watch.hpp
    promises/scene.hpp
    promises/share_record.hpp
    promises/entitlements.hpp promises/fault_reach.hpp promises/grant_record.hpp
    promises/home_contact.hpp promises/quotas.hpp promises/shelf.hpp
    promises/group_copy.hpp
  INTERNAL promises/checkers.hpp
  PUBLIC hearth::sim_world hearth::sim_check
  PRIVATE fmt::fmt)
