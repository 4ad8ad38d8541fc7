"""The library, in the subjects of actors/library."""
