title = Auf Ihrer eigenen Website
event-more = Kopieren Sie diese Zeile in Ihre Seite. Sie wird ein Button, der hierher führt und sagt, wann der Verkauf beginnt oder dass alles verkauft ist.
events-more = Fügen Sie diese Zeile in Ihre Website ein. Sie zeigt einen Button zum Shop und eine stets aktuelle Liste Ihrer nächsten Veranstaltungen.
html = HTML
copy = Kopieren
copied = Kopiert
no-address = Der Betreiber dieses Shops muss zuerst dessen Adresse einstellen (public_url).
tickets = Tickets
