-- The dates that staff have ticked in the register. The audit log says who did, and no door or count reads them.
-- holder_id: see TicketLineage. day: the number of days since 1 January of the year 1.
-- session_id: the session that was ticked, or the nil UUID for the day itself.
-- Owner: grains/Tallying/Attendees
CREATE TABLE tally_tick (
  holder_id  $uuid$  NOT NULL,
  day        integer NOT NULL,
  session_id $uuid$  NOT NULL,
  campaign   $key$   NOT NULL,
  ticked_at  bigint  NOT NULL,
  PRIMARY KEY (holder_id, day, session_id)
);

CREATE INDEX tally_tick_campaign ON tally_tick (campaign, day);

-- is_self_named: whether the name was typed on the ticket's own page. Such a name links it to no other ticket.
ALTER TABLE tally_certificate ADD COLUMN is_self_named boolean NOT NULL DEFAULT FALSE;
