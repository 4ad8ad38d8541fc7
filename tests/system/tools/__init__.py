"""The project's own scripts for linting, testing and checking the pages."""
