mail = E-Mail-Server
payment-rate = Zahlungsrate
machine = Rechner
waiting-room = Warteraum
payment-keys = Zahlungsschlüssel
sender-records = DNS des Absenders
draw = Auslosung
certificate = Zertifikat
backups = Sicherungen
bot-protection = Schutz vor Bots
shop = Shop
not-checked = Nicht geprüft
measured = gemessen
assumed = angenommen

no-mail = Kein E-Mail-Server
no-mail-remedy = Käufer erhalten weder Anmeldecodes noch Tickets per E-Mail. Setzen Sie `mail.smtp` und `mail.from` in der Einstellungsdatei des Servers.
trial-mail-remedy = Ein Entwicklungs-Shop zeigt seine E-Mails an, statt sie zu senden. Nutzen Sie ihn nur zum Ausprobieren.
sends-measured = Er sendet { $rate } E-Mails pro Minute (gemessen).
sends-stated = Er sendet { $rate } E-Mails pro Minute (Ihre Einstellung).
sends-assumed = Er sendet { $rate } E-Mails pro Minute (angenommen). Ihr Anbieter erlaubt vielleicht weniger.
codes-take = { $minutes } Minuten für { $people } Anmeldecodes
codes-in-time = Die Anmeldecodes kommen bei einem Andrang von { $people } rechtzeitig an.
codes-at-turn = Personen stellen sich mit ihrer E-Mail-Adresse an und erhalten einen Code, kurz bevor sie an der Reihe sind.
codes-late = Bei diesem Einlasstempo kommen Anmeldecodes zu spät an
codes-late-remedy = Lassen Sie höchstens { $rate } Personen pro Minute ein, oder erhöhen Sie `mail.connections_max` und `mail.emails_per_minute` in der Einstellungsdatei des Servers, wenn Ihr Anbieter es erlaubt.
verify-at-turn = Bestätigen Sie E-Mail-Adressen kurz vor dem Einlass. Dann braucht nur einen Code, wer bald an der Reihe ist. Das hält weniger Bots fern.
sign-in-early = Bitten Sie Käufer, sich Tage vorher anzumelden, oder erhöhen Sie `mail.connections_max` und `mail.emails_per_minute` in der Einstellungsdatei des Servers, wenn Ihr Anbieter es erlaubt.

serves = Das Konto schafft { $served } Zahlungen pro Minute (angegebenes Limit). Der Verkauf braucht { $needed }.
payments-wait = Zahlungen müssen warten
payments-wait-remedy = Lassen Sie weniger Personen pro Minute ein, oder bitten Sie Ihren Anbieter um ein höheres Limit und setzen Sie `payments.orders_per_minute` in der Einstellungsdatei des Servers.
limit-unknown = Das Limit des Kontos ist unbekannt
limit-unknown-remedy = Fragen Sie Ihren Anbieter, wie viele Zahlungen er pro Minute schafft, und setzen Sie `payments.orders_per_minute` in der Einstellungsdatei des Servers.

machine-takes = Er schafft pro Minute { $arrivals } Ankünfte ({ $first }) und { $purchases } Käufe ({ $second }).
joins-take = { $minutes } Minuten, bis sich { $people } Personen angestellt haben
joins-remedy = Bitten Sie darum, sich früh anzustellen, oder nutzen Sie einen Rechner mit mehr Kernen.
purchases-needed = Der Verkauf braucht { $rate } Käufe pro Minute
purchases-remedy = Lassen Sie weniger Personen pro Minute ein, oder nutzen Sie einen Rechner mit mehr Kernen.
rehearse = Die Annahme gilt für langsame Kerne. Proben Sie den Verkauf, um diesen Rechner zu messen.

admits = Sie lassen { $rate } pro Minute ein.
no-tickets = Es sind keine Tickets verfügbar
no-tickets-remedy = Geben Sie gesperrte Plätze frei, oder erhöhen Sie den Anteil der Phase. Ein beendeter Verkauf verkauft nichts.
no-admission = Das Einlasstempo ist 0
raise-rate = Legen Sie auf der Live-Seite ein Tempo fest.
ends-early = Die Phase endet, bevor sie ausverkauft ist
ends-early-remedy = Lassen Sie sie später enden, oder lassen Sie mehr Personen pro Minute ein.
no-room = Kein Warteraum
no-room-detail = Alle wählen gleichzeitig Plätze, und die Schnellsten gewinnen.
no-room-remedy = Fügen Sie eine Verkaufsphase hinzu. Jede Phase hat einen Warteraum.
no-room-needed = Dieser Andrang braucht keinen.

keys-fine = Zu Schlüsseln und Webhooks ist kein Problem gemeldet.
test-keys = Testschlüssel: Käufer zahlen kein echtes Geld
test-keys-remedy = Tragen Sie die Live-Schlüssel Ihres Kontos ein.
no-provider = Kein Zahlungsanbieter
no-provider-remedy = Tragen Sie in der Einstellungsdatei des Servers unter `[payments]` ein Konto ein, wenn die Tickets nicht kostenlos sind.

records-fine = An der Domain des Absenders wurde kein Fehler gefunden.
spf-wrong = Kein gültiger SPF-Eintrag
dmarc-wrong = Kein gültiger DMARC-Eintrag
foreign-domain = Die Domain des Absenders gehört nicht Ihnen
spam = Anmeldecodes und Tickets können im Spam landen.
records-remedy = Ändern Sie den Eintrag bei Ihrem DNS-Anbieter.
foreign-domain-remedy = Setzen Sie `mail.from` in der Einstellungsdatei des Servers auf eine Adresse Ihrer eigenen Domain.
records-unread = Sehen Sie den Eintrag bei Ihrem DNS-Anbieter nach.

beacon-answered = Die öffentliche Zufallsquelle hat in { $ms } ms geantwortet.
beacon-silent = Die öffentliche Zufallsquelle antwortet nicht
beacon-effect = Ohne ihren Zufallswert wird niemand eingelassen.
beacon-remedy = Sorgen Sie dafür, dass jeder Knoten eine der `beacon_urls` erreicht, oder halten Sie sich bereit, den Wert selbst einzureichen.
test-beacon = Die Test-Zufallsquelle, deren Werte alle vorhersagen können
test-beacon-remedy = Nutzen Sie sie nur zum Ausprobieren.

valid-until = Gültig bis { $date }.
renews-itself = Es erneuert sich selbst.
expires-before = Es läuft ab, bevor der Verkauf beginnt
expires-before-remedy = Ersetzen Sie die Dateien des Zertifikats.
no-certificate = Dieser Knoten hat kein Zertifikat
no-certificate-remedy = Wenn ein Proxy den Shop ausliefert, prüfen Sie sein Zertifikat mit `usher doctor`. Richten Sie sonst HTTPS ein.

backups-fine = Es ist kein Problem gemeldet.
not-in-development = Ein Entwicklungsshop überwacht seine Sicherungen nicht. Nutzen Sie ihn nur zum Ausprobieren.
proof-of-work = Rechenaufgabe und Limits pro Netzwerk sind aktiv.
captcha = CAPTCHA und Limits pro Netzwerk sind aktiv.
no-challenge = Das Anstellen verlangt keine Aufgabe
no-challenge-remedy = Setzen Sie `challenge` in der Einstellungsdatei des Servers auf `auto`.
shop-fine = Es ist kein weiteres Problem gemeldet.
