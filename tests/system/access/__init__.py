"""Who may see what: logins, links, shares and the persons of a family."""
