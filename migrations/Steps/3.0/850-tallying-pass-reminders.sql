CREATE TABLE tally_pass_reminder (
  key     $key$    NOT NULL,
  ends    integer  NOT NULL,
  day     integer  NOT NULL,
  state   smallint NOT NULL,
  address text,
  mail_id $key$,
  PRIMARY KEY (key, ends)
);

CREATE TABLE tally_pass_reminder_setting (
  name         $key$   NOT NULL PRIMARY KEY,
  is_enabled   boolean NOT NULL,
  instructions text    NOT NULL,
  last_run     integer NOT NULL DEFAULT 0
);
