### The largest groups of a waiting room and its exemptions, on the live pages.

title = Largest email domains in the queue
title-of-phase = Largest email domains: { $phase }
domain-head = Domain
people = People
share = Share
none-large = No domain stands out.
without-providers = Mailbox providers such as Gmail are left out.
in-draw = Limits in the draw
rule = A reseller can create any number of addresses at one domain. So a domain keeps { $count } entries in the ordinary order, or the square root of its entries if that is more. Its others wait behind everyone else. Known email providers and universities have no limit. Exempt only domains that you trust, such as a school or a company.
none-yet = No domain has more than { $count } entries so far.
none-moved = The list is closed. No entry was moved to the back.
# Instead of a domain.
unknown = Unknown domain
# Variables: $count, $kept, $moved
will-move = { $count } entries: { $kept } in the ordinary order, { $moved } at the back.
# Variables: $count, $kept, $moved
were-moved = { $count } entries when the list closed: { $kept } in the ordinary order, { $moved } moved to the back.
exempt-entries =
    { $count ->
        [0] Exempt. No entries.
        [one] Exempt. { $count } entry, in the ordinary order.
       *[other] Exempt. All { $count } entries are in the ordinary order.
    }
exempt = Exempt
limit = Remove the exemption
domain = Another domain
domain-more = Also before anyone has joined with it
exempt-domain = Exempt this domain
exempted = { $domain } is exempt, with all its subdomains.
no-domain = Enter one domain, such as school.example, or one email address.
no-group = This is a known email provider or university. It has no limit, and needs no exemption.
public-suffix = This is the ending of many domains. Enter the whole domain: everything after the @.
too-late = The list for the draw has closed, so exemptions can no longer be changed.
too-many = A waiting room is limited to 100 exemptions. Remove one first.
