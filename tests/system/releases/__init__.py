"""What earlier releases stored and speak, with today's program."""
