skip = Zum Inhalt
my-tickets = Meine Tickets
account = Konto
organizer = Veranstalter
sign-in = Anmelden
try-again = Jetzt noch einmal versuchen
all-events = Alle Veranstaltungen
reference = Kennung für Rückfragen:
events = Programm
more-events = Weitere Veranstaltungen
no-events = Zurzeit keine Veranstaltungen
no-events-more = Zurzeit ist nichts im Verkauf. Die nächsten Veranstaltungen erscheinen auf dieser Seite.
calendar = Kalender
from-month = Ab
any-month = Heute
sign-tickets = Tickets
sign-later = Noch nicht im Verkauf
more-about = Mehr dazu
search = Suchen
search-hint = Name, Ort oder Stadt
nothing-found = Zu Ihrer Suche wurde keine Veranstaltung gefunden.
sold-out = Ausverkauft
paused = Verkauf unterbrochen
closed = Verkauf beendet
event-cancelled = Abgesagt
few-left =
    { $count ->
        [one] Noch { $count } Ticket
       *[other] Noch { $count } Tickets
    }
price-range = { $min } bis { $max }
free-or-up-to = kostenlos oder bis { $price }
on-sale-from = Verkauf ab
sale-of = Verkaufsstart: { $event }
opening-by-lot = Wer bis dahin im Warteraum ist, erhält einen zufälligen Platz in der Warteschlange. Früher da zu sein, bringt keinen Vorteil.
opening-first-come = Verkauft wird in der Reihenfolge, in der Tickets gewählt werden.
instead-of = { $new } (statt { $old })
doors = Einlass ab { $time }.
ends = Ende { $time }.
age =
    { $age ->
        [one] Ab { $age } Jahr.
       *[other] Ab { $age } Jahren.
    }
hall-plan = Saalplan
prices = Preise
left = noch { $count }
and-more =
    { $count ->
        [one] { $sections } und { $count } weiterer Bereich
       *[other] { $sections } und { $count } weitere
    }
with-code = Aktionscode:
less = { $discount } Rabatt
any-for = Jedes Ticket für { $price }
free-tickets = Freikarten
fees-included = Alle Preise inkl. Gebühren.
companion-who = { $type }: für eine Person, die jemanden im Rollstuhl begleitet. Zu jedem Rollstuhlplatz gibt es eines.
limit =
    { $count ->
        [one] Bis zu { $count } Ticket pro Person.
       *[other] Bis zu { $count } Tickets pro Person.
    }
refund-rules = Rückgabe, Weitergabe und Weiterverkauf
ask-to-return = Zur Rückgabe wenden Sie sich an: { $seller }.
sold-by = Ticketverkauf durch
choose-seats = Plätze wählen
choose-tickets = Tickets wählen
reserved = Reserviert
none-free = Zurzeit keine Tickets verfügbar
to-your-seats = Zu Ihren reservierten Tickets
look-again = Erneut prüfen
look-again-hint = Reservierte Tickets, die niemand bezahlt, werden nach einigen Minuten wieder frei.
sign-in-now = Jetzt anmelden
sign-in-now-hint = Das dauert nur eine Minute und spart später Zeit.
ready = Sie sind angemeldet.
ready-more = Kommen Sie zum Verkaufsstart auf diese Seite zurück.
waiting-room = Warteraum
join-queue = In den Warteraum
join-queue-hint = Sie erhalten einen Platz in der Warteschlange, unabhängig vom Gerät.
you-are-in = Sie sind im Warteraum
drawn-by-lot = Die Reihenfolge wird zum Verkaufsstart ausgelost, unabhängig davon, wann Sie gekommen sind. Lassen Sie diese Seite offen, oder kommen Sie mit demselben Konto wieder.
joined =
    { $count ->
        [one] { $count } Person ist hier.
       *[other] { $count } Personen sind hier.
    }
people-ahead =
    { $count ->
        [one] Person ist vor Ihnen
       *[other] Personen sind vor Ihnen
    }
you-are-next = Gleich sind Sie dran
your-turn = An der Reihe
wait-pattern =
    { $max ->
        [one] in { $min } bis { $max } Minute
       *[other] in { $min } bis { $max } Minuten
    }
wait-soon = in weniger als 2 Minuten
wait-soon-and-pay = in weniger als 2 Minuten. Legen Sie Ihre Karte bereit.
wait-unknown = noch nicht bekannt
tickets-left = Wird es noch Tickets geben?
odds-in-20 = { $chance }: { $count } von 20
odds-good = Sehr wahrscheinlich
odds-fair = Vielleicht
odds-poor = Wahrscheinlich nicht
your-number = Sie sind Nummer { $position } in der Warteschlange.
keep-page = Lassen Sie diese Seite offen, oder kommen Sie mit demselben Konto wieder.
choose-until = Sie sind dran. Sie können wählen bis
how-many = Wie viele Tickets?
change-count = Tickets ändern
highest-price = Höchstpreis pro Ticket
any-price = Jeder Preis
accessible = Darunter ein Rollstuhlplatz
find-seats = Bestplätze finden
choose-yourself = Oder selbst wählen
map = Saalplan
list = Liste
zoom-in = Vergrößern
zoom-out = Verkleinern
whole-hall = Ganzer Saal
close-map = Saalplan schließen
map-help = Saalplan. Dieselben Plätze finden Sie auch in der Liste.
tap-seats = Tippen Sie auf einen Block und dann auf die gewünschten Plätze.
row = Reihe
seat = Platz
wheelchair = Rollstuhlplatz
companion = für eine Begleitperson
restricted-view = eingeschränkte Sicht
extra-legroom = mehr Beinfreiheit
many-seats =
    { $count ->
        [one] { $count } Ticket, { $price }
       *[other] { $count } Tickets, { $price }
    }
take-these = Plätze reservieren
tickets =
    { $count ->
        [one] { $count } Ticket
       *[other] { $count } Tickets
    }
replaced-by-choice = Diese Plätze sind unten markiert. Tippen Sie auf einen Platz, um ihn zu entfernen oder hinzuzufügen.
back-to-found = Zurück zu diesen Plätzen
continue-to-payment = Weiter zur Zahlung
continue-to-tickets = Weiter zu den Tickets
sign-in-next = Danach melden Sie sich an. Erst dann sind die Tickets für Sie reserviert.
no-single-seats = Bitte lassen Sie neben Ihren Plätzen keinen einzelnen Platz frei.
stays-alone = { $seat } bliebe einzeln frei.
only-accessible = Nur Rollstuhlplätze und Plätze für Begleitpersonen
only-full-view = Ohne eingeschränkte Sicht
your-seats = Ihre Plätze
found = Diese Plätze haben wir für Sie gefunden
keep-these = Plätze übernehmen
show-others = Andere Plätze zeigen
choose-myself = Selbst wählen
enter-by = Ihr Eingang: { $door }.
line-is-way = Die Linie zeigt den Weg von dort.
tickets-each =
    { $count ->
        [one] { $count } Ticket, { $price }
       *[other] { $count } Tickets, je { $price }
    }
found-in-hall = Ihre Plätze im Saalplan
no-others = Es sind keine vergleichbaren Plätze verfügbar.
still-yours = Diese bleiben für Sie reserviert.
free-instead = In der Nähe noch frei: { $seats }.
instead = Bei diesen bleibt keiner übrig: { $seats }.
seats-each = { $seats }, je { $price }
and = und
reserve-again = Sie können in { $count } min wieder reservieren.
at-most = Sie können höchstens { $count } auswählen.
more-tickets = Sie können noch { $count } auswählen.
nothing-chosen = Keine Plätze gewählt.
nothing-chosen-more = Wählen Sie Plätze in der Liste, oder lassen Sie uns welche finden.
event-changed = Die Veranstaltung wurde geändert.
event-changed-more = Jetzt gilt: { $details }. Wählen Sie noch einmal, wenn es Ihnen noch passt.
event-changed-checkout = Bitte prüfen Sie die neuen Angaben, bevor Sie fortfahren: { $details }.
pay-title = Bestellung abschließen
for-whom = Ticketart
update-price = Preis aktualisieren
new-price = Mit den Ticketarten hat sich der Preis geändert. Bitte sehen Sie ihn sich an, bevor Sie bezahlen.
companion-only = Zu jedem Rollstuhlplatz in der Bestellung gehört ein Ticket für eine Begleitperson.
type-retired = Diese Ticketart wird nicht mehr verkauft. Bitte eine andere wählen.
declined = Die Zahlung hat nicht geklappt.
declined-more = Es wurde nichts abgebucht, und Ihre Tickets bleiben reserviert. Versuchen Sie es noch einmal, oder wählen Sie eine andere Zahlungsart.
last-attempt = Das ist der letzte Versuch.
test-cards = Testkarte
test-cards-more = Dieser Shop benutzt einen Testanbieter. Es wird kein Geld abgebucht.
card-good = Karte, die angenommen wird
card-declined = Karte, die abgelehnt wird
card-confirmed = Karte, bei der die Bank nachfragt
form-needs-script = Das Zahlungsformular braucht JavaScript. Die Kartendaten gehen vom Formular an den Zahlungsanbieter, nicht an diesen Shop.
below-minimum = Der Mindestbetrag für Online-Zahlungen ist { $amount }. Bitte wenden Sie sich an den Veranstalter.
no-online-payment = In diesem Shop ist keine Online-Zahlung möglich.
no-online-payment-more = Es wurde nichts abgebucht. Bitte wenden Sie sich an den Veranstalter, wenn hier keine andere Zahlungsart angeboten wird.
only-bank-transfer = Tickets für diese Veranstaltung werden per Überweisung bezahlt.
only-at-organizer = Bitte wenden Sie sich für den Ticketkauf an den Veranstalter.
test-mode = Testmodus:
test-mode-more = Online-Zahlungen buchen kein Geld ab. Testtickets werden ungültig, wenn der Shop live geht.
confirm-title = Bestätigen Sie die Zahlung bei Ihrer Bank
confirm-more = Sie haben bis { $time } Zeit. Ihre Tickets bleiben reserviert, und vorher wird nichts abgebucht.
confirm-go = Weiter zu Ihrer Bank
confirm-other = Zahlungsart ändern
confirm-open = Verbindung zu Ihrer Bank…
redirect-hint = Ihre Zahlungsart wählen Sie auf der nächsten Seite bei unserem Zahlungsanbieter.
redirect-title = Schließen Sie Ihre Zahlung ab
redirect-more = Ihre Tickets bleiben reserviert, solange die Zahlungsseite gültig ist. Wenn Sie gerade bezahlt haben, erscheinen sie gleich hier.
redirect-go = Weiter zur Zahlung
other-account = Diese Zahlungsart ist gerade nicht verfügbar. Es wurde nichts abgebucht. Bitte geben Sie Ihre Zahlung erneut ein.
# § 312j Abs. 3 BGB: Die Schaltfläche trägt nichts als diese Wörter, also auch keinen Betrag.
pay =
    { $amount ->
       *[other] Zahlungspflichtig bestellen
    }
still-asking = Zahlung läuft…
free-title = Ihre Tickets
get-tickets = Kostenlos bestellen
getting-tickets = Tickets werden erstellt…
getting-tickets-more = Diese Seite zeigt sie gleich. Sie können sie schließen und finden die Tickets unter Meine Tickets.
you-buy-from = Sie kaufen bei: { $seller }.
terms-of-seller = Es gelten die AGB von { $seller }.
terms-of-shop = Es gelten die AGB dieses Shops.
tickets-go-to = Die Tickets gehen an
change-address = E-Mail-Adresse ändern
address-not-changed = Diese Tickets können nicht auf diese E-Mail-Adresse übertragen werden. Sie sind weiter für Sie reserviert.
free = Kostenlos
complimentary = Freikarte
give-back = Reservierung aufheben
reservation-changed = Ihre Reservierung wurde geändert. Dies ist der aktuelle Stand.
office-changes = Um diese Reservierung zu ändern, wenden Sie sich an die Kasse.
release-all = Ja, alle Tickets freigeben
other-seats = Andere Plätze wählen
unpaid-pause = Wenn Sie wiederholt reservieren, ohne zu kaufen, oder eine Reservierung mit der Höchstzahl an Tickets verfallen lassen, können Sie erst nach einer Wartezeit wieder reservieren.
yours-until = Reserviert bis
time-left = Verbleibende Zeit
minutes-left =
    { $count ->
        [one] noch { $count } Minute
       *[other] noch { $count } Minuten
    }
seconds-left = noch { $time }
total = Gesamt (inkl. Gebühren)
asking-bank = Ihre Zahlung wird verarbeitet
asking-bank-more = Sobald die Bank geantwortet hat, zeigt diese Seite Ihre Tickets. Sie können sie schließen und finden die Tickets unter Meine Tickets.
expired = Ihre Reservierung ist abgelaufen
failed = Die Bestellung ist fehlgeschlagen
failed-more = Es wurde nichts abgebucht. Ein vorgemerkter Betrag wird automatisch wieder freigegeben.
cancelled = Ihre Reservierung wurde aufgehoben
cancelled-more = Es wurde nichts abgebucht.
is-cancelled = Die Veranstaltung ist abgesagt.
is-cancelled-more = Die Tickets sind nicht mehr gültig. Der Kaufpreis wird auf das ursprüngliche Zahlungsmittel erstattet.
refunded = Diese Bestellung wurde erstattet
returned = Diese Tickets wurden zurückgegeben
exchanged = Diese Tickets wurden umgetauscht
tickets-void = Die Tickets sind nicht mehr gültig.
still-free = Noch verfügbar: { $seats }.
no-longer-free = Einige dieser Plätze sind nicht mehr verfügbar: { $seats }.
free-soon = Gleich wieder im Verkauf: { $seats }.
find-others = Andere Plätze finden
same-seats = Erneut reservieren
you-have-seats = Ihre Tickets sind gebucht
you-have-extras = Ihre Bestellung ist bestätigt
charged = { $amount } wurden bezahlt.
partly-returned = Sie haben { $paid } bezahlt und bekommen davon { $refund } zurück.
show-code = Zeigen Sie Ihr Ticket am Einlass auf dem Smartphone oder ausgedruckt vor.
a-ticket = Das ist ein Ticket
ticket-code = Ticketcode
ticket-void = Dieses Ticket ist nicht mehr gültig.
position = { $number } von { $count }
way = Der Weg vom Eingang zum Platz
tickets-pdf = Tickets als PDF
to-calendar = In den Kalender
to-apple-wallet = Zu Apple Wallet hinzufügen
to-google-wallet = Zu Google Wallet hinzufügen
mail-again = Noch einmal per E-Mail senden
mailed = Wir senden Ihnen Ihre Tickets.
undeliverable = Die E-Mail mit Ihren Tickets konnte nicht zugestellt werden. Speichern Sie sie hier.
tickets-appear = Ihre Tickets erscheinen hier kurz nach dem Kauf.
no-coming-tickets = Sie haben keine Tickets für kommende Veranstaltungen.
show-codes = Tickets anzeigen
continue-order = Weiter
to-payment = Weiter zur Zahlung
not-valid = Abgesagt, zurückgegeben und weitergegeben
tickets-gone = Sie haben diese Tickets nicht mehr
tickets-gone-more = Sie haben sie weitergegeben, verkauft oder zurückgegeben.
other-dates = Weitere Termine
resold = aus dem Weiterverkauf
tickets-returned = Tickets zurückgegeben
past = Vergangene ({ $count })
kept = Auf diesem Telefon gespeichert:
kept-more = Spätere Änderungen werden offline nicht angezeigt.
opens-offline = Auch offline verfügbar.
list-incomplete = Gerade eben gekaufte Tickets können hier noch fehlen.
order-pending = Reserviert, noch nicht bezahlt
order-unconfirmed = Reserviert, noch nicht bestätigt
order-processing = Ihre Zahlung wird verarbeitet
development-mailbox = Postfach für die Entwicklung
files = Angehängt:
signed-in = Sie sind angemeldet
continue- = Weiter
buyer-name = Ihr Name (optional)
buyer-name-hint = Damit findet die Kasse Ihre Bestellung, wenn Sie anrufen. Wir speichern ihn in Ihrem Konto.
other-unpaid = Sie haben eine weitere unbezahlte Reservierung:
