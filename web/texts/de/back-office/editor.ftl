tools = Werkzeuge
choose = Wählen
line = Linie
arc = Bogen
aisle = Gang
number = Nummer
paint = Färben
table = Tisch
standing = Stehen
stage = Bühne
door = Tür
floor = Zeichnung des Saals. Pfeiltasten bewegen, was gewählt ist, oder die Ansicht. Die Eingabetaste setzt einen Tisch, eine Tür, eine Bühne oder einen Stehbereich in die Mitte. Plus und Minus vergrößern und verkleinern, 0 zeigt alles. Alle Dinge stehen auch in der Liste daneben.
undo = Rückgängig
redo = Wiederholen
hint-choose = Auf eine Reihe tippen, noch einmal für einen Platz. Über mehrere ziehen.
hint-line = Ziehen Sie ein Rechteck auf: Reihen füllen es.
hint-aisle = Tippen Sie zwischen zwei Plätze, noch einmal schließt den Gang.
hint-number = Tippen Sie auf einen Platz, und geben Sie seine Nummer ein.
hint-paint = Wählen Sie eine Kategorie, und malen Sie über die Plätze.
hint-put = Tippen Sie auf die Stelle.
hint-area = Ziehen Sie ein Rechteck auf.
seats =
    { $count ->
        [one] { $count } Platz
       *[other] { $count } Plätze
    }
places =
    { $count ->
        [one] { $count } Platz
       *[other] { $count } Plätze
    }
categories = Kategorien
category-name = Name der Kategorie { $letter }
paint-with = Mit { $category } färben
remove-category = { $category } entfernen
another-category = Kategorie hinzufügen
new-category = Kategorie { $letter }
row = Reihe { $row }
rows = Reihen { $first } bis { $last }
seat = Platz { $seat }
several =
    { $count ->
        [one] { $count } Element
       *[other] { $count } Elemente
    }
per-row = Plätze pro Reihe
row-distance = Reihenabstand
numbers = Nummern, von links nach rechts
more = Namen, Bogen und Abstände
first-row = Name der vordersten Reihe
falling = Reihen nach hinten absteigend benennen
first-number = Erste Nummer
every-second = Jede zweite Nummer
pitch = Platzabstand
bow = Bogen
cm = cm
entrance = Eingang
any-door = jede Tür
floor-name = Stockwerk
label = Name
capacity = Kapazität
chairs = Stühle am Tisch
is-long = Ein langer Tisch
special = Platzmerkmale
wheelchair = Rollstuhlplatz
companion = Begleitplatz
transfer = Armlehne klappt weg
hearing = Induktionsschleife
sign-language = Gute Sicht auf die Gebärdensprache
restricted-view = Eingeschränkte Sicht
extra-legroom = Mehr Beinfreiheit
at-aisle = Am Gang
note = Hinweis für Käufer
single-seats = Einzelne Plätze
copy = Kopieren
mirror = Spiegeln
turn-left = Nach links drehen
turn-right = Nach rechts drehen
remove = Entfernen
done = Fertig
everything = Alles im Saal
stands = Stehplätze, { $count }
checking = Wird geprüft …
ready = Alles in Ordnung.
one-fault = Sie können Plätze verkaufen, sobald { $item } korrigiert ist.
faults =
    { $count ->
        [one] Sie können Plätze verkaufen, sobald { $count } Fehler behoben ist.
       *[other] Sie können Plätze verkaufen, sobald { $count } Fehler behoben sind.
    }
the-plan = der Plan
twice = Zwei Plätze heißen { $seat }
aisle-width = Gang { $width } cm
number-again = Neu nummerieren
empty = Fügen Sie zuerst Reihen hinzu.
name-missing = Wie heißt der Saal?
not-checked = Der Plan konnte gerade nicht geprüft werden. Er ist in diesem Browser aufgehoben.
signed-out = Sie sind abgemeldet. Melden Sie sich in einem anderen Tab wieder an, und speichern Sie dann. Ihre Arbeit ist in diesem Browser aufgehoben.
not-kept = Dieser Browser kann Ihre Arbeit nicht aufheben. Speichern Sie, bevor Sie die Seite verlassen.
restored = Ihr Entwurf wurde wiederhergestellt.
begin-again = Von vorn beginnen
unknown = Diesen Saal gibt es nicht mehr.
tables = Tische
