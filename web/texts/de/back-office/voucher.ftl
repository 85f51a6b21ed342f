title = Aktionscodes
none = Noch keine Aktionscodes.
new = Neuer Aktionscode
who = Codes
common = Ein Code für alle
common-more = Für Plakat oder Newsletter.
single = Einmalcodes
single-more = Jeder gilt einmal. Sie bekommen sie als Liste.
code = Code
code-more = Etwa SCHULE27
count = Anzahl der Codes
name = Interne Bezeichnung
name-more = Das sehen nur Sie.
gives = Rabatt pro Ticket
amount = Fester Betrag
share = Prozentualer Rabatt
fixed = Festpreis
nothing = Kein Rabatt
value = Wert
value-more = Etwa 10, oder 0 als fester Preis für Freikarten
where- = Nur für
where-more = Ohne Auswahl: alle Kategorien.
kept = Schaltet gesperrte Plätze frei
kept-row =
    { $count ->
        [one] { $count } Platz
       *[other] { $count } Plätze
    }
tickets = Tickets insgesamt
each = Tickets pro Person
from = Presale ab
from-more = Bevor der Verkauf für alle beginnt.
until = Bis
further = Tickets und Zeiten
per-date = Limits gelten je Termin, und jeder Termin hat eigene Einmalcodes.
create = Aktionscode anlegen
end = Beenden
end-sure = { $code } beenden? Käufer können den Code dann nicht mehr einlösen.
resume = Reaktivieren
resume-label = { $code } reaktivieren
ended-more = Der Aktionscode ist beendet. Bisherige Bestellungen behalten ihren Preis. Unten können Sie ihn reaktivieren.
list = Codes herunterladen
full-price = Kein Rabatt
only = nur { $categories }
opens =
    { $count ->
        [one] schaltet { $count } gesperrten Platz frei
       *[other] schaltet { $count } gesperrte Plätze frei
    }
early = ab { $time }
ends = bis { $time }
ended = beendet
used = { $count } eingelöst
left = { $count } übrig
costs = Das kostet Sie höchstens { $amount }.
link = Dieser Link löst den Code automatisch ein:
created = Der Aktionscode gilt ab jetzt.
code-taken = Diesen Aktionscode gibt es schon. Ist er beendet, können Sie ihn reaktivieren.
code-short = Mindestens vier Buchstaben oder Ziffern, höchstens 32 Zeichen.
no-value = Ein Betrag, etwa 10 oder 12,50.
no-share = Prozent von 1 bis 100.
no-use = Legen Sie einen Rabatt, Plätze oder einen Presale fest.
too-late = Vor dem Beginn des Verkaufs für alle.
too-many = Eine Veranstaltung hat höchstens 200 Aktionscodes.
where-areas = Ohne Auswahl: alle Tickets, die jeder kaufen kann. Für Extras und für Tickets, die einen Aktionscode brauchen, gilt der Code nur, wenn Sie sie ankreuzen.
