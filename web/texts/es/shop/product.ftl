extras = Añadir extras (opcional)
buy-extras = Comprar extras
change-extras = Añadir o cambiar extras
other-tickets = Otras entradas: ir a la sala de espera
valid-on = Válido el { $days }.
opens = A la venta desde el { $time }.
left-at-price =
    { $count ->
        [one] queda { $count } a este precio
       *[other] quedan { $count } a este precio
    }
needs-ticket = Solo con una entrada.
needs-adult = solo con un adulto
steps = en múltiplos de { $amount }
tier-limited = { $tier } hasta agotarse
tier-until = { $tier } hasta el { $time }
tier-limited-until = { $tier } hasta el { $time } o hasta agotarse
then = { $first }, después { $next }
price-changed = El precio ha cambiado.
new-price = { $name } cuesta ahora { $new } por unidad en lugar de { $old }.
price-changed-more = El precio anterior ya no está disponible para esta cantidad. Continúa para reservar al nuevo precio.
fewer = Elegir solo { $count } a { $price }
not-enough = Esta cantidad ya no está disponible.
not-enough-more = La lista muestra lo que queda. Cambia tu selección.
kinds-max = Un pedido puede tener hasta { $count } entradas y extras distintos.
nothing-chosen = No has elegido nada.
nothing-chosen-more = Elige una cantidad en la lista.
