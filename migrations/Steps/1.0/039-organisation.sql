-- What administrators set in the console: the profile, the logo, the mail server and one row for each module.
-- version is a random text that changes with each write. secret is encrypted if Secrets:Key is set.
CREATE TABLE organisation_setting (
  name    $key$   NOT NULL PRIMARY KEY,
  version text    NOT NULL,
  secret  text,
  value   $bytes$ NOT NULL
);
