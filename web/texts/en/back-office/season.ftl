### The filter and the totals of the back office's list of events.

search = Name or venue
filters = Filters
period = Time
state = Status
any = Any
upcoming = Upcoming
past = Past
all = All, including archived
scheduled = Not on sale yet
archived = Archived
first-day = From
last-day = Until
with-archived = Archived events are included when you search or filter.
apply = Show events
reset = Clear filters
none-found = No events found.
events = Events: { $count }
dates = Dates: { $count }
show-dates = Dates
tickets = Tickets: { $count }
revenue = Revenue: { $amount }
not-counted = Archived events whose tickets are not counted here: { $count }
