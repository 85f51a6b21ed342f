subject = { $code } ist Ihr Anmeldecode für { $shop }
opening = Ihr Anmeldecode lautet { $code }

    Geben Sie ihn auf der Seite ein, auf der Sie sich anmelden. Er gilt 10 Minuten lang.
valid-at = Dieser Code gilt nur auf { $domain }. Geben Sie ihn auf keiner anderen Website ein.
or-link = Oder öffnen Sie diesen Link und bestätigen Sie die Anmeldung:
ending = Wenn Sie keinen Code angefordert haben, können Sie diese E-Mail ignorieren. Geben Sie den Code an niemanden weiter.
