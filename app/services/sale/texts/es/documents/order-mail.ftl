tickets-subject =
    { $count ->
        [one] Tu entrada: { $event }
       *[other] Tus { $count } entradas: { $event }
    }
change-subject = Cambios: { $event }
refund-subject = Reembolso: { $event }
returned-subject = Devolución: { $event }
exchanged-subject = Cambio de entradas: { $event }
exchanged = A cambio, recibirás entradas para { $event } en otro correo.
cancelled-subject = Cancelación: { $event }
test-ticket = Entrada de prueba
test-mode = Modo de prueba: los pagos online no se cobran. Las entradas de prueba dejarán de ser válidas cuando la tienda empiece a vender de verdad.
test-order = Pedido de prueba: no se ha cobrado ni reembolsado nada. Sus entradas no son válidas una vez que la tienda vende de verdad.
changed = El evento ha cambiado. Los nuevos datos están más abajo.
seats-changed = Tus asientos han cambiado: { $seats }.
changed-more = Tus entradas siguen siendo válidas. Te las adjuntamos actualizadas.
new-tickets = Usa las nuevas entradas adjuntas. Las de tus asientos anteriores ya no son válidas.
address-corrected = Las entradas impresas o enviadas antes de corregir tu dirección de correo ya no son válidas.
others-moved = Han cambiado los asientos de entradas que transferiste: { $seats }. Avisaremos a sus titulares por correo.
instead-of = { $new } (antes: { $old })
later-subject = Pedido confirmado: { $event }
later = Tu pedido está confirmado. Recibirás tus entradas por correo y en la tienda el { $time }, antes de la apertura de puertas. Los códigos que hayas recibido antes ya no son válidos. No tienes que hacer nada.
later-for-all = Tu pedido está confirmado. Recibirás tus entradas por correo y en la tienda el { $time }, antes de la apertura de puertas. Cada asistente necesita un documento de identidad con el nombre de su entrada.
changed-later = Tu reserva ha cambiado. Abajo tienes los nuevos datos.
event-cancelled = El evento se ha cancelado.
not-valid = Tus entradas ya no son válidas.
paid-out = Te devuelven { $amount } en taquilla.
amount-refunded = El organizador ha emitido un reembolso para este pedido.
credit-paid-out = El organizador te reembolsa saldo de este pedido y lo descuenta de tu saldo disponible.
credit = Has recibido un total de { $amount } de saldo por este pedido. No caduca y puedes usarlo en tu próxima compra a este organizador.
credit-spent = La taquilla ha usado { $amount } de tu saldo para este pedido. Si no lo has solicitado, ponte en contacto con el organizador.
stuck-subject = Tu reembolso no ha llegado: { $event }
owed-subject = Recoge tu reembolso: { $event }
bounced-subject = Tu pago ha fallado: { $event }
void = Ya sin validez: { $seats }.
all-passed-on = Se han transferido todas las entradas válidas de este pedido.
lost-subject = Anulación de entradas: { $event }
lost = Ya sin validez por devolución: { $seats }.
money-to-payer = El reembolso lo recibe el comprador original.
others-stay = Tus demás entradas siguen siendo válidas.
resold-subject = Reventa completada: { $event }
resold = Reventa completada. Entradas que ya no son válidas: { $seats }.
stay-valid = Las siguientes entradas siguen siendo válidas.
stay-valid-and-cost = Las siguientes entradas siguen siendo válidas (ya pagado: { $amount }).
doors = Apertura
block = Sector
row = Fila
seat = Asiento
enter-by = Acceso
kind = Tipo
position = Entrada { $number } de { $count }
show-code = Muestra esta entrada en el acceso, impresa o en el móvil. Vale una vez, para una persona.
code-on-phone = El código de tu entrada cambia cada poco, así que solo está en tu móvil. Abre tus entradas antes de salir:
codes-change = Los códigos están en la página de tus entradas y cambian cada poco, así que las capturas de pantalla no sirven. Si no tienes móvil, pueden imprimirte las entradas en taquilla.
code-printed = Esta entrada se imprimió en taquilla. Solo esa copia es válida.
show-codes = Muestra tus entradas en el acceso, en este correo o impresas. También están todas en el PDF.
show-extras = Muestra el código de cada extra al usarlo o recogerlo, en este correo o impreso. También están todos en el PDF.
extras-subject =
    { $count ->
        [one] Tu extra: { $event }
       *[other] Tus { $count } extras: { $event }
    }
fees = Gastos e impuestos incl.
paid = Has pagado { $amount }.
paid-and-returned = Has pagado { $paid }. Tu reembolso es de { $refund }.
order = Pedido { $order }
your-tickets = Mostrar entradas:
your-order = Ver tu pedido:
receipt = Recibo
cannot-come = ¿No puedes ir?
continued = Sigue en la página { $page }.
way = { $door }: ruta hasta tu asiento
way-unknown = Tu asiento en el plano
age =
    { $age ->
        [one] A partir de { $age } año
       *[other] A partir de { $age } años
    }
transferred-subject = Entradas transferidas: { $event }
remaining-subject =
    { $count ->
        [one] Tu entrada restante: { $event }
       *[other] Tus { $count } entradas restantes: { $event }
    }
some-passed-on = Parte de este pedido se ha transferido. No es una compra nueva. Conservas las siguientes entradas.
labelled = { $label }: { $value }
valid-on = Días de validez
extra = Extra
no-admission = No da acceso al evento
show-pass = Muestra esta entrada en el acceso, impresa o en el móvil. Es válida para una persona, una vez en cada uno de sus días.
show-extra = Muestra este código cuando el personal lo pida. No es una entrada.
donation-thanks = Gracias por tu donación.
tickets-changed = Tus entradas han cambiado: { $tickets }. Usa las nuevas que se adjuntan. Las anteriores ya no son válidas.
extra-position = Extra { $number } de { $count }
extras = Extras
extras-note = No dan acceso al evento.
paid-total = Pagado (gastos incl.)
why = { $organizer } te envía este correo sobre el pedido { $order } de { $event }.
