### Seating plan editor in the back office.

tools = Tools
choose = Select
line = Line
arc = Arc
aisle = Aisle
number = Number
paint = Paint
table = Table
standing = General admission
stage = Stage
door = Door
floor = Seating plan. Arrow keys move the selection or the view. Enter places a table, a door, a stage or a standing area in the middle. Plus and minus zoom, 0 shows everything. All items are also in the list beside the plan.
undo = Undo
redo = Redo
hint-choose = Tap to select a row, and again for one seat. Drag to select several.
hint-line = Drag a rectangle to fill it with rows.
hint-aisle = Tap between two seats to add an aisle, and again to remove it.
hint-number = Tap a seat and type its number.
hint-paint = Choose a category, and draw over the seats.
hint-put = Tap to place it.
hint-area = Drag a rectangle.
seats =
    { $count ->
        [one] { $count } seat
       *[other] { $count } seats
    }
places = Capacity: { $count }
categories = Categories
category-name = Name of category { $letter }
paint-with = Paint with { $category }
remove-category = Remove { $category }
another-category = Add category
new-category = Category { $letter }
row = Row { $row }
# Variables: $first, $last
rows = Rows { $first } to { $last }
seat = Seat { $seat }
several =
    { $count ->
        [one] { $count } item
       *[other] { $count } items
    }
per-row = Seats per row
row-distance = Row spacing
numbers = Numbers, from left to right
more = Names, curve and spacing
first-row = Name of the front row
falling = Row names descend towards the back
first-number = First number
every-second = Every second number
pitch = Seat spacing
bow = Curve
cm = cm
entrance = Entrance
any-door = any door
floor-name = Floor
label = Name
capacity = Capacity
chairs = Chairs at the table
is-long = A long table
special = Seat attributes
wheelchair = Wheelchair space
companion = Companion seat
transfer = Armrest folds away
hearing = Induction loop
sign-language = Good view of the sign language interpreter
restricted-view = Restricted view
extra-legroom = Extra legroom
at-aisle = Aisle seat
note = Note for buyers
single-seats = Single seats
copy = Copy
mirror = Mirror
turn-left = Rotate left
turn-right = Rotate right
remove = Remove
done = Done
everything = Everything in the hall
stands = general admission, capacity { $count }
checking = Checking…
ready = No problems found.
one-fault = You can sell seats once { $item } is fixed.
faults =
    { $count ->
        [one] You can sell seats once { $count } error is fixed.
       *[other] You can sell seats once { $count } errors are fixed.
    }
the-plan = the plan
twice = Two seats are called { $seat }
aisle-width = Aisle { $width } cm
number-again = Renumber
empty = Add rows first.
name-missing = Enter a name for the hall.
not-checked = The plan could not be checked just now. It is kept in this browser.
signed-out = You are signed out. Sign in again in another tab, then save. Your work is kept in this browser.
not-kept = This browser cannot keep your work. Save before you leave the page.
restored = Your unfinished work was restored.
begin-again = Start over
unknown = This hall no longer exists.
tables = Tables
