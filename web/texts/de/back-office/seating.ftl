title = Plätze
choose = Wählen Sie Plätze, die Sie verkaufen, reservieren, sperren, als Freikarten ausgeben oder deren Inhaber Sie umsetzen möchten.
crossed = Plätze mit einem Kreuz sind gesperrt.
write-rows = Ganze Reihen eingeben
rows = Reihen
rows-more = In jeder Zeile eine Reihe, etwa „Parkett 3: 1-10“, oder „Parkett 3“ für die ganze Reihe. „Parkett“ ist der ganze Block.
next = Weiter
nothing = Wählen Sie mindestens einen Platz.
too-many =
    { $count ->
        [one] Wählen Sie höchstens { $count } Platz auf einmal.
       *[other] Wählen Sie höchstens { $count } Plätze auf einmal.
    }
count =
    { $count ->
        [one] { $count } Platz
       *[other] { $count } Plätze
    }
free = { $count } frei
reserved = { $count } reserviert
sold = { $count } verkauft
blocked = { $count } gesperrt
block = Sperren
block-more = Online kann sie niemand kaufen. An der Kasse können Sie sie weiter verkaufen und verschenken. Wer einen hat, behält ihn, und er wird gesperrt, wenn er frei wird.
is-blocked = Diese Plätze werden nicht mehr verkauft.
release = Freigeben
release-more = Alle können sie wieder kaufen.
is-released = Diese Plätze werden verkauft.
choose-to-sell = Wählen Sie Plätze, die Sie verkaufen oder reservieren möchten.
block-name = Name des Kontingents
block-name-more = Der Zweck, etwa „Presse“ oder „Künstler“, und kein Name einer Person. Käufer sehen ihn nicht. Plätze mit einem anderen Namen erhalten diesen, oder keinen, wenn das Feld leer bleibt.
wrong-block-name = Ein Name hat höchstens { $characters } Zeichen, eine Veranstaltung höchstens { $blocks } Kontingente.
release-time = Freigabe am
release-time-more = Zu dieser Zeit gehen alle Plätze mit diesem Namen in den Verkauf. Bleibt das Feld leer, behält das Kontingent seine bisherige Zeit.
time-needs-name = Für eine Freigabezeit brauchen die Plätze einen Namen.
wrong-time = Geben Sie eine Zeit in der Zukunft an, vor dem Ende der Veranstaltung. Bei einer abgesagten Veranstaltung ist das nicht möglich.
include-unnamed = Auch die Plätze benennen, die schon ohne Namen gesperrt sind ({ $count })
all-unnamed = Alle diese Plätze sind schon ohne Namen gesperrt. Setzen Sie das Häkchen, um sie zu benennen.
in-block = { $count } in „{ $name }“
blocks = Kontingente
blocks-more = Gesperrte Plätze mit einem Namen. Käufer sehen weder Namen noch Freigabezeiten.
no-blocks = Diese Veranstaltung hat keine Kontingente. Wählen Sie Plätze und sperren Sie sie mit einem Namen, um eines anzulegen.
released-at = Freigabe: { $time }
stays-blocked = Keine Freigabezeit
select-block = Diese Plätze wählen
add-seats = Plätze hinzufügen
select-seats = Plätze im Saalplan wählen
clear-time = Um die Zeit zu entfernen, leeren Sie das Feld und speichern Sie.
save-time = Zeit speichern
time-saved = Die Freigabezeit wurde gespeichert.
release-now = Jetzt freigeben
release-question = Alle Plätze von „{ $name }“ jetzt in den Verkauf geben? Verkaufte und reservierte Plätze bleiben bei ihren Inhabern.
block-released = Das Kontingent wurde freigegeben.
block-gone = Dieses Kontingent gibt es nicht mehr. Es wurde freigegeben, oder seine Plätze wurden umbenannt.
others = Andere Plätze wählen
keep = Befristet reservieren
keep-more = Für eine Schule oder Firma, die später bezahlt. Danach werden die Plätze von selbst wieder verkauft.
keep-now = Reservieren
for-whom = Für
no-name = Geben Sie an, für wen die Plätze sind.
not-kept = Nicht alle Plätze konnten reserviert werden: { $reason }
reseat = Gäste umsetzen
reseat-more = Wer einen dieser Plätze hat, bekommt einen anderen, weil die Bühne sich geändert hat oder eine Reihe kaputt ist. Sie sehen vorher, wer wohin kommt.
reseat-rules = Die neuen Plätze kosten dasselbe oder mehr, und niemand zahlt dafür. Alle bekommen eine E-Mail mit beiden Plätzen, und bisherige Codes gelten nicht mehr. Diese Plätze werden gesperrt.
people =
    { $count ->
        [one] { $count } Bestellung
       *[other] { $count } Bestellungen
    }
nobody = Für diese Plätze hat niemand ein Ticket.
unpaid = Plätze, die gerade jemand bezahlt: { $count }. Sehen Sie in ein paar Minuten noch einmal nach.
kept = Diese Plätze sind reserviert und nicht bezahlt. Geben Sie sie frei, und reservieren Sie andere:
apart = Nicht alle nebeneinander.
no-room = Es gibt keine gleich guten freien Plätze mehr.
used = Eines der Tickets wurde bereits gescannt.
on-map = Im Saalplan wählen
on-map-for = Im Saalplan wählen für { $name }
move-now = Jetzt umsetzen
only-block = Diese Plätze sperren
moved = Bestellungen mit neuen Plätzen: { $count }.
not-moved = Bestellungen, die nicht umgesetzt werden konnten: { $count }. Sie haben ihre bisherigen Plätze, und unten stehen andere Vorschläge.
not-yet = Die übrigen haben noch ihre bisherigen Plätze. Fahren Sie mit derselben Schaltfläche fort.
give = Freikarten ausgeben
give-more = Freikarten für eine Liste von Namen, per E-Mail oder gedruckt.
names = Namen
names-more = Eine Person pro Zeile, mit E-Mail-Adresse, wenn das Ticket verschickt werden soll: „Noor Haddad, noor@example.org“. Für zwei Tickets schreiben Sie „Noor Haddad +1“. Sie können auch eine Tabelle einfügen.
file = Oder eine Datei mit Namen und Adressen (XLSX, XLS, ODS, CSV)
no-names = Geben Sie mindestens einen Namen ein.
choose-price = Wählen Sie, wo sie sitzen.
where-to = Wo
which-area = Ticket
these-seats = Auf diesen Plätzen, der Reihe nach
these-more = Leer lassen für die besten freien Plätze eines Preises.
too-few =
    { $names ->
        [one] Es sind { $names } Ticket
       *[other] Es sind { $names } Tickets
    } { $seats ->
        [one] und { $seats } Platz.
       *[other] und { $seats } Plätze.
    }
check = Prüfen
give-now =
    { $count ->
        [one] { $count } Freikarte ausgeben
       *[other] { $count } Freikarten ausgeben
    }
given = Ausgegeben: { $count }.
not-given = Diese Personen haben noch kein Ticket. Versuchen Sie es noch einmal, oder wählen Sie andere Plätze.
by-mail = per E-Mail
to-print = zum Drucken
print = Drucken
