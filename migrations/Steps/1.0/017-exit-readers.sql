-- Readers that had posted exits (type 3) before directions were enforced. Written only here.
-- Those stored as entry readers count as "both" until they are saved again.
CREATE TABLE tally_exit_reader (
  campaign $key$  NOT NULL,
  reader   $uuid$ NOT NULL,
  PRIMARY KEY (campaign, reader)
);

INSERT INTO tally_exit_reader (campaign, reader) SELECT DISTINCT campaign, reader FROM tally_event WHERE type = 3;
