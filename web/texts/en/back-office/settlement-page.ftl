### The page around the settlement of an event. The texts of its tables are in the services' `settlement.ftl`.

pdf = PDF
all-nights = All nights
holds = Holds (blocked seats)
emails = Email these figures every morning to
emails-more = At 07:00, as PDF and XLSX, until the morning after the event. Separate addresses with commas.
not-an-address = “{ $text }” is not an email address.
has-unsubscribed = “{ $text }” has unsubscribed from your settlements.
too-many = Enter at most { $max } email addresses.
has-ended = The event is over or cancelled, so no further emails are sent.
# Variables: $address, $max
gets-too-many = “{ $address }” already gets { $max } of your settlements, which is the limit.
