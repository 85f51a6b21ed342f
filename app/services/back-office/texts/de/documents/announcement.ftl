why = { $organizer } sendet diese Mitteilung an alle, die Tickets für { $event } haben.
your-tickets = Ihre Tickets
labelled = { $label }: { $value }
