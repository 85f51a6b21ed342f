### Shop page for transferring tickets.

title = Transfer tickets
which = Select tickets
email = Recipient email address
words = Message (optional)
stays = The tickets stay yours until the recipient accepts them. After that, your ticket codes are no longer valid.
send = Send tickets
offered = Pending transfers
# Variables: $email, $time
offered-to = Sent to { $email }, expires { $time }
somebody = someone else
withdraw = Cancel transfer
sent = Transfer sent. We have emailed the recipient and will let you know when they accept.
withdrawn = Transfer cancelled for this ticket. It is still yours.
none = You have no tickets that can be transferred.
nothing = Choose at least one ticket.
own-address = This is your own email address. Enter the email address of the recipient.
long-words = Your message is too long. Use one line of up to 200 characters.
first-off-sale = To transfer these tickets, remove their resale listing first.
to-sale = Remove listing
back = Back to your tickets
