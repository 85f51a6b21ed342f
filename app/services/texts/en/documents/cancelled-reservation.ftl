### Reservations of the box office that the cancellation of their event ends: an email to each customer, and a list for the box office.

subject = Cancelled: { $event }
opening = The event is cancelled, so your reservation has ended. You have nothing to pay.
# Variables: $seats, $order
seats = Reserved: { $seats }. Order { $order }.
