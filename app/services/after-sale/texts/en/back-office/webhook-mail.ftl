### Email to the admins of a house about a webhook that was disabled automatically.

subject = Your webhook to { $host } was disabled
opening = The webhook { $name } was disabled, and receives no messages.
after-failures = A message has failed for three days.
by-receiver = Your server answered 410 Gone.
lost-admin = The member who set it up is no longer an admin, or its API key is no longer valid.
repair = Repair your server or skip the failed message, then enable the webhook.
take-over = Check that the URL is yours, then enable the webhook.
# Used instead of a link when the shop's URL is not configured.
without-link = You find it in the back office, under Settings > Webhooks.
ending = The webhook then continues where it stopped, as long as the waiting messages are still kept.
headline = A webhook was disabled
# Without the colon, it is the label of a button.
open = Open the webhook:
why = You get this email as an admin of the organizer.
