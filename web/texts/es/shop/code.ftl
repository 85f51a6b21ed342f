have-code = Usar código promocional
title = Tu código promocional
code = Código promocional
use- = Aplicar
remove = Quitar
saved = { $code }: { $amount } de descuento.
counts-for = El código promocional se aplica a { $count } de tus entradas.
only = Solo para { $categories }.
kept =
    { $count ->
        [one] Este código desbloquea { $count } asiento.
       *[other] Este código desbloquea { $count } asientos.
    }
early = Tu preventa empieza el { $time }, antes de la venta general.
until = Válido hasta el { $time }.
each =
    { $count ->
        [one] Máximo { $count } entrada.
       *[other] Máximo { $count } entradas.
    }
at-payment = Verás el precio antes de pagar.
to-event = Ver evento
too-many = Demasiados códigos promocionales incorrectos. Inténtalo de nuevo en unos minutos.
unknown = Este código promocional no es válido. Comprueba que esté bien escrito.
over = Este código promocional ha caducado.
used-up = Este código promocional ha alcanzado su límite de usos.
not-here = Este código promocional no se aplica a estas entradas.
needed = Estas entradas se han reservado con un código promocional que no se puede quitar ni cambiar.
