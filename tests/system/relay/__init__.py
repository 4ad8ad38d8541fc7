"""Streams through super-peers and on direct paths."""
