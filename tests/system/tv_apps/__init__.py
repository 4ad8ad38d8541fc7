"""Jellyfin apps on TVs, and conversions that are too slow."""
