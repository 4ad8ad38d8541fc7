@0xe1c7a94b3d5f2860;
# The annotations from which generate_codecs.py writes the codecs. Their texts are C++ names in the
# namespace `hearth`. A field is copied to and from the member that has its name in snake case.

# ---- on a file ----

annotation namespace(file) :Text;  # Where the C++ types of its structs and enums are.
annotation include(file) :Text;    # A header in messages/ with those types or bounds. Repeatable.

# ---- on a struct ----

annotation message(struct) :Void;      # It has `pack`, `unpack`, `encode` and `decode`.
annotation record(struct) :Void;       # It has `encode` and `decode`.
annotation handWritten(struct) :Void;  # A `*_codec.cpp` defines `write` and `read`, with bounds.
annotation sharesKind(struct) :Void;   # It is another form of the message whose kind it has.
annotation noCodec(struct) :Void;      # It has no C++ type. Hand-written code reads its fields.

# The C++ type of a struct or enum that is named differently there. On an integer field, the enum
# that it is cast to without a check.
annotation type(struct, enum, field) :Text;

# ---- on a field ----

# Text, Data and List need a bound. A List(Data) holds ids, so it needs both `max` and `id`.
annotation max(field) :Text;        # The constant that bounds its bytes or elements.
annotation id(field) :Text;         # The FixedBytes type whose size it has.
annotation idOrEmpty(field) :Text;  # As `id`, but a zero id is written as empty data.
annotation path(field) :Void;       # A std::string of at most `limits::path_bytes_max` raw bytes.

annotation omitEmpty(field) :Void;  # It is absent if the member is empty, zero or the default.
annotation optional(field) :Void;   # The member is a std::optional, and absent means no value.
annotation member(field) :Text;     # The member, if it is named differently, such as "disk.key".
