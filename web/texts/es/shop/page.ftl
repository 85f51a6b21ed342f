skip = Ir al contenido
my-tickets = Mis entradas
account = Cuenta
organizer = Organizador
sign-in = Acceder
try-again = Reintentar ahora
all-events = Ver todos los eventos
reference = Referencia para soporte:
events = Eventos
more-events = Más eventos
no-events = No hay próximos eventos
no-events-more = Ahora no hay nada a la venta. Los próximos eventos aparecerán en esta página.
calendar = Calendario
from-month = Desde
any-month = Hoy
sign-tickets = Entradas
sign-later = Próximamente
more-about = Más info
search = Buscar
search-hint = Evento, recinto, ciudad
nothing-found = Ningún evento coincide con tu búsqueda.
sold-out = Agotado
paused = Venta en pausa
closed = Venta finalizada
event-cancelled = Cancelado
few-left =
    { $count ->
        [one] Queda { $count } entrada
       *[other] Quedan { $count } entradas
    }
price-range = de { $min } a { $max }
free-or-up-to = gratis o hasta { $price }
on-sale-from = A la venta el
sale-of = Inicio de la venta: { $event }
opening-by-lot = Quienes estén en la sala de espera a esa hora recibirán un puesto al azar en la cola virtual, así que no hace falta llegar pronto.
opening-first-come = Las entradas se venden por orden de llegada.
instead-of = { $new } (antes: { $old })
doors = Apertura de puertas: { $time }.
ends = Fin: { $time }.
age =
    { $age ->
        [one] A partir de { $age } año.
       *[other] A partir de { $age } años.
    }
hall-plan = Plano de asientos
prices = Precios
left =
    { $count ->
        [one] queda { $count }
       *[other] quedan { $count }
    }
and-more = { $sections } y { $count } más
with-code = Código promocional:
less = { $discount } de descuento
any-for = Cualquier entrada por { $price }
free-tickets = Entradas gratis
fees-included = Los precios incluyen todos los gastos.
companion-who = { $type }: para quien acompaña a una persona en silla de ruedas. Una entrada por cada plaza para silla de ruedas.
limit =
    { $count ->
        [one] Máximo { $count } entrada por persona.
       *[other] Máximo { $count } entradas por persona.
    }
refund-rules = Devolución, transferencia y reventa
ask-to-return = Para devolver una entrada, contacta con { $seller }.
sold-by = Entradas vendidas por
choose-seats = Elegir asientos
choose-tickets = Elegir entradas
reserved = Reservado
none-free = Ahora no hay entradas libres
to-your-seats = Ver tus entradas reservadas
look-again = Volver a comprobar
look-again-hint = Las entradas reservadas que no se pagan vuelven a la venta a los pocos minutos.
sign-in-now = Iniciar sesión ahora
sign-in-now-hint = Solo es un minuto y luego ahorrarás tiempo.
ready = Has iniciado sesión.
ready-more = Vuelve a esta página cuando empiece la venta.
waiting-room = Sala de espera
join-queue = Ir a la sala de espera
join-queue-hint = Tienes un solo puesto en la cola virtual, uses el dispositivo que uses.
you-are-in = Estás en la sala de espera
drawn-by-lot = Cuando empiece la venta, recibirás un puesto al azar en la cola virtual, sin importar cuándo hayas llegado. Deja esta página abierta o vuelve con la misma cuenta.
joined =
    { $count ->
        [one] Hay { $count } persona aquí.
       *[other] Hay { $count } personas aquí.
    }
people-ahead =
    { $count ->
        [one] persona delante de ti
       *[other] personas delante de ti
    }
you-are-next = Ya casi te toca
your-turn = Tu turno
wait-pattern = en { $min }–{ $max } min
wait-soon = en menos de 2 min
wait-soon-and-pay = en menos de 2 min. Ten tu tarjeta a mano.
wait-unknown = aún no se sabe
tickets-left = ¿Quedarán entradas?
odds-in-20 = { $chance }: { $count } de cada 20
odds-good = Muy probable
odds-fair = Es posible
odds-poor = Poco probable
your-number = Tienes el número { $position }.
keep-page = Deja esta página abierta o vuelve con la misma cuenta.
choose-until = Es tu turno. Puedes elegir hasta las
how-many = ¿Cuántas entradas?
change-count = Cambiar entradas
highest-price = Precio máximo por entrada
any-price = Cualquier precio
accessible = Incluir plaza para silla de ruedas
find-seats = Buscar mejores asientos
choose-yourself = O elige tus asientos
map = Plano
list = Lista
zoom-in = Acercar
zoom-out = Alejar
whole-hall = Ver todo
close-map = Cerrar el plano
map-help = Plano de asientos. Los mismos asientos están disponibles en la lista.
tap-seats = Toca un sector y elige tus asientos.
row = Fila
seat = Asiento
wheelchair = plaza para silla de ruedas
companion = asiento de acompañante
restricted-view = visibilidad reducida
extra-legroom = más espacio para las piernas
many-seats =
    { $count ->
        [one] { $count } entrada, { $price }
       *[other] { $count } entradas, { $price }
    }
take-these = Reservar asientos
tickets =
    { $count ->
        [one] { $count } entrada
       *[other] { $count } entradas
    }
replaced-by-choice = Estos asientos están seleccionados abajo. Toca uno para quitarlo u otro distinto para añadirlo.
back-to-found = Volver a estos asientos
continue-to-payment = Ir al pago
continue-to-tickets = Ir a las entradas
sign-in-next = A continuación, inicia sesión. Tus entradas se reservarán cuando lo hagas.
no-single-seats = No dejes un asiento suelto junto a los tuyos.
stays-alone = Quedaría un asiento suelto: { $seat }.
only-accessible = Solo plazas para silla de ruedas y acompañantes
only-full-view = Excluir visibilidad reducida
your-seats = Tus asientos
found = Hemos encontrado estos asientos
keep-these = Quiero estos asientos
show-others = Ver otros asientos
choose-myself = Prefiero elegir
enter-by = Tu acceso: { $door }.
line-is-way = La línea muestra la ruta desde allí.
tickets-each =
    { $count ->
        [one] { $count } entrada a { $price }
       *[other] { $count } entradas a { $price } cada una
    }
found-in-hall = Tus asientos en el plano
no-others = No hay asientos similares disponibles.
still-yours = Tu selección sigue reservada.
free-instead = Hay sitio cerca: { $seats }.
instead = Esta opción no deja asientos sueltos: { $seats }.
seats-each = { $seats }, { $price } por asiento
and = y
reserve-again = Podrás volver a reservar en { $count } min.
at-most = Puedes seleccionar un máximo de { $count }.
more-tickets = Puedes seleccionar { $count } más.
nothing-chosen = No has elegido asientos.
nothing-chosen-more = Elige asientos de la lista o deja que busquemos los mejores disponibles.
event-changed = Los datos del evento han cambiado.
event-changed-more = Nuevos datos: { $details }. Si aún quieres asistir, vuelve a seleccionar tus entradas.
event-changed-checkout = Revísalos antes de continuar: { $details }.
pay-title = Finalizar compra
for-whom = Tipo de entrada
update-price = Actualizar total
new-price = El total ha cambiado según los tipos de entrada. Revísalo antes de pagar.
companion-only = Puedes reservar una entrada de acompañante por cada plaza para silla de ruedas de tu pedido.
type-retired = Este tipo de entrada ya no está a la venta. Elige otro.
declined = El pago no se ha completado.
declined-more = No se ha cobrado nada y tus entradas siguen reservadas. Inténtalo de nuevo o usa otro método de pago.
last-attempt = Este es el último intento.
test-cards = Tarjeta de prueba
test-cards-more = Esta tienda usa un proveedor de prueba. No se cobra nada.
card-good = Pago aceptado
card-declined = Pago rechazado
card-confirmed = Pago con autenticación
form-needs-script = El formulario de pago necesita JavaScript. Los datos de la tarjeta se envían al proveedor de pagos, no a esta tienda.
below-minimum = El mínimo para pagar online es de { $amount }. Contacta con el organizador.
no-online-payment = El pago online no está disponible en esta tienda.
no-online-payment-more = No se ha cobrado nada. Contacta con el organizador si aquí no se ofrece otra forma de pago.
only-bank-transfer = Las entradas de este evento se pagan por transferencia.
only-at-organizer = Contacta con el organizador para comprar entradas.
test-mode = Modo de prueba:
test-mode-more = los pagos online no se cobran. Las entradas de prueba dejarán de ser válidas cuando la tienda empiece a vender de verdad.
confirm-title = Confirma el pago con tu banco
confirm-more = Tienes hasta las { $time }. Tus entradas siguen reservadas y no se cobrará nada hasta que confirmes.
confirm-go = Ir a tu banco
confirm-other = Cambiar método de pago
confirm-open = Conectando con tu banco…
redirect-hint = Elegirás el método de pago en la página siguiente, en nuestro proveedor de pagos.
redirect-title = Completa tu pago
redirect-more = Tus entradas siguen reservadas mientras la página de pago sea válida. Si acabas de pagar, aparecerán aquí en un momento.
redirect-go = Continuar al pago
other-account = Ese método de pago no está disponible ahora y no se ha cobrado nada. Introduce tu pago de nuevo.
pay = Comprar y pagar { $amount }
still-asking = Procesando el pago…
free-title = Tus entradas
get-tickets = Obtener entradas gratis
getting-tickets = Generando tus entradas…
getting-tickets-more = Aparecerán aquí en un momento. También puedes cerrar esta página y verlas en «Mis entradas».
you-buy-from = Vendedor: { $seller }.
terms-of-seller = Se aplican las condiciones generales de { $seller }.
terms-of-shop = Se aplican las condiciones generales de esta tienda.
tickets-go-to = Las entradas se enviarán a
change-address = Usar otro correo
address-not-changed = Estas entradas no se pueden pasar a ese correo. Siguen reservadas para ti.
free = Gratis
complimentary = Invitación
give-back = Cancelar reserva
reservation-changed = Tu reserva se ha modificado. Estos son los datos actuales.
office-changes = Para cambiar esta reserva, contacta con la taquilla.
release-all = Sí, liberar todas las entradas
other-seats = Elegir otros asientos
unpaid-pause = Si reservas varias veces sin comprar o dejas caducar una reserva del número máximo de entradas, tendrás que esperar para volver a reservar.
yours-until = Fin de la reserva:
time-left = Tiempo restante
minutes-left =
    { $count ->
        [one] queda { $count } minuto
       *[other] quedan { $count } minutos
    }
seconds-left = quedan { $time }
total = Total (gastos incluidos)
asking-bank = Procesando tu pago
asking-bank-more = Tus entradas aparecerán aquí cuando tu banco confirme el pago. También puedes cerrar esta página y verlas en «Mis entradas».
expired = Tu reserva ha caducado
failed = No hemos podido completar tu pedido
failed-more = No se ha cobrado nada. Cualquier importe retenido en tu cuenta se liberará automáticamente.
cancelled = Tu reserva se ha cancelado
cancelled-more = No se ha cobrado nada.
is-cancelled = El evento se ha cancelado.
is-cancelled-more = Las entradas ya no son válidas. Las compras se reembolsan al método de pago original.
refunded = Este pedido se ha reembolsado
returned = Estas entradas se han devuelto
exchanged = Estas entradas se han cambiado
tickets-void = Las entradas ya no son válidas.
still-free = Aún a la venta: { $seats }.
no-longer-free = Algunos de estos asientos ya no están disponibles: { $seats }.
free-soon = De nuevo a la venta en un momento: { $seats }.
find-others = Buscar otros asientos
same-seats = Volver a reservar
you-have-seats = Entradas confirmadas
you-have-extras = Pedido confirmado
charged = Importe pagado: { $amount }.
partly-returned = Has pagado { $paid }. Tu reembolso es de { $refund }.
show-code = Muestra tu entrada en el acceso, en el móvil o impresa.
a-ticket = Esto es una entrada
ticket-code = Código de entrada
ticket-void = Esta entrada ya no es válida.
position = { $number } de { $count }
way = Ruta del acceso a tu asiento
tickets-pdf = Entradas en PDF
to-calendar = Añadir al calendario
to-apple-wallet = Añadir a Apple Wallet
to-google-wallet = Añadir a Google Wallet
mail-again = Reenviar entradas por correo
mailed = Tus entradas están en camino.
undeliverable = No se ha podido entregar el correo con tus entradas. Descárgalas aquí.
tickets-appear = Tus entradas aparecen aquí poco después de comprarlas.
no-coming-tickets = No tienes entradas para próximos eventos.
show-codes = Ver entradas
continue-order = Continuar
to-payment = Ir al pago
not-valid = Canceladas, devueltas y transferidas
tickets-gone = No te quedan entradas
tickets-gone-more = Las has transferido, revendido o devuelto.
other-dates = Otras fechas
resold = entrada de reventa
tickets-returned = Entradas devueltas
past = Anteriores ({ $count })
kept = Guardado en este móvil:
kept-more = Los cambios posteriores no se muestran sin conexión.
opens-offline = Disponible sin conexión.
list-incomplete = Las entradas recién compradas pueden tardar un momento en aparecer.
order-pending = Reserva pendiente de pago
order-unconfirmed = Reserva pendiente de confirmar
order-processing = Procesando tu pago
development-mailbox = Buzón de desarrollo
files = Adjuntos:
signed-in = Has iniciado sesión
continue- = Continuar
buyer-name = Tu nombre (opcional)
buyer-name-hint = Ayuda a la taquilla a encontrar tu pedido si llamas. Lo guardamos en tu cuenta.
other-unpaid = Tienes otra reserva sin pagar:
