-- The words that a campaign's codes are mailed with. site: where the link in the mail leads.
-- revision: rises whenever the campaign's rows in tally_code_mail change.
CREATE TABLE tally_letter (
  campaign $key$  NOT NULL PRIMARY KEY,
  subject  text   NOT NULL,
  body     text   NOT NULL,
  site     text   NOT NULL,
  revision bigint NOT NULL DEFAULT 0
);

-- The latest mail with each certificate's code; it outlives its row in the table mail, whose id is in the column mail.
-- state: 0 until it is in that table, then as there; -1 if it was stopped. entry: the address as it stood in the JSON of the certificate's metadata.
CREATE TABLE tally_code_mail (
  certificate $uuid$   NOT NULL PRIMARY KEY,
  campaign    $key$    NOT NULL,
  mail        $key$    NOT NULL,
  name_key    $key$    NOT NULL,
  address     text     NOT NULL,
  entry       text     NOT NULL,
  state       smallint NOT NULL,
  error       text
);

CREATE INDEX tally_code_mail_name ON tally_code_mail (campaign, name_key, certificate);
CREATE INDEX tally_code_mail_state ON tally_code_mail (state);
