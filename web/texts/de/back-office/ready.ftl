title = Bereit für den Verkauf?
yes = Bereit für den Verkauf? Ja
to-fix =
    { $count ->
        [one] Bereit für den Verkauf? { $count } Punkt ist offen
       *[other] Bereit für den Verkauf? { $count } Punkte sind offen
    }
own-sale = Der Verkauf
opens = { $sale } beginnt am { $day } um { $time }.
opens-in = { $sale } beginnt am { $day } um { $time }, in { $days } Tagen.
has-opened = { $sale } hat begonnen.
checked = Geprüft um { $time }.
people = Erwartete Personen
people-assumed = Angenommen
check = Prüfen
not-saved = Diese Zahlen sind noch nicht gespeichert. Drücken Sie Prüfen, um sie zu behalten.
minutes =
    { $count ->
        [one] Etwa { $count } Minute
       *[other] Etwa { $count } Minuten
    }
hours = Etwa { $count } Stunden
to-sell-out = bis zum Ausverkauf
not-selling-out = Voraussichtlich nicht ausverkauft
odds = { $some } von { $all }
get-tickets = Personen erhalten Tickets
everyone = Alle
can-get-tickets = können Tickets erhalten
no-tickets = Keine Tickets
by-admission = Bei { $tickets } Tickets und { $rate } eingelassenen Personen pro Minute.
by-payments = Bei { $tickets } Tickets und { $rate } Personen pro Minute, die das Zahlungskonto erlaubt.
by-emails = Bei { $tickets } Tickets und { $rate } Personen pro Minute, die der E-Mail-Server erlaubt.
by-machine = Bei { $tickets } Tickets und { $rate } Personen pro Minute, die der Rechner erlaubt.
assumptions = Angenommen: { $percent } von ihnen kaufen, je { $each }.
verdict = Ergebnis
subject = Prüfung
found = Befund
to-do = Was zu tun ist
fix = Beheben
risk = Risiko
ready = Bereit
nothing = Nichts
verify-at-turn = Kurz vor dem Einlass bestätigen
verify-on-joining = Beim Anstellen bestätigen
backups = Zu den Sicherungen
live = Zur Live-Seite
partial = Die übrigen Prüfungen, etwa Schlüssel, Sicherungen und Zertifikat, sehen nur die Admins des Shops.
rehearse = Den Verkauf proben
rehearse-more = Dieser Befehl startet eine Kopie des Verkaufs mit simuliertem Andrang, getrennt vom echten Shop. Es fließt kein Geld, und es wird keine E-Mail gesendet.
copy = Kopieren
copied = Kopiert
