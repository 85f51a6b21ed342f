passed-on = Dieses Ticket wurde weitergegeben.
resold = Dieses Ticket wurde weiterverkauft.
returned = Dieses Ticket wurde zurückgegeben.
none-left = Sie haben diese Tickets nicht mehr
nothing-to-show = Es gibt keinen Code mehr für den Einlass.
later = Der Ticketcode ist ab { $time } verfügbar.
later-more = Ihre Bestellung ist bestätigt. Ihre Tickets erhalten Sie am { $time }, rechtzeitig zur Veranstaltung, hier und per E-Mail. Sie müssen nichts weiter tun.
