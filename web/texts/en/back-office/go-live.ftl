### The page on which an admin learns how to leave test mode.

title = Go live
no-test-keys = This shop is not in test mode.
no-orders = No order with valid tickets is marked as a test order.
orders =
    { $count ->
        [one] { $count } test order becomes void
       *[other] { $count } test orders become void
    }
effect = Their seats go back on sale, and their revenue is reversed. Free orders stay, and so do those that were paid at the box office or by bank transfer.
unmarked = Orders that may be tests: { $count }
unmarked-effect = These orders stay valid, because the shop cannot tell whether their money was real. If your payment provider lists the payment of one among its test payments, open that order and refund it before you go live.
order = Order
event = Event
buyer = Buyer
tickets = Tickets
price = Price
more = Not listed: { $count }
steps = Change to live keys
get-keys = Activate your account at the payment provider, and copy its live keys.
enter-keys = On the shop's server, enter the keys with this command:
restart = Restart the shop. The test orders then become void.
settings = If the shop was not set up with “usher serve”, or uses Adyen, its operator changes the keys in the settings and restarts all nodes.
