# visit: which devices a visit serves, and when it is over.
hearth_layer(visit_policy FOLDER actors/visit
  SOURCES visit_policy.cpp
  HEADERS visit_policy.hpp
  PUBLIC hearth::machines
  PRIVATE fmt::fmt)
