-- Version 2 of the record: tours and their sale phases.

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
