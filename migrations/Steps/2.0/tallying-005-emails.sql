-- Tickets with the same recipient share an email, and therefore the value of the column mail.
-- recipient: the normalised address, or an empty string if it is invalid.
-- times: the fingerprint of the ticket's times in the latest email. SentTimesConversion fills it for existing rows.
-- sent_times: the same for the last email that reached this address, or NULL if none did.
ALTER TABLE tally_code_mail ADD COLUMN recipient $key$ NOT NULL DEFAULT '';
ALTER TABLE tally_code_mail ADD COLUMN times text;
ALTER TABLE tally_code_mail ADD COLUMN sent_times text;

UPDATE tally_code_mail SET recipient = lower(trim(address)) WHERE state <> 3;

DROP INDEX tally_code_mail_state;
CREATE INDEX tally_code_mail_state ON tally_code_mail (state, campaign, recipient);
CREATE INDEX tally_code_mail_queued ON tally_code_mail (state, mail) WHERE state = 1;

-- What staff wrote to attendees. state: a MessageState. audience: a MessageAudience as JSON, without its search words.
-- fingerprint: a hash of the request, which tells a retry from another message with the same ID.
CREATE TABLE tally_message (
  id             $uuid$   NOT NULL PRIMARY KEY,
  campaign       $key$    NOT NULL,
  subject        text     NOT NULL,
  body           text     NOT NULL,
  site           text     NOT NULL,
  language       text,
  audience       text     NOT NULL,
  is_for_blocked boolean  NOT NULL,
  fingerprint    text     NOT NULL,
  state          smallint NOT NULL,
  created_at     bigint   NOT NULL
);

CREATE INDEX tally_message_campaign ON tally_message (campaign, created_at);

-- One row for each ticket that a message was written to. The columns are those of tally_code_mail.
CREATE TABLE tally_message_mail (
  certificate $uuid$   NOT NULL,
  message     $uuid$   NOT NULL,
  recipient   $key$    NOT NULL,
  address     text     NOT NULL,
  entry       text     NOT NULL,
  state       smallint NOT NULL,
  mail        $key$,
  error       text,
  PRIMARY KEY (certificate, message)
);

CREATE INDEX tally_message_mail_state ON tally_message_mail (message, state, recipient);
CREATE INDEX tally_message_mail_queued ON tally_message_mail (state, mail) WHERE state = 1;
