-- Version 1 of the record. Amounts are in minor units.
-- There are no foreign keys, because the rows of one order can come from several shards and arrive in different transactions.

CREATE TABLE events (
    id uuid NOT NULL,
    house_id uuid NOT NULL,
    name text NOT NULL,
    venue text NOT NULL,
    town text,
    time_zone text NOT NULL,
    starts_at timestamptz,
    ends_at timestamptz,
    sale text NOT NULL,
    opens_at timestamptz NOT NULL,
    currency text NOT NULL,
    currency_digits integer NOT NULL,
    created_at timestamptz NOT NULL,
    PRIMARY KEY (id)
);
CREATE INDEX ON events (house_id, starts_at);
COMMENT ON TABLE events IS 'An event. Deleted events disappear.';
COMMENT ON COLUMN events.house_id IS 'The organizer.';
COMMENT ON COLUMN events.time_zone IS 'IANA name, for AT TIME ZONE. UTC if PostgreSQL does not know the event''s zone.';
COMMENT ON COLUMN events.sale IS 'scheduled (opens by itself at opens_at), open, paused, closed or cancelled.';
COMMENT ON COLUMN events.currency IS 'ISO 4217. All amounts of the event are in its minor units.';
COMMENT ON COLUMN events.currency_digits IS 'Digits of the minor unit: 2 for EUR, 0 for JPY.';

CREATE TABLE ticket_types (
    event_id uuid NOT NULL,
    type_no integer NOT NULL,
    name text NOT NULL,
    PRIMARY KEY (event_id, type_no)
);
COMMENT ON TABLE ticket_types IS 'A ticket type, such as a concession. An event with one kind of ticket has no rows.';

CREATE TABLE sections (
    event_id uuid NOT NULL,
    section_no integer NOT NULL,
    name text NOT NULL,
    category text,
    is_numbered boolean NOT NULL,
    capacity integer NOT NULL,
    price bigint NOT NULL,
    fingerprint bigint NOT NULL,
    PRIMARY KEY (event_id, section_no)
);
COMMENT ON TABLE sections IS 'A part of the hall with one price.';
COMMENT ON COLUMN sections.category IS 'Price category in the hall plan.';
COMMENT ON COLUMN sections.is_numbered IS 'False for general admission, which has no rows in seats.';
COMMENT ON COLUMN sections.capacity IS 'Blocked seats included.';
COMMENT ON COLUMN sections.price IS 'Present price of the first ticket type.';
COMMENT ON COLUMN sections.fingerprint IS 'Used by the exporter.';

CREATE TABLE seats (
    event_id uuid NOT NULL,
    section_no integer NOT NULL,
    seat_no integer NOT NULL,
    seat_id text NOT NULL,
    block text NOT NULL,
    row_label text NOT NULL,
    seat_label text NOT NULL,
    price bigint NOT NULL,
    status text NOT NULL,
    PRIMARY KEY (event_id, section_no, seat_no)
);
COMMENT ON TABLE seats IS 'A numbered seat of an event.';
COMMENT ON COLUMN seats.seat_id IS 'As in the API.';
COMMENT ON COLUMN seats.price IS 'Present price of the first ticket type. What was paid is in order_items.';
COMMENT ON COLUMN seats.status IS 'available, blocked or sold. Reservations do not change it.';

CREATE TABLE orders (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    buyer_id uuid NOT NULL,
    reference text NOT NULL,
    status text NOT NULL,
    channel text NOT NULL,
    ordered_at timestamptz NOT NULL,
    currency text NOT NULL,
    amount bigint NOT NULL,
    PRIMARY KEY (id)
);
CREATE INDEX ON orders (event_id, ordered_at);
CREATE INDEX ON orders (ordered_at);
CREATE INDEX ON orders (buyer_id);
COMMENT ON TABLE orders IS 'An order, from its payment on.';
COMMENT ON COLUMN orders.reference IS 'The short order number that buyers see. Not unique.';
COMMENT ON COLUMN orders.status IS 'paid, processing (its refund is in progress) or refunded.';
COMMENT ON COLUMN orders.channel IS 'online or box_office.';
COMMENT ON COLUMN orders.ordered_at IS 'When the seats were reserved. The time of the payment is in postings.';
COMMENT ON COLUMN orders.amount IS 'Sum of the prices of its valid tickets.';

CREATE TABLE order_items (
    order_id uuid NOT NULL,
    position integer NOT NULL,
    ticket_id uuid NOT NULL,
    section_no integer NOT NULL,
    seat_no integer,
    type_no integer NOT NULL,
    price bigint NOT NULL,
    discount bigint NOT NULL,
    credit bigint NOT NULL,
    is_valid boolean NOT NULL,
    PRIMARY KEY (order_id, position)
);
CREATE INDEX ON order_items (ticket_id);
COMMENT ON TABLE order_items IS 'A ticket of an order, with its price. A change of seats adds an item.';
COMMENT ON COLUMN order_items.seat_no IS 'NULL for general admission.';
COMMENT ON COLUMN order_items.price IS 'What was paid with money, including tax and fees.';
COMMENT ON COLUMN order_items.discount IS 'What a promo code has taken off the ordinary price.';
COMMENT ON COLUMN order_items.credit IS 'What was paid with credit, in addition to price.';
COMMENT ON COLUMN order_items.is_valid IS 'False after a refund, a resale or a change of seats.';

CREATE TABLE payments (
    order_id uuid NOT NULL,
    number integer NOT NULL,
    amount bigint NOT NULL,
    state text NOT NULL,
    method text NOT NULL,
    reference text,
    clerk_id uuid,
    PRIMARY KEY (order_id, number)
);
CREATE INDEX ON payments (reference);
COMMENT ON TABLE payments IS 'A captured payment, or a part of one that is refunded or retained. For sums over time, use postings.';
COMMENT ON COLUMN payments.state IS 'captured, refund_pending, refund_failed, refunded, refunded_otherwise, retained, owed or charged_back.';
COMMENT ON COLUMN payments.method IS 'provider, or at the box office cash, card or transfer.';
COMMENT ON COLUMN payments.reference IS 'The provider''s id of the payment.';
COMMENT ON COLUMN payments.clerk_id IS 'The clerk whose till has taken it.';

CREATE TABLE postings (
    order_id uuid NOT NULL,
    position integer NOT NULL,
    event_id uuid NOT NULL,
    currency text NOT NULL,
    posted_at timestamptz NOT NULL,
    kind text NOT NULL,
    is_reversal boolean NOT NULL,
    debit text NOT NULL,
    credit text NOT NULL,
    amount bigint NOT NULL,
    invoiced bigint NOT NULL,
    clerk_id uuid,
    PRIMARY KEY (order_id, position)
);
CREATE INDEX ON postings (posted_at);
CREATE INDEX ON postings (event_id);
COMMENT ON TABLE postings IS 'An amount that moves between two accounts of the monthly statement. It never changes; a reversal undoes it.';
COMMENT ON COLUMN postings.kind IS 'payment, credit_spent, refund, provider_refund, fee, credit_granted, failed_payment, chargeback, debt, offset or payout.';
COMMENT ON COLUMN postings.is_reversal IS 'If true, debit and credit are already swapped.';
COMMENT ON COLUMN postings.debit IS 'provider, cash, card, transfer, paid_otherwise, pending_refunds, owed, credit, sales, fees or chargebacks.';
COMMENT ON COLUMN postings.credit IS 'As debit.';
COMMENT ON COLUMN postings.amount IS 'Always positive.';
COMMENT ON COLUMN postings.invoiced IS 'Its effect on the taxable sales, including tax: amount, its negative, or 0.';
COMMENT ON COLUMN postings.clerk_id IS 'The clerk, if one of the accounts is a till.';

CREATE TABLE receipts (
    order_id uuid NOT NULL,
    position integer NOT NULL,
    number text NOT NULL,
    seller text NOT NULL,
    issued_at timestamptz NOT NULL,
    corrects text,
    tax_rate integer,
    net bigint NOT NULL,
    tax bigint NOT NULL,
    gross bigint NOT NULL,
    PRIMARY KEY (order_id, position)
);
CREATE INDEX ON receipts (issued_at);
CREATE INDEX ON receipts (number);
COMMENT ON TABLE receipts IS 'The sums of a receipt, an invoice or a credit note at one tax rate. Credit notes are negative.';
COMMENT ON COLUMN receipts.number IS 'As printed on the document.';
COMMENT ON COLUMN receipts.seller IS 'The seller''s name on the document.';
COMMENT ON COLUMN receipts.corrects IS 'For a credit note: the number of the invoice.';
COMMENT ON COLUMN receipts.tax_rate IS 'In hundredths of a percent. NULL if the event states no tax.';

CREATE TABLE tickets (
    id uuid NOT NULL,
    event_id uuid NOT NULL,
    order_id uuid,
    holder_id uuid,
    section_no integer,
    seat_no integer,
    revision integer NOT NULL,
    is_valid boolean NOT NULL,
    PRIMARY KEY (id)
);
CREATE INDEX ON tickets (event_id, section_no, seat_no);
CREATE INDEX ON tickets (order_id);
CREATE INDEX ON tickets (holder_id);
COMMENT ON TABLE tickets IS 'A ticket of a paid order, or one that was imported from another system.';
COMMENT ON COLUMN tickets.id IS 'For an imported ticket as in the feed, and not as in other routes.';
COMMENT ON COLUMN tickets.order_id IS 'NULL for an imported ticket, as are holder_id and section_no.';
COMMENT ON COLUMN tickets.holder_id IS 'The buyer, or the recipient of the last transfer.';
COMMENT ON COLUMN tickets.revision IS 'How often the ticket got a new code.';

CREATE TABLE scans (
    ticket_id uuid NOT NULL,
    position integer NOT NULL,
    event_id uuid NOT NULL,
    scanned_at timestamptz NOT NULL,
    door text NOT NULL,
    movement text NOT NULL,
    is_undone boolean NOT NULL,
    PRIMARY KEY (ticket_id, position)
);
CREATE INDEX ON scans (event_id, scanned_at);
COMMENT ON TABLE scans IS 'An entry or exit at a door. Refused scans are not recorded. A ticket keeps about 200 scans.';
COMMENT ON COLUMN scans.scanned_at IS 'By the scanner''s clock.';
COMMENT ON COLUMN scans.movement IS 'entry, exit, or duplicate_entry: an offline scanner has admitted a ticket that was used or void.';

CREATE TABLE customers (
    id uuid NOT NULL,
    email text NOT NULL,
    name text,
    news_consent_at timestamptz,
    PRIMARY KEY (id)
);
COMMENT ON TABLE customers IS 'A person with an account, including staff. Empty without --personal-data.';
COMMENT ON COLUMN customers.id IS 'As orders.buyer_id, tickets.holder_id and clerk_id.';
COMMENT ON COLUMN customers.news_consent_at IS 'When the person agreed to receive news; NULL without consent.';

CREATE TABLE order_contacts (
    customer_id uuid NOT NULL,
    order_id uuid NOT NULL,
    email text,
    name text,
    PRIMARY KEY (customer_id, order_id)
);
CREATE INDEX ON order_contacts (order_id);
COMMENT ON TABLE order_contacts IS 'The name and email address that a box office has entered or corrected for a paid order. Empty without --personal-data.';

CREATE TABLE export_state (
    singleton boolean DEFAULT true CHECK (singleton) NOT NULL,
    cursor text NOT NULL,
    complete_at timestamptz NOT NULL,
    PRIMARY KEY (singleton)
);
COMMENT ON TABLE export_state IS 'The position of the exporter. One row, after the first copy.';
COMMENT ON COLUMN export_state.cursor IS 'Position in the feed.';
COMMENT ON COLUMN export_state.complete_at IS 'The record contains everything that the cluster had acknowledged at this time.';

CREATE TABLE export_people (
    bucket smallint NOT NULL,
    fingerprint bigint NOT NULL,
    PRIMARY KEY (bucket)
);
COMMENT ON TABLE export_people IS 'Used by the exporter to find changes of personal data.';
