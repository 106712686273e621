-- The dossier source and the mapping of fields that were entered in the console. The table has at most one row.
-- address, procedure_number and token are all NULL without a source. token is encrypted if Secrets:Key is set.
CREATE TABLE permit_source (
  name             $key$ NOT NULL PRIMARY KEY,
  address          text,
  procedure_number integer,
  token            text,
  mapping          text  NOT NULL
);

-- Where the next synchronization starts, in the source's own time. The table has at most one row.
-- fingerprint: a hash of the settings with which the dossiers were read. With other settings, all are read again.
-- complete_origin: the source's origin if its last synchronization left no dossier unread, otherwise NULL.
CREATE TABLE permit_source_cursor (
  name              $key$ NOT NULL PRIMARY KEY,
  fingerprint       text  NOT NULL,
  changes           bigint,
  pending_deletions bigint,
  deletions         bigint,
  complete_origin   $key$
);

-- origin: identifies the source from which the dossier was last imported. NULL if it came through the API.
ALTER TABLE permit_case ADD COLUMN origin $key$;

CREATE INDEX permit_case_origin ON permit_case (origin) WHERE origin IS NOT NULL;
