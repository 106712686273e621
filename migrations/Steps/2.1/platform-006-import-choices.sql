-- What staff chose in the latest imports of a list, as a JSON array of RememberedImport, newest first.
-- campaign: the campaign that owns the list, or an empty string.
CREATE TABLE import_choices (
  campaign $key$ NOT NULL,
  kind $key$ NOT NULL,
  choices text NOT NULL,
  updated_at bigint NOT NULL,
  PRIMARY KEY (campaign, kind)
);
