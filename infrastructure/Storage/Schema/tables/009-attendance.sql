-- Lost codes, each with the certificate that its holder has now.
CREATE TABLE tally_replacement (
  certificate $uuid$ NOT NULL PRIMARY KEY,
  replacement $uuid$ NOT NULL
);

CREATE INDEX tally_replacement_current ON tally_replacement (replacement);

-- When readers' pages were last heard of, and how many scans they still held then (NULL: they did not say).
CREATE TABLE tally_contact (
  campaign $key$  NOT NULL,
  reader   $uuid$ NOT NULL,
  seen_at  bigint NOT NULL,
  unsent   integer,
  PRIMARY KEY (campaign, reader)
);

-- The next three are derived from tally_certificate and tally_event when a list is read (AttendanceIndex); scans do not write them.
CREATE TABLE tally_person (
  certificate $uuid$ NOT NULL PRIMARY KEY,
  campaign    $key$  NOT NULL,
  name        text   NOT NULL,
  email       text,
  reference   text,
  name_key    $key$  NOT NULL,
  search_key  $key$  NOT NULL,
  status      $key$  NOT NULL,
  first_entry bigint,
  gate        text
);

-- Searches and filters read this index alone.
CREATE INDEX tally_person_name ON tally_person (campaign, name_key, certificate, status, first_entry, search_key);
CREATE INDEX tally_person_entry ON tally_person (campaign, first_entry) WHERE first_entry IS NOT NULL;

-- Conflicts that nobody has dealt with.
CREATE TABLE tally_conflict (
  campaign    $key$  NOT NULL,
  certificate $uuid$ NOT NULL,
  event_id    $uuid$ NOT NULL,
  first_event $uuid$ NOT NULL,
  PRIMARY KEY (campaign, certificate, event_id)
);

-- The last change of a certificate and the last place of the log that the two tables above reflect.
CREATE TABLE tally_person_cursor (
  campaign $key$  NOT NULL PRIMARY KEY,
  change   bigint NOT NULL,
  place    bigint NOT NULL
);
