### Email with a sign-in code.

# Variables: $code, $shop
subject = { $code } is your sign-in code for { $shop }
opening = Your sign-in code is { $code }

    Enter it on the page where you are signing in. It is valid for 10 minutes.
valid-at = This code is valid only at { $domain }. Do not enter it on any other website.
or-link = Or open this link and confirm:
ending = If you did not request this sign-in code, you can ignore this email. Never share the code with anyone.
