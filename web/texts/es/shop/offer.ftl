title = Entradas para ti
from =
    { $count ->
        [one] { $sender } te ha enviado una entrada.
       *[other] { $sender } te ha enviado { $count } entradas.
    }
until = No tienes que pagar nada. Acepta antes del { $time }.
accept = Aceptar
decline = Rechazar
none = No tienes transferencias por aceptar.
signed-in-as = Has iniciado sesión como { $email }. Para aceptar una transferencia, usa el correo al que se envió.
other-address = Acceder con otro correo
my-tickets = Tus entradas
somebody = Alguien
sign-in = No tienes que pagar nada. Para aceptar, inicia sesión con el correo que recibió este enlace.
ended = Este enlace ya no es válido. La transferencia se ha aceptado, rechazado o cancelado, o ha caducado.
own-name = Tu nombre, impreso en tus entradas (opcional)
accepted = Transferencia aceptada. Encontrarás las entradas abajo.
