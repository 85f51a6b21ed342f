offer-subject = { $sender } hat Ihnen ein Ticket gesendet: { $event }
accept-until = Für Sie entstehen keine Kosten. Nehmen Sie das Ticket bis { $time } an:
accept-at-shop = Für Sie entstehen keine Kosten. Melden Sie sich mit dieser E-Mail-Adresse in unserem Shop an, um das Ticket anzunehmen.
accepted-subject = { $recipient } hat Ihr Ticket angenommen: { $event }
accepted = Ihr Ticketcode ist nicht mehr gültig.
