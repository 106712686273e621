-- The readers whose check-ins print a badge. paired_at: earlier scans never print.
CREATE TABLE print_badge_pairing (
  reader    $uuid$ NOT NULL PRIMARY KEY,
  campaign  $key$  NOT NULL,
  terminal  $key$  NOT NULL,
  format    text   NOT NULL,
  paired_at bigint NOT NULL
);

-- A row for each badge that was requested. It stays as long as its ticket, so that no later check-in prints again.
-- id: the ID of the print job. is_pending: the job still has to be put into the terminal's queue.
CREATE TABLE print_badge (
  id           $uuid$  NOT NULL PRIMARY KEY,
  campaign     $key$   NOT NULL,
  certificate  $uuid$  NOT NULL,
  terminal     $key$   NOT NULL,
  format       text    NOT NULL,
  requested_at bigint  NOT NULL,
  is_pending   boolean NOT NULL
);

CREATE INDEX print_badge_certificate ON print_badge (certificate);
CREATE INDEX print_badge_pending ON print_badge (terminal, requested_at) WHERE is_pending;
