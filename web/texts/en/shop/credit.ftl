### Customer credit notes and buttons at checkout and on order and return pages.

# Variables: $amount, $organizer
balance = You have { $amount } of credit with { $organizer }. It never expires, and you can use it on your next purchase.
spend = Use my credit of { $amount }
pays = Your credit covers { $amount }.
keep = Keep my credit
pay = Pay with my credit
paid = { $amount } was paid with credit.
granted = { $amount } was issued as credit.
amount = { $amount } of credit
# Variables: $money, $credit
both = { $money } and { $credit }
gets = You get { $amount } as credit for other events by this organizer.
buyer-gets = The original buyer gets { $amount } as credit.
