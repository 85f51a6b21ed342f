offer-subject = { $sender } te ha enviado una entrada: { $event }
accept-until = No tienes que pagar nada. Acepta la entrada antes del { $time }:
accept-at-shop = No tienes que pagar nada. Para aceptar la entrada, inicia sesión en nuestra tienda con este correo.
accepted-subject = { $recipient } ha aceptado tu entrada: { $event }
accepted = El código de tu entrada ya no es válido.
