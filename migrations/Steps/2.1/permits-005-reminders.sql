-- For the list of permits that expire soon.
CREATE INDEX permit_case_ends ON permit_case (ends, starts, withdrawn, key) WHERE search_text IS NOT NULL;

-- The email that tells a holder that a term ends. It is planned with the permit, even while reminders are off.
-- ends: the term's last day. day: when the email is due or, once it is queued, when that happened.
-- state: see PermitReminderState. mail_id: its row in the table mail. Once it is sent, address and mail_id are NULL.
CREATE TABLE permit_reminder (
  key     $key$    NOT NULL,
  ends    integer  NOT NULL,
  day     integer  NOT NULL,
  state   smallint NOT NULL,
  address text,
  mail_id $key$,
  PRIMARY KEY (key, ends)
);

CREATE INDEX permit_reminder_state ON permit_reminder (state, ends);

-- Whether reminders are sent, and what they say about renewing. The table has at most one row.
CREATE TABLE permit_reminder_setting (
  name         $key$   NOT NULL PRIMARY KEY,
  is_enabled   boolean NOT NULL,
  instructions text    NOT NULL
);
