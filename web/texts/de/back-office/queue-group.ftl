title = Größte E-Mail-Domains in der Warteschlange
title-of-phase = Größte E-Mail-Domains: { $phase }
domain-head = Domain
people = Personen
share = Anteil
none-large = Keine Domain fällt auf.
without-providers = E-Mail-Anbieter wie Gmail sind nicht aufgeführt.
in-draw = Grenzen in der Verlosung
rule = Wiederverkäufer können unter einer Domain beliebig viele Adressen anlegen. Deshalb behält eine Domain { $count } Einträge in der normalen Reihenfolge, oder die Quadratwurzel ihrer Einträge, wenn das mehr ist. Die übrigen warten hinter allen anderen. Für bekannte E-Mail-Anbieter und Hochschulen gilt kein Limit. Nehmen Sie nur Domains aus, denen Sie vertrauen, etwa eine Schule oder eine Firma.
none-yet = Bisher hat keine Domain mehr als { $count } Einträge.
none-moved = Die Liste ist geschlossen. Kein Eintrag wurde ans Ende gestellt.
unknown = Unbekannte Domain
will-move = { $count } Einträge: { $kept } in der normalen Reihenfolge, { $moved } am Ende.
were-moved = { $count } Einträge beim Schließen der Liste: { $kept } in der normalen Reihenfolge, { $moved } ans Ende gestellt.
exempt-entries =
    { $count ->
        [0] Ausgenommen. Keine Einträge.
        [one] Ausgenommen. { $count } Eintrag, in der normalen Reihenfolge.
       *[other] Ausgenommen. Alle { $count } Einträge sind in der normalen Reihenfolge.
    }
exempt = Ausnehmen
limit = Ausnahme entfernen
domain = Weitere Domain
domain-more = Auch bevor jemand damit beigetreten ist
exempt-domain = Diese Domain ausnehmen
exempted = { $domain } ist ausgenommen, mit allen Subdomains.
no-domain = Geben Sie eine Domain ein, etwa schule.example, oder eine E-Mail-Adresse.
no-group = Das ist ein bekannter E-Mail-Anbieter oder eine Hochschule. Dafür gilt kein Limit, eine Ausnahme ist nicht nötig.
public-suffix = Das ist die Endung vieler Domains. Geben Sie die ganze Domain ein: alles nach dem @.
too-late = Die Liste für die Verlosung ist geschlossen. Ausnahmen lassen sich nicht mehr ändern.
too-many = Ein Warteraum kann höchstens 100 Ausnahmen haben. Entfernen Sie zuerst eine.
