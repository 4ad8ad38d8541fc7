"""Tags, disc images, converted sound and the Subsonic API."""
