"""The longer checks of the journey `films`."""
