"""Accounts, and the directories that replicate them."""
