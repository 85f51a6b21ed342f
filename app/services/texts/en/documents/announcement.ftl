### Translated texts that are added to an announcement.

# Variables: $organizer, $event
why = { $organizer } sent this announcement to all ticket holders for { $event }.
your-tickets = Your tickets
