"""The edge, through which browsers reach a home."""
