### Email to buyers whose paid orders were lost when a backup was restored.

subject = Your order was cancelled: { $event }
# Variables: $order, $event, $amount
text = Your order { $order } for { $event } was lost because of a technical failure. Its tickets are not valid. { $amount } is being refunded to your original payment method. We are sorry. Please order again if you would like to attend.
headline = Your order was cancelled
# Variables: $order, $amount
without-event = Your order { $order } was lost because of a technical failure. Its tickets are not valid. { $amount } is being refunded to your original payment method. We are sorry. Please order again if you would like to attend.
