"""Scanning: what a home finds on its disks, and how it follows changes."""
