"""The web app in Chromium. These files start the programs, and web/tests has the steps."""
