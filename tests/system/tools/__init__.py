"""The project's own scripts for linting and testing."""
