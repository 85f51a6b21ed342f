have-code = Aktionscode eingeben
title = Ihr Aktionscode
code = Aktionscode
use- = Einlösen
remove = Entfernen
saved = { $code }: { $amount } Rabatt.
counts-for = Der Aktionscode gilt für { $count } Ihrer Tickets.
only = Nur für { $categories }.
kept =
    { $count ->
        [one] Dieser Aktionscode schaltet { $count } Platz frei.
       *[other] Dieser Aktionscode schaltet { $count } Plätze frei.
    }
early = Ihr Presale beginnt { $time }, vor dem allgemeinen Vorverkauf.
until = Gültig bis { $time }.
each =
    { $count ->
        [one] Bis zu { $count } Ticket.
       *[other] Bis zu { $count } Tickets.
    }
at-payment = Den Preis sehen Sie vor dem Bezahlen.
to-event = Zur Veranstaltung
too-many = Zu viele ungültige Aktionscodes. Versuchen Sie es in ein paar Minuten noch einmal.
unknown = Dieser Aktionscode ist ungültig. Bitte prüfen Sie die Schreibweise.
over = Dieser Aktionscode ist abgelaufen.
used-up = Dieser Aktionscode hat sein Einlöselimit erreicht.
not-here = Dieser Aktionscode gilt nicht für diese Tickets.
needed = Diese Tickets wurden mit einem Aktionscode reserviert, der nicht entfernt oder ersetzt werden kann.
