title = Warteliste
about = Ist eine Veranstaltung ausverkauft, können sich Personen für zurückgegebene Tickets vormerken lassen. Sie bekommen sie der Reihe nach angeboten, und niemand sonst kann diese Plätze inzwischen kaufen. Der Warteraum, in dem Personen vor der Platzwahl warten, ist etwas anderes.
nobody = Niemand wartet.
waiting =
    { $people ->
        [one] { $people } wartet
       *[other] { $people } warten
    } { $count ->
        [one] auf { $count } Ticket
       *[other] auf { $count } Tickets
    }
offered = { $count } mit reservierten Plätzen
offers = Angebote insgesamt: { $count }
sold = Tickets verkauft: { $count }
rules = Regeln
answer = Zahlungsfrist
answer-more = Kurz vor der Veranstaltung ist es weniger, aber mindestens 30 Minuten, damit noch andere drankommen.
closes = Die Liste schließt vor der Veranstaltung um
minutes =
    { $count ->
        [one] { $count } Minute
       *[other] { $count } Minuten
    }
hours =
    { $count ->
        [one] { $count } Stunde
       *[other] { $count } Stunden
    }
days =
    { $count ->
        [one] { $count } Tag
       *[other] { $count } Tage
    }
save = Speichern
saved = Gespeichert.
close = Liste schließen
close-more = Niemand kann sich mehr eintragen, und frei gewordene Tickets kann jeder kaufen. Die Personen behalten ihren Platz in der Reihe, falls Sie die Liste wieder öffnen.
is-closed = Die Liste ist geschlossen.
open = Liste öffnen
people = Personen auf der Liste
people-more = Tickets gehen an die erste Person, zu deren Wunsch sie passen.
no-name = Ohne Namen
tickets = Tickets: { $count }
together = nebeneinander
accessible = Rollstuhlplatz
joined = Eingetragen am { $time }
offered-until = Plätze reserviert bis { $time }
next = Nächste Seite
close-question = Die Warteliste schließen? Verfügbare Tickets gehen in den freien Verkauf.
