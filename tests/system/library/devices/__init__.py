"""What phones, cameras, discs and their programs really write."""
