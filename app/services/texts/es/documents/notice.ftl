refunded = Estamos reembolsando { $amount } a tu método de pago original. El importe puede tardar unos días en aparecer.
paid-out = El organizador te ha devuelto { $amount }.
pending = Hay un reembolso de { $amount } pendiente en el proveedor de pagos.
stuck = Tu banco ha rechazado nuestro reembolso de { $amount }, quizá porque la tarjeta está cancelada. El dinero sigue siendo tuyo y volveremos a intentarlo. Si ya no tienes la tarjeta, indica al organizador dónde enviar el reembolso.
owed = El organizador te debe { $amount }. Recoge el importe en taquilla o pide allí una transferencia bancaria. Tu número de pedido es { $order }.
charged-back = Tu banco ha revertido { $amount } del pago (contracargo). Ese importe no se reembolsará de nuevo.
bounced = Tu pago de { $amount } ha fallado: tu banco ha devuelto el adeudo.
abandoned = No se ha podido hacer el reembolso a tu método de pago original.
