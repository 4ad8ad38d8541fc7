"""Screens, DLNA devices and visits."""
