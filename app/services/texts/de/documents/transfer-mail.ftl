offer-subject =
    { $count ->
        [one] { $sender } hat Ihnen ein Ticket gesendet: { $event }
       *[other] { $sender } hat Ihnen { $count } Tickets gesendet: { $event }
    }
accept-until = Für Sie entstehen keine Kosten. Bitte nehmen Sie bis { $time } an:
accept-at-shop = Für Sie entstehen keine Kosten. Melden Sie sich mit dieser E-Mail-Adresse in unserem Shop an, um das Ticket anzunehmen.
accepted-subject = { $recipient } hat Ihr Ticket angenommen: { $event }
accepted = Ihr Ticketcode ist nicht mehr gültig.
cancelled-subject = Weitergabe zurückgezogen: { $event }
cancelled = { $sender } hat diese Weitergabe zurückgezogen. Sie können sie nicht mehr annehmen.
declined-subject = Weitergabe abgelehnt: { $event }
declined = { $recipient } hat diese Weitergabe abgelehnt. Ihre Tickets bleiben gültig.
unknown-sender = Jemand
