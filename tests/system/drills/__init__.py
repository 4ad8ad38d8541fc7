"""Drills and stress runs on real processes."""
