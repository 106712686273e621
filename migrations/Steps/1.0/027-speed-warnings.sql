-- Readers that scanned faster than people can walk. A reader has at most one row, which is shown for 24 hours.
-- reader_id: the reader's public ID.
CREATE TABLE tally_speed_warning (
  campaign    $key$  NOT NULL,
  reader_id   $uuid$ NOT NULL,
  reader_name text   NOT NULL,
  detected_at bigint NOT NULL,
  PRIMARY KEY (campaign, reader_id)
);
