from-holder = Este pedido incluye entradas de reventa, vendidas al precio de la tienda por alguien que no puede asistir. Recibirás entradas nuevas y las suyas se anularán.
title = Revender entradas
which = Elige las entradas
next = Continuar
whole-price = El precio íntegro que pagaste. Nadie paga más que el precio de la tienda.
part = El organizador se queda con el { $percent } del precio. Nadie paga más que el precio de la tienda.
stays-yours = La entrada es tuya hasta que se venda.
stay-yours = Las entradas son tuyas hasta que se vendan.
take-back-any-time = Puedes retirar una entrada de la venta, salvo que alguien la haya reservado.
then-money = Tras la venta, reembolsaremos { $amount } a tu método de pago original.
then-money-at-box-office = Tras la venta, recuperas { $amount }. Los pagos hechos en taquilla se reembolsan allí.
then-money-to-buyer = Tras la venta, reembolsaremos { $amount } al comprador original, no a ti.
offer-one = Revender { $seat } (recibes { $amount })
offer-more =
    { $count ->
        [one] Revender { $count } entrada (recibes { $amount })
       *[other] Revender { $count } entradas (recibes { $amount })
    }
on-sale = En reventa
until = hasta el { $time }
take-back = Retirar de la venta
offered = Tu anuncio está publicado. Cada entrada es válida hasta que se venda. Entonces te avisaremos por correo y haremos el reembolso.
withdrawn = Se ha cancelado la reventa.
being-bought = Alguien ha reservado esta entrada hasta el { $time }. Si no paga, después podrás retirarla de la venta.
first-withdraw = Para revender estas entradas, cancela antes su transferencia.
to-offers = Cancelar transferencia
back = Volver a tus entradas
only-buyer = Las entradas recibidas por transferencia no se pueden revender.
