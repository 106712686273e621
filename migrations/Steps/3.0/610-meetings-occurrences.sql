CREATE TABLE meeting_occurrence (
  meeting         $key$   NOT NULL,
  number          integer NOT NULL,
  starts          bigint  NOT NULL,
  server          text    NOT NULL,
  counted_outcome integer,
  outcome         integer,
  name            text,
  search_key      $key$,
  ends            bigint,
  guest_names     text,
  host_names      text,
  waited_from     bigint,
  waited_until    bigint,
  PRIMARY KEY (meeting, number)
);

CREATE INDEX meeting_occurrence_earlier ON meeting_occurrence (starts) WHERE outcome IS NOT NULL;
