title = Verkauf live
as-of = Stand
stale = Der Shop antwortet nicht. Diese Zahlen sind von der Uhrzeit oben.
income = Umsatz nach Erstattungen
places =
    { $count ->
        [one] { $count } Ticket
       *[other] { $count } Tickets
    }
span = { $start } bis { $end }
sold-over-time = Bisher verkauft
map = Der Saal: Gefüllte Plätze sind verkauft
map-more = Gefüllt: verkauft. Dasselbe steht auf dieser Seite in Zahlen.
by-category = Verkauft nach Kategorie
shared-places = Pässe, Tagestickets und Preisstufen können sich eine Kapazität teilen. Ihre verfügbaren Tickets lassen sich deshalb nicht addieren.
extras = Extras und Spenden
extra = Extra
extras-more = Sie zählen zum Umsatz, aber nicht als Tickets.
by-day = Verkäufe nach Tag
by-day-more = Gültige Tickets nach Kaufdatum.
no-days = Noch ist nichts verkauft.
category = Kategorie
day = Tag
tickets = Tickets
price = Preis
sold = Verkauft
held = Reserviert
free = Frei
earlier = Früher
empty-between = Alle, die jetzt warten, sind zwischen { $start } und { $end } eingelassen.
watch-tour = Die Phasen, ihre Warteschlangen und die Verkäufe aller Termine stehen auf einer Seite.
open-tour = Die ganze Tour ansehen
opens-after-phases = Dieser Wert gilt nach dem Ende der letzten Phase.
rate-outdated = Der Wert wurde nicht gespeichert, weil eine Verkaufsphase geendet hat oder hinzugekommen ist. Prüfen Sie unten den Warteraum.
attention = Handlungsbedarf
all-well = Kein Handlungsbedarf.
see-order = Zur Bestellung
see-first = Zur ersten Bestellung
not-ready = Der Shop kann gerade nicht sicher verkaufen. Wenden Sie sich an den Betreiber.
see-missing = Was fehlt
draw-waits = Die Verlosung wartet noch auf ihren öffentlichen Wert, deshalb wird niemand eingelassen.
ballot-waits = Eine technische Störung hat möglicherweise die Ziehung einer Verlosung gelöscht. Sie hat keine Gewinner, bis Sie über das weitere Vorgehen entscheiden.
decide-draw = Über die Ziehung entscheiden
see-draw = Zur Verlosung
large-group = { $count } Personen von einer E-Mail-Domain warten. Die meisten von ihnen werden hinter allen anderen eingereiht, wenn Sie die Domain nicht vor der Ziehung ausnehmen.
see-groups = Gruppen ansehen
suspicious-orders = Tickets in Bestellungen, die nach Weiterverkauf aussehen: { $count }. Mit ihnen geschieht nichts, bis Sie entscheiden.
see-review = Betrugsprüfung öffnen
payments-stuck = Bestellungen ohne endgültiges Ergebnis des Zahlungsanbieters: { $count }. Niemand zahlt doppelt.
refunds-failed = Gescheiterte Erstattungen: { $count }. Sie werden wiederholt.
refunds-wait = Erstattungen, die der Zahlungsanbieter später ausführt: { $count }. Vielleicht fehlt Geld auf Ihrem Konto dort.
payouts-owed = Bestellungen mit Erstattungen, die die Kasse auszahlen muss: { $count }.
chargebacks = Bestellungen mit einer Rückbuchung: { $count }. Antworten Sie beim Zahlungsanbieter darauf. Tickets gelten weiter, bis Sie sie erstatten.
payments-suspended = Bestellungen, deren Zahlung geprüft wird: { $count }. Ihre Tickets gelten, und ihre Erstattungen warten.
mails-refused = Abgelehnte E-Mails mit Tickets: { $count }. Fragen Sie nach der richtigen Adresse.
mails-wait = Tickets, die der E-Mailserver seit zehn Minuten nicht annimmt: { $count }. Käufer finden sie auch im Shop.
paused = Der Verkauf ist unterbrochen
paused-waiting =
    { $count ->
        [one] Unterbrochen, { $count } Person wartet
       *[other] Unterbrochen, { $count } Personen warten
    }
sells-out = Gegen { $time } ausverkauft
opens = Beginnt am { $date } um { $time }
sold-of = von { $count } verkauft
chart = Verkäufe seit Beginn: { $sold } von { $limit }
all-categories = Alle Kategorien
seat-map = Saalplan
last-minutes = Letzte 5 Minuten
since = Seit { $time }
admitted =
    { $count ->
        [one] Person eingelassen
       *[other] Personen eingelassen
    }
reserved = reserviert
paid = bezahlt
declined =
    { $count ->
        [one] abgelehnte Zahlung
       *[other] abgelehnte Zahlungen
    }
code-wait = Wartezeit auf Codes zur Anmeldung
refused =
    { $count ->
        [one] Anfrage vom Bot-Schutz abgewiesen
       *[other] Anfragen vom Bot-Schutz abgewiesen
    }
seconds = { $count } s
minutes = { $count } Min.
marked = (siehe Warnung)
nobody-paid = Seit { $count } Minuten hat niemand bezahlt
none-paid = Niemand bezahlt
few-paid = Nur wenige bezahlen
node-failed = Ein Server ist ausgefallen
codes-slow = Anmeldecodes kommen spät an
cause-node = Wahrscheinliche Ursache: ein ausgefallener Server.
node-failed-at = Um { $time } hat ein Server des Shops nicht mehr geantwortet.
advice-node = Informieren Sie den Betreiber des Shops. Unterbrechen Sie den Verkauf nur, wenn niemand mehr bezahlt.
cause-payments = Wahrscheinliche Ursache: Ihr Zahlungskonto.
were-declined = Der Zahlungsanbieter hat { $declined } von { $all } Zahlungen abgelehnt.
decline-reason = Letzter Grund: „{ $reason }“.
advice-payments = Bei einer Unterbrechung verliert niemand seinen Platz, während Sie das Konto prüfen.
check-account = Konto bei { $provider } prüfen
cause-codes = Wahrscheinliche Ursache: Ihr E-Mail-Server.
codes-wait = Die Wartezeit auf einen Anmeldecode beträgt { $duration }
advice-codes = Lassen Sie weniger Personen pro Minute ein, und bitten Sie den Betreiber des Shops, den E-Mail-Server zu prüfen.
cause-bots = Wahrscheinliche Ursache: der Bot-Schutz.
were-refused = Abgewiesene Anfragen in fünf Minuten: { $count }.
advice-bots = Vielleicht teilen sich viele Käufer eine Netzwerkadresse. Bitten Sie den Betreiber des Shops, die Grenzen und die Proxy-Einstellungen zu prüfen.
cause-reservations = Wahrscheinliche Ursache: Reservieren ist nicht möglich.
few-reserve = Weniger als ein Viertel der Eingelassenen hat Tickets reserviert.
advice-reservations = Prüfen Sie die Preise, die Kaufgrenzen und die verfügbaren Plätze.
cause-unknown = Ursache unbekannt.
few-pay = Weniger als ein Viertel der Eingelassenen hat bezahlt.
try-to-buy = Versuchen Sie, ein Ticket zu kaufen
apply = Übernehmen
rate-question = { $count } pro Minute sind viel mehr als bisher. Drücken Sie zum Bestätigen noch einmal Übernehmen.
served = Ihr Zahlungskonto bewältigt bis zu { $count }.
pause-keeps-positions = Die Reihenfolge bleibt erhalten, und reservierte Plätze können bezahlt werden.
pause-keeps-seats = Reservierte Plätze können auch während einer Unterbrechung bezahlt werden.
message = Nachricht an alle Wartenden
show-message = Nachricht anzeigen
showing-since = Angezeigt seit { $time }
remove = Entfernen
no-message = Geben Sie reinen Text mit höchstens 200 Zeichen ein.
stop-reloading = Vor dem Tippen das Neuladen dieser Seite anhalten
