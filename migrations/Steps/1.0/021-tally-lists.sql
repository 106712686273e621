-- Copies of grain state for lists. Each grain writes its own row, and ListMigration adds the rows of older versions.
-- version: the version of the grain state that the row was copied from. An older copy never replaces a newer one.
CREATE TABLE tally_campaign_list (
  slug       $key$  NOT NULL PRIMARY KEY,
  version    bigint NOT NULL,
  name       text   NOT NULL,
  capacity   integer,
  created_at bigint NOT NULL
);

-- settings: the ReaderInfo as JSON, in the format of grain state.
CREATE TABLE tally_reader_list (
  reader   $uuid$ NOT NULL PRIMARY KEY,
  campaign $key$  NOT NULL,
  version  bigint NOT NULL,
  settings text   NOT NULL
);

CREATE INDEX tally_reader_list_campaign ON tally_reader_list (campaign);
