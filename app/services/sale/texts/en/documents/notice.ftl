### Refund and dispute notices in the buyer's emails and on the order page.

refunded = { $amount } is being refunded to your original payment method. It can take a few days to appear.
paid-out = The organizer has paid { $amount } back to you.
exchanged = { $amount } from this order went towards your new tickets.
pending = A refund of { $amount } is pending at the payment provider.
stuck = Your bank returned our refund of { $amount }, possibly because the card was cancelled. The money is still yours, and we will try again. If you no longer have the card, tell the organizer where to send the refund.
# Variables: $amount, $order
owed = The organizer owes you { $amount }. Collect it at the box office, or ask there for a bank transfer. Your order number is { $order }.
charged-back = Your bank has reversed { $amount } of the payment (chargeback). That amount will not be refunded again.
bounced = Your payment of { $amount } has failed: your bank has returned the debit.
abandoned = The refund to your original payment method was not possible.
