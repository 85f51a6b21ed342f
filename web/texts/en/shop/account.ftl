### Sign-in pages and the account page of the shop.

sign-in-why = We will email you a sign-in code, so you need no password. Your tickets are linked to this email address.
sign-in-to-join = To join the waiting room, please confirm your email address first. We will email you a sign-in code.
sign-in-organizer = For organizers. To protect your events, we email you a sign-in code even if you are already signed in to the shop.
# Heading above a form that was submitted after the session expired.
signed-out = Please sign in again
signed-out-more = Your session has expired. Everything you entered is kept on this page: open a new tab to sign in, then come back and submit it again.
send-again = Submit again
# Below the seats that a visitor has chosen.
reserved-after = We will reserve your selection as soon as you sign in.
email = Email address
send-code = Send me a code
other-ways = Other ways to sign in
your-code = Check your email
# Followed by an email address.
code-sent-to = We sent a sign-in code to
# Followed by an email address, while the email waits to be sent.
code-sending-to = We are sending a sign-in code to
code-wait =
    { $count ->
        [one] Many people are signing in. Your email will take about { $count } minute. A new code would not arrive sooner.
       *[other] Many people are signing in. Your email will take about { $count } minutes. A new code would not arrive sooner.
    }
codes-busy = Too many people are signing in.
codes-busy-more = Your code would not arrive in time. Please try again in a minute.
no-cookies = Your browser does not accept cookies.
no-cookies-more = This shop needs them to sign you in and to keep your place in a queue. Allow cookies for this site, or use another browser, and try again.
change = Change
code-from-mail = Sign-in code
tries-left = Check the most recent email. Attempts left: { $count }.
your-name = Your name
your-name-more = The box office uses it to find your tickets, and recipients see it when you transfer one.
name = First and last name
save = Save
name-wrong = Enter up to 200 characters on one line.
new-code = Send a new code
link-why = For your security, please confirm that you want to sign in.
# Heading above an email address.
link-yours = Is this your email address?
link-yours-why = The sign-in code was not requested in this browser. Tickets you buy here will be linked to this email address.
link-mine = Yes, sign in
link-other = No, use another email
# Section heading on the account page.
your-events = Your events
your-events-more = As an organizer, you can create events, put them on sale and track sales.
to-your-events = Go to your events
sign-out = Sign out
other-devices = Other devices
other-devices-more = Lost your phone? This signs you out on all devices, including this one.
sign-out-everywhere = Sign out everywhere
# Section heading on the account page.
passkeys = Passkeys
passkeys-more = Sign in with your fingerprint, your face or a PIN, without waiting for an email. The key stays on your device or in your password manager.
passkey-name = Name, such as My phone
add-passkey = Add a passkey
use-passkey = Sign in with a passkey
passkey-failed = That did not work. Try again, or use a sign-in code.
remove = Remove
your-data = Your data
your-data-more = Get a file with all the data we store about you.
download-data = Download my data
erase = Delete my account
erase-more = Your name and email address will be permanently deleted. Your tickets stay valid, but you will no longer see them here, so download them first.
elsewhere = Manage your account
elsewhere-more = Our ticketing provider keeps your account. Sign in there to change your name, download your data or delete the account.
erase-sure = Yes, delete my data
