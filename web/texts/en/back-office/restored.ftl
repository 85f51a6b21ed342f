### The page of a shop that was restored from a backup.

# Variables: $day, $clock
restored-today = Restored today, { $day }, at { $clock }.
# Variables: $day, $clock
restored-on = Restored on { $day } at { $clock }.
minutes-lost =
    { $count ->
        [one] { $count } minute of sales was lost
       *[other] { $count } minutes of sales were lost
    }
hours-lost =
    { $count ->
        [one] { $count } hour of sales was lost
       *[other] { $count } hours of sales were lost
    }
days-lost =
    { $count ->
        [one] { $count } day of sales was lost
       *[other] { $count } days of sales were lost
    }
none-lost = No payments were lost
not-known-yet = The losses are not known yet
backup-from = The backup is from { $time }.
# Variables: $provider, $time
last-payment = The last payment that { $provider } has for this shop is from { $time }.
box-office = Box office sales after the backup left no trace.
# The link `check-access` ends this message, and the next one.
after-resuming = Enter them again after you resume. Before that,
now = Enter them again and
check-access = check who has access
# Variables: $provider, $account
unreachable = { $provider } does not answer, so the payments of the account “{ $account }” are missing here.
# Variables: $provider, $account
unused = { $provider } does not answer for the account “{ $account }”, which was skipped, or not in use at the time of the backup. You can resume without it.
# Variables: $provider, $account
delayed = { $provider } reports the payments of the account “{ $account }” days later, so they are missing here. You can resume now. Its refunds wait for the report, and its lost orders are refunded then.
reading = Refunds are still being read, so more items may follow.
reload = Reload
cancelled = { $event } was cancelled after the backup. Its sale is paused. Cancel it again after you resume.
open-event = Open the event

since-backup = At { $provider } since the backup
time = Time
what = What
order-or-buyer = Order or buyer
amount = Amount
when-resuming = When you resume
payment = Payment
refund = Refund
failed-refund = Failed refund
chargeback = Chargeback
order = Order
no-email = No email address
we-keep = We keep it.
gets-tickets = The buyer gets the tickets
we-refund = We refund it.
order-lost = The order is lost
we-record = We record it.
tickets-void =
    { $count ->
        [one] { $count } ticket becomes invalid
       *[other] { $count } tickets become invalid
    }
your-decision = Your decision, below
# Variables: $page, $pages
page-of = Page { $page } of { $pages }
previous-page = Previous page
next-page = Next page

need-decision =
    { $count ->
        [one] { $count } item needs a decision
       *[other] { $count } items need a decision
    }
held-since-restore = On hold since the restore
# These three questions follow the order's number and a colon.
which-ticket = which ticket was refunded?
which-tickets = which tickets were refunded?
paid-otherwise = has the buyer got the { $amount } in another way?
# Variables: $amount, $paid, $event
refunded-part = { $amount } of { $paid } went back for { $event }.
stay-valid =
    { $count ->
        [2] Neither: both stay valid
        [one] No: it stays valid
       *[other] None: all stay valid
    }
ask-box-office = Ask the box office. The order is for { $event }.
paid-out = Yes, it was paid out
still-owed = No, we still owe it
more-decisions = The other items appear when you have saved these.
save = Save decisions
decided = Your decisions were saved.
decided-before = Order { $order } has already been decided, so your answer was not saved. Check that order, and send the form again.
no-answer = Nothing was saved. Select at least one answer.
none-and-tickets = Nothing was saved. For each order, select either tickets or that all stay valid.
after-restore = Orders on hold since the restore
all-decided = Nothing needs a decision

refunded =
    { $count ->
        [one] { $count } lost order is refunded
       *[other] { $count } lost orders are refunded
    }
emailed =
    { $count ->
        [one] { $count } buyer gets an email
       *[other] { $count } of their buyers get an email
    }
start-again = Sales, emails and refunds start again
stay-paused = The sales that existed at the backup stay paused until the list has been read.
switch-off = First switch off the old machine.
stay-held = Orders without a decision stay on hold until you decide.
resume = This is the real shop: resume
resume-anyway = Resume anyway
resume-question = Resume the shop? It refunds lost orders and emails real buyers. That cannot be undone.
only-testing = Only testing a backup?
only-testing-more = Leave the test copy closed, and delete it afterwards. If you resume it, it refunds and emails real buyers.
old-shop-answers = The shop stays closed, because the old shop still answers at { $address }. Switch it off, and resume again. If it is the real shop, do not resume this copy.
old-shop-sells = The shop stays closed, because the old shop has begun payments since the restore. If it is the real shop, do not resume this copy. Otherwise switch it off, and choose “Override and resume”.
refused-unreachable = The shop stays closed, because a payment provider did not answer.
list-changed = The list has changed, so the shop stays closed. Check the list, and resume again.
force = Override and resume
force-question = Resume although the old shop seems to run? Its orders since the backup are refunded. While both run, they can sell the same seat twice.
resumed = The shop is open again
