"""Outside services, with stand-ins for them."""
