-- Version 2 of the record: tours and their sale phases; areas, price tiers and days.

ALTER TABLE events ADD COLUMN tour_id uuid;
CREATE INDEX ON events (tour_id);
COMMENT ON COLUMN events.tour_id IS 'Shared by the nights of a tour. NULL for an event that has never had other nights or phases.';

ALTER TABLE orders ADD COLUMN phase_no integer;
COMMENT ON COLUMN orders.phase_no IS 'The phase of the event''s tour that has admitted the buyer. NULL outside of phases.';

CREATE TABLE phases (
    id uuid NOT NULL,
    tour_id uuid NOT NULL,
    phase_no integer NOT NULL,
    name text NOT NULL,
    sale text NOT NULL,
    opens_at timestamptz NOT NULL,
    ends_at timestamptz,
    share_percent integer,
    access text NOT NULL,
    ballot_closes_at timestamptz,
    ballot_winners integer,
    PRIMARY KEY (id)
);
CREATE INDEX ON phases (tour_id, phase_no);
COMMENT ON TABLE phases IS 'A sale phase of a tour, such as a presale or a ballot. Deleted phases disappear.';
COMMENT ON COLUMN phases.sale IS 'As events.sale. It does not change at ends_at.';
COMMENT ON COLUMN phases.ends_at IS 'NULL if it lasts as long as the nights sell.';
COMMENT ON COLUMN phases.share_percent IS 'The part of each section that it adds to those of earlier phases. NULL for all seats.';
COMMENT ON COLUMN phases.access IS 'everybody, shared_code, generated_codes, listed_codes, member_numbers or email_addresses.';
COMMENT ON COLUMN phases.ballot_closes_at IS 'When the registration closes. NULL unless it is a ballot, as is ballot_winners.';

ALTER TABLE sections ADD COLUMN area text, ADD COLUMN tier text, ADD COLUMN kind text, ADD COLUMN area_capacity integer;
COMMENT ON TABLE sections IS 'A part of the hall with one price, or a price tier of an area.';
COMMENT ON COLUMN sections.capacity IS 'Blocked seats included. Tiers share the capacities of their area and its days, so their capacities do not add up.';
COMMENT ON COLUMN sections.area IS 'The product of which the section is a price tier. NULL for other sections, as are tier, kind and area_capacity.';
COMMENT ON COLUMN sections.tier IS 'NULL for a tier without a name.';
COMMENT ON COLUMN sections.kind IS 'ticket, extra or donation. Extras and donations have rows in order_items and tickets, but are not admissions.';
COMMENT ON COLUMN sections.area_capacity IS 'Maximum for all tiers of the area together. NULL if it has none of its own.';

CREATE TABLE days (
    event_id uuid NOT NULL,
    day_no integer NOT NULL,
    name text NOT NULL,
    starts_at timestamptz NOT NULL,
    ends_at timestamptz NOT NULL,
    capacity integer,
    PRIMARY KEY (event_id, day_no)
);
COMMENT ON TABLE days IS 'A day of an event: a period in which a ticket admits once.';
COMMENT ON COLUMN days.day_no IS 'Position among the event''s days, from 0. It changes when an earlier day is added.';
COMMENT ON COLUMN days.capacity IS 'Maximum for the tickets of all areas with this day, without extras. NULL if there is none.';

CREATE TABLE area_days (
    event_id uuid NOT NULL,
    area text NOT NULL,
    day_no integer NOT NULL,
    PRIMARY KEY (event_id, area, day_no)
);
COMMENT ON TABLE area_days IS 'A day on which the tickets of an area admit. Those of an area without rows admit once, at any time.';
