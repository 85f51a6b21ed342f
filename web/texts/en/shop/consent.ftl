### Consents to news on the account page, and the page of an unsubscribe link.

# Section heading on the account page.
newsletters = Newsletters
# Followed by the wording of the consent.
agreed-on = You agreed on { $date }:
# Heading and button.
unsubscribe = Unsubscribe
subscribed = You are subscribed. You can unsubscribe on your account page.
question = Do you want to stop getting news from { $house }?
unsubscribed = You are unsubscribed
withdrawn = { $house } no longer has your consent to send you news.
tickets-stay = You will still get emails about your orders and tickets.
settlements-question = Do you want to stop getting settlements from { $house }?
settlements-stopped = Settlements stopped
settlements-removed = Your address is on no settlement of { $house }.
