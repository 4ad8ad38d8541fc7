"""The parts of pages_bench.py."""
