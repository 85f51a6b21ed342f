### Menu and tabs of the back office.

menu = Menu
event = Event
pages = Pages of this section
without-date = No date
# Variables: $start, $end
period = { $start } to { $end }
# A tour has this heading only with several nights.
tour = Tour, { $count } nights
view-in-shop = View in shop
shop = Shop
events = Events
archive = Archive
orders = Orders
money = Money
statement = Statement
bank = Bank statements
takings = Takings
closings = Till closing
doors = Doors
settings = Settings
profile = Profile
team = Team
halls = Halls
tax = Tax
webhooks = Webhooks
subscribers = Newsletter
overview = Overview
live = Live figures
whole-tour = Tour and phases
nights = Nights
sources = Sales by source
counter = Counter
reservations = Reservations
seats = Seats
guests = Guests
reports = Reports
complimentary = Complimentary tickets
waiting-list = Waiting list
announcements = Announcements
review = Fraud review
prices = Prices
prices-and-limits = Prices and limits
ticket-types = Ticket types
promo-codes = Promo codes
scanners = Scanners
door-list = Check-in list
imported = Imported tickets
setup = Setup
details = Details
dates = Dates
phases = Sale phases
image = Image
questions = Questions
translations = Translations
website = Website
postpone = Postpone
end = Close or cancel
areas = Tickets and extras
bank-transfer = Bank transfer
# The strip of a restored shop. One of the two sentences follows it.
closed = Closed:
closed-for-admins = this shop was restored from a backup. It sells, sends and refunds nothing until you resume it.
closed-for-staff = this shop was restored from a backup. It sells, sends and refunds nothing until its admin resumes it. Scanning works.
# Follows "Test mode:".
test-mode = no money is taken. Test tickets become invalid when you go live.
go-live = How to go live
