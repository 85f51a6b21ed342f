printed = Dieses Ticket wurde an der Kasse gedruckt. Am Einlass gilt nur das gedruckte Ticket.
changes = Der Ticketcode ändert sich alle 30 Sekunden, Screenshots sind daher ungültig. Ohne Smartphone druckt die Kasse Ihr Ticket aus. Apple Wallet unterstützt diese Codes nicht.
