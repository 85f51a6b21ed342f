### Back-office page for the ticket types of a published event.

more = A retired ticket type is no longer sold. Sold and reserved tickets keep their type.
none = All tickets are of the same type so far.
ordinary = Default type, always on sale
retired = Retired
retire = Retire
retire-sure = Stop selling { $type }, online and at the counter? Its tickets stay valid.
resume = Sell again
new = New ticket type
name = Name
name-more = cannot be changed later
ordinary-name = Name of the existing tickets
price = Price: { $category }
companion = Only with a wheelchair space
tax = The new type gets the tax rate of the default type.
add = Add ticket type
taken = A ticket type with this name exists already.
full = An event can have 8 ticket types, including retired ones.
edit = Edit
conditions = Conditions of ticket types
needs-adult = Only with an adult's ticket
# Before the name of a category.
not-in = Not sold in
