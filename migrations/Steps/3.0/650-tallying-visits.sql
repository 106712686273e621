ALTER TABLE tally_campaign_details ADD COLUMN day_ends text NOT NULL DEFAULT '00:00:00';

CREATE TABLE tally_arrival (
  ticket_id   $uuid$  NOT NULL,
  zone        $key$   NOT NULL,
  time        bigint  NOT NULL,
  campaign    $key$   NOT NULL,
  day         integer NOT NULL,
  certificate $uuid$  NOT NULL,
  ticket_type $key$   NOT NULL,
  amount      integer NOT NULL,
  former      integer,
  PRIMARY KEY (ticket_id, zone, time)
);

CREATE INDEX tally_arrival_ticket ON tally_arrival (campaign, day, ticket_id);
CREATE INDEX tally_arrival_changed ON tally_arrival (former) WHERE former IS NOT NULL;

CREATE TABLE tally_arrival_total (
  campaign    $key$   NOT NULL,
  day         integer NOT NULL,
  zone        $key$   NOT NULL,
  ticket_type $key$   NOT NULL,
  added       bigint  NOT NULL,
  removed     bigint  NOT NULL,
  PRIMARY KEY (campaign, day, zone, ticket_type)
);

CREATE TABLE tally_visitor_count (
  campaign  $key$   NOT NULL,
  first_day integer NOT NULL,
  last_day  integer NOT NULL,
  added     bigint  NOT NULL,
  removed   bigint  NOT NULL,
  counts    text    NOT NULL,
  PRIMARY KEY (campaign, first_day, last_day)
);

CREATE TABLE tally_date_figure (
  campaign   $key$   NOT NULL,
  day        integer NOT NULL,
  session_id $uuid$  NOT NULL,
  expected   integer NOT NULL,
  arrived    integer NOT NULL,
  PRIMARY KEY (campaign, day, session_id)
);
