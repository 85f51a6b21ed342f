### The checks before a sale. Text between backticks is shown as code.

mail = Mail server
payment-rate = Payment rate
machine = Machine
waiting-room = Waiting room
payment-keys = Payment keys
sender-records = Sender’s records
draw = The draw
certificate = Certificate
backups = Backups
bot-protection = Bot protection
shop = Shop
not-checked = Not checked
measured = measured
assumed = assumed

no-mail = No mail server
no-mail-remedy = Buyers get neither sign-in codes nor tickets by email. Set `mail.smtp` and `mail.from` in the server’s settings file.
trial-mail-remedy = A development shop shows its emails instead of sending them. Use it only for trials.
sends-measured = It sends { $rate } emails a minute (measured).
sends-stated = It sends { $rate } emails a minute (your setting).
sends-assumed = It sends { $rate } emails a minute (assumed). Your provider may allow fewer.
# Variables: $minutes, $people
codes-take = { $minutes } minutes for { $people } sign-in codes
codes-in-time = Sign-in codes arrive in time for a crowd of { $people }.
codes-at-turn = People join with their email address, and get a code when their turn is near.
codes-late = Sign-in codes arrive too late at this admission rate
codes-late-remedy = Admit at most { $rate } people a minute, or raise `mail.connections_max` and `mail.emails_per_minute` in the server’s settings file if your provider allows it.
verify-at-turn = Verify email addresses at the turn, so that only people who are nearly admitted need a code. This keeps fewer bots out.
sign-in-early = Ask buyers to sign in days before, or raise `mail.connections_max` and `mail.emails_per_minute` in the server’s settings file if your provider allows it.

# Variables: $served, $needed
serves = The account serves { $served } payments a minute (its stated limit). The sale needs { $needed }.
payments-wait = Payments have to wait
payments-wait-remedy = Admit fewer people a minute, or ask your provider for a higher limit and set `payments.orders_per_minute` in the server’s settings file.
limit-unknown = The account’s limit is unknown
limit-unknown-remedy = Ask your provider how many payments it serves a minute, and set `payments.orders_per_minute` in the server’s settings file.

# Variables: $arrivals, $first, $purchases, $second
machine-takes = It takes { $arrivals } arrivals ({ $first }) and { $purchases } purchases ({ $second }) a minute.
# Variables: $minutes, $people
joins-take = { $minutes } minutes for { $people } people to join
joins-remedy = Ask people to join the waiting room early, or use a machine with more cores.
purchases-needed = The sale needs { $rate } purchases a minute
purchases-remedy = Admit fewer people a minute, or use a machine with more cores.
rehearse = The assumption is that of slow cores. Rehearse the sale to measure this machine.

admits = You admit { $rate } a minute.
no-tickets = No tickets are available
no-tickets-remedy = Release blocked seats, or raise the share of the phase. A closed sale sells nothing.
no-admission = The admission rate is 0
raise-rate = Set a rate on the live page.
ends-early = The phase ends before it sells out
ends-early-remedy = Let it end later, or admit more people a minute.
no-room = No waiting room
no-room-detail = Everyone chooses seats at once, and the fastest win.
no-room-remedy = Add a sale phase. Every phase has a waiting room.
no-room-needed = This crowd needs none.

keys-fine = No problem with keys or webhooks is reported.
test-keys = Test keys: buyers pay no real money
test-keys-remedy = Enter the live keys of your account.
no-provider = No payment provider
no-provider-remedy = Add an account in the server’s settings file under `[payments]`, unless the tickets are free.

records-fine = No fault was found in the sender’s domain.
spf-wrong = No valid SPF record
dmarc-wrong = No valid DMARC record
foreign-domain = The sender’s domain is not yours
spam = Sign-in codes and tickets may land in spam.
records-remedy = Change the record at your DNS provider.
foreign-domain-remedy = In the server’s settings file, set `mail.from` to an address at your own domain.
records-unread = Look the record up at your DNS provider.

beacon-answered = Its public beacon answered in { $ms } ms.
beacon-silent = The public beacon does not answer
beacon-effect = Without its random value, no buyer is admitted.
beacon-remedy = Let every node reach one of `beacon_urls`, or be ready to submit the value yourself.
test-beacon = The test beacon, whose values anyone can predict
test-beacon-remedy = Use it only for trials.

valid-until = Valid until { $date }.
renews-itself = It renews by itself.
expires-before = It expires before the sale opens
expires-before-remedy = Replace the certificate’s files.
no-certificate = This node has no certificate
no-certificate-remedy = If a proxy serves the shop, check its certificate with `usher doctor`. Otherwise set up HTTPS.

backups-fine = No problem is reported.
not-in-development = A development shop does not watch its backups. Use it only for trials.
proof-of-work = Proof of work and limits per network are on.
captcha = A CAPTCHA and limits per network are on.
no-challenge = Joining needs no challenge
no-challenge-remedy = Set `challenge` to `auto` in the server’s settings file.
shop-fine = No other problem is reported.
