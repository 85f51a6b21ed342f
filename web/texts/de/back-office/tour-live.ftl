on-sale-since = Im Verkauf seit { $time }.
is-paused = Die Phase ist unterbrochen.
sells-out = { $name }: gegen { $time } ausverkauft
opens = { $name } beginnt am { $date } um { $time }
has-sold = { $name }: { $count } verkauft
of-capacity = von { $count }
sold-in-tour = verkauft, ganze Tour
sold-in-own = verkauft, Ihre Termine
ended-on = Beendet am { $date }
until = Bis { $time }
without-end = Solange die Termine im Verkauf sind
share = { $share } % der Plätze
all-seats = Alle übrigen Plätze
by-ballot = per Verlosung
for-everyone = für alle
with-shared-code = gemeinsamer Code
with-single-code = Einmalcode
with-member-number = Mitgliedsnummer
for-listed-addresses = gelistete E-Mail-Adressen
registered = { $count } registriert
limit =
    { $count ->
        [one] { $count } Ticket in dieser Phase
       *[other] { $count } Tickets in dieser Phase
    }
sold-in-phase = { $count } in dieser Phase verkauft
people-waiting =
    { $count ->
        [one] Person wartet
       *[other] Personen warten
    }
people-registered =
    { $count ->
        [one] Person registriert
       *[other] Personen registriert
    }
likely = Wartend, gute Chancen
maybe-late = Wartend, vielleicht zu spät
not-admitted = Nicht eingelassen
about = etwa { $count }
seats = { $available } verfügbar, { $reserved } reserviert.
pause = Phase unterbrechen
pause-question = „{ $name }“ für alle Termine unterbrechen? Bis Sie die Phase fortsetzen, wird niemand eingelassen.
pause-more = Für alle Termine. Die Reihenfolge bleibt erhalten, und reservierte Plätze können bezahlt werden.
resume = Phase fortsetzen
pause-tour = Tour unterbrechen
pause-tour-question = Den Verkauf aller Termine unterbrechen? Bis Sie ihn fortsetzen, kann niemand reservieren.
resume-tour = Tour fortsetzen
by-night = Verkauft nach Termin
outside-phases = Außerhalb der Phasen
other-phases = Andere Phasen
phase-limit = Grenze dieser Phase
city = Ort
available = Verfügbar
available-now = Jetzt verfügbar
revenue = Umsatz
none = Keine
without-date = Ohne Datum
whole-tour = Ganze Tour
own-nights = Ihre Termine
sources = Quellen
source = Quelle
all-sources = Alle Quellen und Links
all-nights = Alle Termine
visits = Besuche
more-sources = { $count } weitere Quellen
no-source = Ohne Quelle
ballot-sources = Gewinner, die dem Link ihrer E-Mail folgen, zählen zu „Ohne Quelle“.
sources-by-night = Jeder Termin hat einen eigenen Bericht mit Umsatz, Aktionscodes und Downloads.
