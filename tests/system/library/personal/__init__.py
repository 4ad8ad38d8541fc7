"""Marks, playlists, imports and their limits."""
