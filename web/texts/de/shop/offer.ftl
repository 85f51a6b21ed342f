title = Tickets für Sie
from =
    { $count ->
        [one] { $sender } hat Ihnen ein Ticket gesendet.
       *[other] { $sender } hat Ihnen { $count } Tickets gesendet.
    }
until = Für Sie entstehen keine Kosten. Bitte nehmen Sie bis { $time } an.
accept = Annehmen
decline = Ablehnen
none = Im Moment bietet Ihnen niemand Tickets an.
signed-in-as = Sie sind als { $email } angemeldet. Tickets können Sie nur mit der E-Mail-Adresse annehmen, an die sie gesendet wurden.
other-address = Mit anderer E-Mail anmelden
my-tickets = Ihre Tickets
somebody = Jemand
sign-in = Für Sie entstehen keine Kosten. Melden Sie sich zum Annehmen mit der E-Mail-Adresse an, an die dieser Link gesendet wurde.
ended = Dieser Link ist nicht mehr gültig. Die Weitergabe wurde angenommen, abgelehnt oder zurückgezogen, oder sie ist abgelaufen.
own-name = Ihr Name auf Ihren Tickets (optional)
accepted = Weitergabe angenommen. Sie finden die Tickets unten.
