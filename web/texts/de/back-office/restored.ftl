restored-today = Wiederhergestellt heute, { $day }, um { $clock }.
restored-on = Wiederhergestellt am { $day }, um { $clock }.
minutes-lost =
    { $count ->
        [one] Verkäufe aus { $count } Minute sind verloren
       *[other] Verkäufe aus { $count } Minuten sind verloren
    }
hours-lost =
    { $count ->
        [one] Verkäufe aus { $count } Stunde sind verloren
       *[other] Verkäufe aus { $count } Stunden sind verloren
    }
days-lost =
    { $count ->
        [one] Verkäufe aus { $count } Tag sind verloren
       *[other] Verkäufe aus { $count } Tagen sind verloren
    }
none-lost = Keine Zahlung ist verloren
not-known-yet = Die Verluste sind noch unbekannt
backup-from = Stand der Sicherung: { $time }.
last-payment = Letzte Zahlung dieses Shops bei { $provider }: { $time }.
box-office = Kassenverkäufe nach der Sicherung haben keine Spur hinterlassen.
after-resuming = Erfassen Sie sie nach dem Öffnen erneut. Zuvor
now = Erfassen Sie sie erneut, und
check-access = prüfen Sie, wer Zugang hat
unreachable = { $provider } antwortet nicht, daher fehlen hier die Zahlungen des Kontos „{ $account }“.
unused = { $provider } antwortet nicht für das Konto „{ $account }“, das übersprungen oder zur Zeit der Sicherung nicht verwendet wurde. Sie können den Shop trotzdem öffnen.
delayed = { $provider } meldet die Zahlungen des Kontos „{ $account }“ erst nach Tagen, daher fehlen sie hier. Sie können den Shop schon öffnen. Erstattungen dieses Kontos warten auf den Bericht, und seine verlorenen Bestellungen werden dann erstattet.
reading = Erstattungen werden noch gelesen, es können also weitere Einträge folgen.
reload = Neu laden
cancelled = { $event } wurde nach der Sicherung abgesagt. Der Verkauf ist unterbrochen. Sagen Sie die Veranstaltung nach dem Öffnen erneut ab.
open-event = Zur Veranstaltung

since-backup = Bei { $provider } seit der Sicherung
time = Zeit
what = Vorgang
order-or-buyer = Bestellung oder Käufer
amount = Betrag
when-resuming = Wenn Sie öffnen
payment = Zahlung
refund = Erstattung
failed-refund = Gescheiterte Erstattung
chargeback = Rückbuchung
order = Bestellung
no-email = Keine E-Mail-Adresse
we-keep = Wir behalten sie.
gets-tickets = Der Käufer erhält die Tickets
we-refund = Wir erstatten sie.
order-lost = Die Bestellung ist verloren
we-record = Wir verbuchen sie.
tickets-void =
    { $count ->
        [one] { $count } Ticket wird ungültig
       *[other] { $count } Tickets werden ungültig
    }
your-decision = Ihre Entscheidung, unten
page-of = Seite { $page } von { $pages }
previous-page = Vorige Seite
next-page = Nächste Seite

need-decision =
    { $count ->
        [one] { $count } Fall braucht eine Entscheidung
       *[other] { $count } Fälle brauchen eine Entscheidung
    }
held-since-restore = Seit der Wiederherstellung gesperrt
which-ticket = Welches Ticket wurde erstattet?
which-tickets = Welche Tickets wurden erstattet?
paid-otherwise = Hat der Käufer die { $amount } auf anderem Weg erhalten?
refunded-part = { $amount } von { $paid } wurden für { $event } erstattet.
stay-valid =
    { $count ->
        [2] Keines: Beide bleiben gültig
        [one] Keines: Es bleibt gültig
       *[other] Keines: Alle bleiben gültig
    }
ask-box-office = Fragen Sie die Kasse. Die Bestellung gilt für { $event }.
paid-out = Ja, es wurde ausgezahlt
still-owed = Nein, wir schulden es noch
more-decisions = Die übrigen Fälle erscheinen, wenn Sie diese gespeichert haben.
save = Entscheidungen speichern
decided = Ihre Entscheidungen wurden gespeichert.
decided-before = Über Bestellung { $order } wurde schon entschieden, daher wurde Ihre Antwort nicht gespeichert. Prüfen Sie diese Bestellung, und senden Sie das Formular erneut.
no-answer = Nichts wurde gespeichert. Wählen Sie mindestens eine Antwort.
none-and-tickets = Nichts wurde gespeichert. Wählen Sie für jede Bestellung entweder Tickets oder dass alle gültig bleiben.
after-restore = Seit der Wiederherstellung gesperrte Bestellungen
all-decided = Nichts ist zu entscheiden

refunded =
    { $count ->
        [one] { $count } verlorene Bestellung wird erstattet
       *[other] { $count } verlorene Bestellungen werden erstattet
    }
emailed =
    { $count ->
        [one] { $count } Käufer erhält eine E-Mail
       *[other] { $count } ihrer Käufer erhalten eine E-Mail
    }
start-again = Verkauf, E-Mails und Erstattungen laufen wieder
stay-paused = Die Verkäufe aus der Sicherung bleiben unterbrochen, bis die Liste gelesen ist.
switch-off = Schalten Sie zuerst den alten Rechner aus.
stay-held = Bestellungen ohne Entscheidung bleiben gesperrt, bis Sie entscheiden.
resume = Dies ist der echte Shop: öffnen
resume-anyway = Trotzdem öffnen
resume-question = Den Shop öffnen? Er erstattet verlorene Bestellungen und schreibt echten Käufern. Das lässt sich nicht rückgängig machen.
only-testing = Testen Sie nur eine Sicherung?
only-testing-more = Lassen Sie die Testkopie geschlossen, und löschen Sie sie danach. Wenn Sie sie öffnen, erstattet sie echten Käufern Geld und schreibt ihnen.
old-shop-answers = Der Shop bleibt geschlossen, weil der alte Shop noch unter { $address } antwortet. Schalten Sie ihn aus, und öffnen Sie dann erneut. Wenn er der echte Shop ist, öffnen Sie diese Kopie nicht.
old-shop-sells = Der Shop bleibt geschlossen, weil der alte Shop seit der Wiederherstellung Zahlungen begonnen hat. Wenn er der echte Shop ist, öffnen Sie diese Kopie nicht. Andernfalls schalten Sie ihn aus, und wählen Sie „Warnung übergehen und öffnen“.
refused-unreachable = Der Shop bleibt geschlossen, weil ein Zahlungsanbieter nicht geantwortet hat.
list-changed = Die Liste hat sich geändert, daher bleibt der Shop geschlossen. Prüfen Sie die Liste, und öffnen Sie dann erneut.
force = Warnung übergehen und öffnen
force-question = Öffnen, obwohl der alte Shop zu laufen scheint? Seine Bestellungen seit der Sicherung werden erstattet. Solange beide laufen, können sie denselben Platz doppelt verkaufen.
resumed = Der Shop ist wieder geöffnet
