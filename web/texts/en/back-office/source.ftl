### Sales by source and by promo code, and tracking links.

title = Sales by source
explanation = The source of a visit is its tracking link, or its utm_source, utm_medium and utm_campaign. Tickets and revenue are after refunds. Visits can take half a minute to appear.
by-source = Sources
by-promo-code = Promo codes
nothing = Nothing has been counted yet.
links = Tracking links
links-more = Use one link for each advertisement, post or newsletter. A link works for all of your events, and removing it keeps its figures.
name = Name of the new link
name-more = Buyers see it in the address, for example poster or instagram/story.
add = Create link
remove = Remove link
to-event = Link to this event
to-events = Link to all of your events
name-invalid = Enter a name of up to 40 characters, with at most 8 digits and no @. The name “other” is reserved.
links-max = You can have { $max } tracking links. Remove one first.
