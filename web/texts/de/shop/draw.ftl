joining = Sie betreten den Warteraum
joining-more = Die Nachfrage ist gerade sehr hoch. Zum Schutz vor Bots führt Ihr Browser eine kurze Prüfung durch. Sie müssen nichts tun.
show-person = Die Nachfrage ist gerade sehr hoch. Bitte bestätigen Sie zum Schutz vor Bots, dass Sie ein Mensch sind.
join-later = Funktioniert das nicht? Klicken Sie nach { $time } auf die Schaltfläche. Ihre Chancen bei der Verlosung bleiben gleich.
code-coming = Ihr Anmeldecode wird angefordert
code-coming-more = Die Nachfrage ist gerade sehr hoch. Zum Schutz vor Bots führt Ihr Browser eine kurze Prüfung durch. Sie müssen nichts tun.
code-show-person = Die Nachfrage ist gerade sehr hoch. Bitte bestätigen Sie zum Schutz vor Bots, dass Sie ein Mensch sind.
code-later = Funktioniert das nicht? Klicken Sie nach { $time } auf die Schaltfläche.
draw-in = Die Verlosung beginnt in
draw-in-minutes = Verlosung in { $count } min
lost = Die Verbindung ist unterbrochen.
lost-more = Sie behalten Ihren Platz in der Warteschlange. Die Seite aktualisiert sich, sobald Sie wieder online sind.
lost-title = Keine Verbindung
alarm = Ton abspielen, wenn ich dran bin
alarm-on = Der Ton ist an. Ausschalten
your-turn = Sie sind dran
too-late = Ihre Chancen auf Tickets sind gering.
too-late-more = Die Tickets können ausverkauft sein, bevor Sie an der Reihe sind. Sie behalten Ihren Platz, falls wieder welche verfügbar werden.
you = Sie
had-turn = Waren schon dran
ahead-of-you = Vor Ihnen
behind-you = Hinter Ihnen
people-to-a-dot =
    { $count ->
        [one] Jeder Punkt steht für { $count } Person.
       *[other] Jeder Punkt steht für { $count } Personen.
    }
drawing = Die Verlosung läuft
drawing-more = Die Liste ist geschlossen. Um { $time } entscheidet ein öffentlicher Zufallswert, den noch niemand kennt, über die Reihenfolge. Ihr Platz erscheint hier.
roster-kept = Fingerabdruck der Liste: { $fingerprint }. Ihr Browser bewahrt ihn auf, damit Sie die Verlosung prüfen können.
check-draw = Verlosung prüfen
title = Die Verlosung
explained =
    { $count ->
        [one] { $count } Person war im Warteraum, als der Verkauf begann. Über die Reihenfolge hat ein Zufallswert entschieden, den ein öffentliches Netz erst danach veröffentlicht hat. Deshalb konnte niemand sie bestimmen: nicht dieser Shop, nicht der Veranstalter und niemand auf der Liste.
       *[other] { $count } Personen waren im Warteraum, als der Verkauf begann. Über ihre Reihenfolge hat ein Zufallswert entschieden, den ein öffentliches Netz erst danach veröffentlicht hat. Deshalb konnte niemand sie bestimmen: nicht dieser Shop, nicht der Veranstalter und niemand auf der Liste.
    }
nothing-drawn = Als der Verkauf begann, warteten weniger als zwei Personen. Deshalb gab es nichts zu verlosen, und alle kommen in der Reihenfolge ihrer Ankunft an die Reihe.
waits = Die Verlosung findet statt, wenn der Verkauf beginnt. Danach zeigt diese Seite, wie man sie prüft.
by-secret = Über diese Verlosung hat ein Geheimnis des Veranstalters entschieden. Sein Fingerabdruck wurde mit der Veranstaltung veröffentlicht, das Geheimnis selbst nach der Verlosung.
closed-at = Liste geschlossen
people = Teilnehmende
fingerprint = Fingerabdruck der Liste
value = Zufallswert
round = Runde { $round } von { $beacon }
check-place = Meinen Platz prüfen
check-whole = Ganze Verlosung prüfen
check-whole-more = Ihr Browser liest die Liste, auf der alle unter Pseudonym stehen, und wiederholt die Verlosung.
elsewhere = Sie können die Liste auch speichern und ohne diesen Shop prüfen:
save-list = Liste speichern
later =
    { $count ->
        [one] Der Zufallswert wurde { $count } Sekunde nach dem Schließen der Liste veröffentlicht.
       *[other] Der Zufallswert wurde { $count } Sekunden nach dem Schließen der Liste veröffentlicht.
    }
kept = Der Fingerabdruck stimmt mit dem überein, den dieser Browser um { $time } gespeichert hat.
same-value = { $host }, ein Server des Zufallsnetzes, nennt denselben Wert.
no-network = Kein Server des Zufallsnetzes war erreichbar, um den Wert zu vergleichen.
test = Das ist eine Demo: Ihre Zufallswerte lassen sich im Voraus berechnen.
in-list = Sie stehen auf der Liste, als { $pseudonym }.
place = Der Wert gibt Ihnen Platz { $position } von { $count }.
whole =
    { $count ->
        [one] { $count } Person hat einmal teilgenommen, und der Fingerabdruck { $fingerprint } passt zur Liste.
       *[other] Alle { $count } Personen haben einmal teilgenommen, und der Fingerabdruck { $fingerprint } passt zur Liste.
    }
read =
    { $count ->
        [one] { $read } von { $count } Person gelesen.
       *[other] { $read } von { $count } Personen gelesen.
    }
wrong-round = Die Verlosung hat einen anderen Zufallswert benutzt, als sie sollte.
changed = Die Liste wurde nach dem Schließen geändert.
wrong-value = Das Zufallsnetz hat einen anderen Wert veröffentlicht.
not-in-list = Sie stehen nicht auf der veröffentlichten Liste.
wrong-place = Der Zufallswert gibt Ihnen einen anderen Platz.
no-group = Ihre Zeile hat wie beim Beitritt keine Domain-Kennung. Für Sie gilt also kein Limit pro Domain.
same-group = Ihre Zeile hat wie beim Beitritt die Domain-Kennung { $tag }.
wrong-group = Ihre Zeile hat eine andere Domain-Kennung als beim Beitritt.
needs-whole = Ihre Position hängt auch von den anderen Zeilen ab. Um sie zu prüfen, prüfen Sie unten die ganze Verlosung.
moved =
    { $count ->
        [one] { $count } Eintrag steht am Ende, weil viele Personen mit seiner E-Mail-Domain teilgenommen haben.
       *[other] { $count } Einträge stehen am Ende, weil viele Personen mit ihrer E-Mail-Domain teilgenommen haben.
    }
you-moved = Ihr Eintrag wurde ans Ende gestellt.
twice = Jemand steht zweimal auf der Liste.
not-drawn = Sie haben nicht an der Verlosung teilgenommen: Sie kamen, als die Liste geschlossen war.
no-answer = Die Prüfung konnte nicht beendet werden. Bitte versuchen Sie es noch einmal.
join-with-address = Geben Sie Ihre E-Mail-Adresse ein. Einen Anmeldecode erhalten Sie erst, kurz bevor Sie an der Reihe sind.
sign-in-instead = Stattdessen anmelden
drawn-at-opening = Die Reihenfolge wird zum Verkaufsstart ausgelost, unabhängig davon, wann Sie gekommen sind.
joined-as = Sie warten als { $email }.
code-at-turn = Prüfen Sie die Schreibweise, und lassen Sie diese Seite offen: Sie fordert Ihren Code an, kurz bevor Sie an der Reihe sind.
verify-now = Adresse jetzt bestätigen
verify-now-more = Falls Sie sich mit dieser Adresse schon früher angestellt haben, erhalten Sie damit auch diesen Platz zurück.
code-sent = Ein Code ist an diese Adresse unterwegs.
code-sent-last = Zuerst erhalten alle ihren Code, die bald an der Reihe sind. Sie behalten Ihren Platz, während Sie auf Ihren warten.
verify = Bestätigen Sie Ihre E-Mail-Adresse
verify-more = Sie sind bald an der Reihe. Geben Sie den Code aus der E-Mail ein, um Ihren Platz zu behalten. Kommt die E-Mail spät, haben Sie mindestens 30 Minuten Zeit und sind danach sofort dran.
lapsed = Ihr Platz ist verfallen.
lapsed-more = Die E-Mail-Adresse wurde nicht rechtzeitig bestätigt. Sie können sich erneut anstellen.
entry-lost = Ihr Platz ist durch eine technische Störung verloren gegangen.
join-again = Das tut uns leid. Bitte stellen Sie sich erneut an. Falls Sie einen Zugangscode verwendet haben, geben Sie ihn noch einmal ein.
too-late-to-join = Das tut uns leid. Eine Teilnahme ist jetzt nicht möglich. Bitte wenden Sie sich an den Veranstalter.
undecided = Die Ziehung verzögert sich.
undecided-more = Eine technische Störung hat ihr Ergebnis möglicherweise gelöscht. Der Veranstalter wiederholt die veröffentlichte Ziehung oder ordnet eine neue an.
repeated = Diese Ziehung wurde nach einer technischen Störung wiederholt.
repeated-more = Der Veranstalter hat den veröffentlichten Fingerabdruck der Liste und die veröffentlichte Runde eingegeben, deshalb sind alle Positionen unverändert. Sie können beides mit einer früheren Ergebnis-E-Mail vergleichen.
redrawn = Dies ist eine neue Ziehung nach einer technischen Störung.
redrawn-more = Sie verwendet einen Zufallswert, der erst danach veröffentlicht wurde. Eine früher angezeigte Position gilt nicht mehr.
restored = Der Shop wurde vor dieser Ziehung auf einen früheren Stand zurückgesetzt.
restored-more = Falls Sie davor eine Position erhalten haben, gilt sie nicht mehr.
paused = Der Verkauf pausiert
paused-title = Pause
place-safe = Ihr Platz in der Warteschlange bleibt erhalten.
still-tickets = Es gibt noch Tickets.
continues = Lassen Sie diese Seite offen. Es geht von selbst weiter.
message-from = Nachricht von { $organizer }
opening-moved = Der Verkaufsstart wurde verschoben:
turn-kept = Sie sind nach der Pause dran
turn-kept-more = Ihre Zeit zum Auswählen läuft während der Pause nicht ab.
sold-out-more = Sie behalten Ihren Platz. Wenn wieder Tickets verfügbar sind, geht es auf dieser Seite von selbst weiter.
