title = Live schalten
no-test-keys = Dieser Shop ist nicht im Testmodus.
no-orders = Keine Bestellung mit gültigen Tickets ist als Testbestellung gekennzeichnet.
orders =
    { $count ->
        [one] { $count } Testbestellung wird ungültig
       *[other] { $count } Testbestellungen werden ungültig
    }
effect = Ihre Plätze gehen zurück in den Verkauf, und ihr Umsatz wird storniert. Kostenlose Bestellungen bleiben, ebenso die an der Kasse oder per Überweisung bezahlten.
unmarked = Mögliche Testbestellungen: { $count }
unmarked-effect = Diese Bestellungen bleiben gültig, weil der Shop nicht erkennen kann, ob ihr Geld echt war. Führt Ihr Zahlungsanbieter eine davon unter seinen Testzahlungen, öffnen und erstatten Sie diese Bestellung, bevor Sie live gehen.
order = Bestellung
event = Veranstaltung
buyer = Gekauft von
tickets = Tickets
price = Preis
more = Nicht aufgeführt: { $count }
steps = Auf Live-Schlüssel wechseln
get-keys = Aktivieren Sie Ihr Konto beim Zahlungsanbieter, und kopieren Sie dessen Live-Schlüssel.
enter-keys = Geben Sie die Schlüssel auf dem Server des Shops mit diesem Befehl ein:
restart = Starten Sie den Shop neu. Die Testbestellungen werden dann ungültig.
settings = Wurde der Shop nicht mit „usher serve“ eingerichtet oder nutzt er Adyen, ändert sein Betreiber die Schlüssel in den Einstellungen und startet alle Knoten neu.
