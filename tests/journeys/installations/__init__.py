"""Hearth where people install it: the parts of the journeys platforms and desktop."""
