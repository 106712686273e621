CREATE TABLE permit_failed_mail (
  mail_id $key$ NOT NULL PRIMARY KEY,
  key     $key$ NOT NULL
);

CREATE INDEX permit_failed_mail_key ON permit_failed_mail (key);
