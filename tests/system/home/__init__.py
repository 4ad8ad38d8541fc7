"""Running a home: its first run, addresses, certificates, settings and backups."""
