-- The emails to attendees: one row for each ticket's latest ticket email, and one for each ticket that a message was
-- written to. The rows of one mailing and recipient share an email.
-- message: the row of tally_message, or NULL for a ticket email. state: an OutboxState.
-- address: the certificate's recipient when the email was requested.
-- recipient: the normalised address, or an empty string if it is invalid.
-- mail: the ID of the row in the table mail, which this row outlives, or an empty string.
-- is_awaited: whether a person is waiting for the email, which then overtakes mailings.
-- The columns from name_key on are used only by ticket emails.
-- language: the attendee's own language, or NULL for that of the template.
-- ticket_change: the certificate's change when the email was written.
-- times: the fingerprint of the ticket's times in the latest email.
-- sent_times: the same for the last email that reached this address, or NULL if none did.
-- former_times: the last sent_times, which is kept when the address changes.
CREATE TABLE tally_outbox (
  id            $id$,
  campaign      $key$    NOT NULL,
  message       $uuid$,
  certificate   $uuid$   NOT NULL,
  address       text     NOT NULL,
  recipient     $key$    NOT NULL,
  state         smallint NOT NULL,
  mail          $key$    NOT NULL DEFAULT '',
  error         text,
  is_awaited    boolean  NOT NULL,
  name_key      $key$    NOT NULL DEFAULT '',
  language      text,
  ticket_change bigint,
  times         text,
  sent_times    text,
  former_times  text
);

-- An address was current if its entry occurred in the metadata. It must now equal the certificate's column, which is
-- trimmed. Otherwise a ticket that was sent would count as unsent.
INSERT INTO tally_outbox (campaign, certificate, address, recipient, state, mail, error, is_awaited,
  name_key, language, ticket_change, times, sent_times, former_times)
SELECT m.campaign, m.certificate,
  coalesce(CASE WHEN replace(c.metadata, m.entry, '') <> c.metadata THEN c.holder_email END, m.address),
  m.recipient, m.state, m.mail, m.error, m.is_awaited,
  m.name_key, m.language, m.ticket_change, m.times, m.sent_times, m.former_times
FROM tally_code_mail m LEFT JOIN tally_certificate c ON c.certificate = m.certificate;

INSERT INTO tally_outbox (campaign, message, certificate, address, recipient, state, mail, error, is_awaited)
SELECT l.campaign, m.message, m.certificate,
  coalesce(CASE WHEN replace(c.metadata, m.entry, '') <> c.metadata THEN c.holder_email END, m.address),
  m.recipient, m.state, coalesce(m.mail, ''), m.error,
  m.message IN (SELECT message FROM tally_message_mail GROUP BY message HAVING min(recipient) = max(recipient))
FROM tally_message_mail m JOIN tally_message l ON l.id = m.message
  LEFT JOIN tally_certificate c ON c.certificate = m.certificate
ORDER BY l.created_at;

-- Version 2.0.0 wrote to the buyer if the holder's address had a key other than "email". If both have the same
-- mailbox, the email stays as it is.
UPDATE tally_outbox AS m SET address = c.holder_email
FROM tally_certificate c
WHERE c.certificate = m.certificate AND m.address = c.buyer_email AND m.recipient = lower(c.holder_email);

-- Otherwise it would now be withheld as misaddressed. If it is requested (0) or still queued (1), it is recalled and
-- requested for the holder. The buyer's other tickets in the same email are requested again.
CREATE TABLE tally_redirected AS
SELECT m.id, q.id AS mail, c.holder_email
FROM tally_outbox m JOIN tally_certificate c ON c.certificate = m.certificate
  LEFT JOIN mail q ON q.id = m.mail AND m.state = 1 AND q.state = 1
WHERE (m.state = 0 OR q.id IS NOT NULL) AND m.address = c.buyer_email AND m.address <> c.holder_email
  AND (replace(c.metadata, '{"key":"email",', '') = c.metadata
    OR replace(c.metadata, '{"key":"email","value":""}', '') <> c.metadata);

DELETE FROM mail WHERE id IN (SELECT r.mail FROM tally_redirected r);
UPDATE tally_outbox SET state = 0, error = NULL WHERE state = 1 AND mail IN (SELECT r.mail FROM tally_redirected r);
UPDATE tally_outbox AS m
SET address = r.holder_email, recipient = lower(r.holder_email),
  former_times = coalesce(m.sent_times, m.former_times), sent_times = NULL
FROM tally_redirected r WHERE r.id = m.id;

DROP TABLE tally_redirected;
DROP TABLE tally_code_mail;
DROP TABLE tally_message_mail;

CREATE UNIQUE INDEX tally_outbox_certificate ON tally_outbox (certificate, message);
CREATE UNIQUE INDEX tally_outbox_ticket ON tally_outbox (certificate) WHERE message IS NULL;
CREATE INDEX tally_outbox_name ON tally_outbox (campaign, name_key, certificate) WHERE message IS NULL;
CREATE INDEX tally_outbox_tickets ON tally_outbox (state, campaign, recipient) WHERE message IS NULL;
CREATE INDEX tally_outbox_messages ON tally_outbox (message, state, recipient) WHERE message IS NOT NULL;
CREATE INDEX tally_outbox_queued ON tally_outbox (state, mail) WHERE state = 1;
CREATE INDEX tally_outbox_awaited ON tally_outbox (state, is_awaited) WHERE is_awaited = TRUE;
