title = Abrechnung
nights =
    { $count ->
        [one] { $count } Termin
       *[other] { $count } Termine
    }
source = Verkauft von { $seller }. Stand: { $time }.
page = Seite { $number } von { $count }
in-currency = Beträge in { $currency }.
cancelled = abgesagt
by-price = Nach Preis
by-night = Nach Termin
by-day = Nach Tag
category = Kategorie
event = Veranstaltung
kind = Art
discount = Rabatt
named-discount = Rabatt: { $name }
venue = Spielstätte
date = Datum
day = Tag
price = Preis
capacity = Kapazität
holds = Sperrungen
hold = Gesperrt: { $name }
other = Sonstige
complimentary = Freikarten
sold = Verkauft
unsold = Unverkauft
scanned = Gescannt
gross = Brutto
fees = Gebühren
tax = Steuer
net = Netto
all-prices = Alle Preise
all-nights = Alle Termine
extras-of = Extras, { $venue }
retained = Einbehalten bei ungültigen Tickets
charged-back = Ungültige Tickets mit Rückbuchung
other-refunds = Erstattungen bei gültigen Tickets
total = Gesamt
after-refunds = Bei Verkauft und Brutto sind Erstattungen abgezogen.
attendance = Mit { $used } der { $given } Freikarten beträgt die Besucherzahl { $people }.
shared-places = Einige Kategorien teilen sich ihre Plätze, daher lassen sich ihre Kapazitäten nicht addieren.
passes = Ein Festivalpass zählt an jedem seiner Tage.
by-method = Nach Zahlungsart
method = Zahlungsart
sales = Verkäufe
refunds = Erstattungen
chargebacks = Rückbuchungen
received = Erhalten
online = Online
card = Kartenterminal
cash = Bar
transfer = Überweisung
credit = Guthaben
exchange = Umtausch zwischen Terminen
paid-otherwise = Anderweitig erstattet
owed = Offene Erstattungen
all-methods = Alle Zahlungsarten
without-charges = Die Gebühren des Zahlungsanbieters sind nicht enthalten.
totals = Summen
item = Posten
detail = Details
amount = Betrag
tickets =
    { $count ->
        [one] { $count } Ticket
       *[other] { $count } Tickets
    }
orders =
    { $count ->
        [one] { $count } Bestellung
       *[other] { $count } Bestellungen
    }
fee-per-ticket = { $fee } pro Ticket, inkl. USt.
tax-rates = { $rates } USt. auf Tickets
frozen-credit = Nach Rückbuchungen gesperrtes Guthaben
net-after-chargebacks = Netto nach Rückbuchungen
mail-subject = Abrechnung: { $event }
mail-sold-of = { $sold } von { $capacity }
mail-figures = Verkaufte Tickets: { $sold }. Brutto: { $gross }. Netto: { $net }.
mail-files = Die Einzelheiten stehen im PDF und in der Excel-Datei.
mail-next = Die nächste E-Mail folgt morgen um 07:00 Uhr.
mail-last = Dies ist die letzte E-Mail.
mail-why = Sie erhalten diese E-Mail, weil { $seller } Ihre Adresse eingetragen hat.
mail-stop = Diese E-Mails abbestellen
