offer-subject =
    { $count ->
        [one] { $sender } te ha enviado una entrada: { $event }
       *[other] { $sender } te ha enviado { $count } entradas: { $event }
    }
accept-until = No tienes que pagar nada. Acepta la transferencia antes del { $time }:
accept-at-shop = No tienes que pagar nada. Para aceptar la entrada, inicia sesión en nuestra tienda con este correo.
accepted-subject = { $recipient } ha aceptado tu entrada: { $event }
accepted = El código de tu entrada ya no es válido.
cancelled-subject = Transferencia cancelada: { $event }
cancelled = { $sender } ha cancelado esta transferencia. Ya no puedes aceptarla.
declined-subject = Transferencia rechazada: { $event }
declined = { $recipient } ha rechazado esta transferencia. Tus entradas siguen siendo válidas.
unknown-sender = Alguien
