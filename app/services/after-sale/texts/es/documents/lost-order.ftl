subject = Tu pedido se ha cancelado: { $event }
text = Tu pedido { $order } para { $event } se ha perdido por un fallo técnico. Sus entradas no son válidas. Reembolsaremos { $amount } a tu método de pago original. Lo sentimos. Si quieres asistir, haz un nuevo pedido.
headline = Tu pedido se ha cancelado
without-event = Tu pedido { $order } se ha perdido por un fallo técnico. Sus entradas no son válidas. Reembolsaremos { $amount } a tu método de pago original. Lo sentimos. Si quieres asistir, haz un nuevo pedido.
