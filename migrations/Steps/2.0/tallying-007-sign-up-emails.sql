-- language: the attendee's own language, or NULL for that of the template.
-- is_awaited: whether the attendee asked for the email, which then overtakes mailings.
ALTER TABLE tally_code_mail ADD COLUMN language text;
ALTER TABLE tally_code_mail ADD COLUMN is_awaited boolean NOT NULL DEFAULT FALSE;

CREATE INDEX tally_code_mail_awaited ON tally_code_mail (state, is_awaited) WHERE is_awaited = TRUE;

-- The emails that the public forms caused during the last day. See MailboxQuotaStore.
-- mailbox, mail, reserve: hashes. reset_key: the key in the email with which its recipient resets the count.
CREATE TABLE tally_mailbox_quota (
  mailbox    $key$  NOT NULL,
  mail       $key$  NOT NULL,
  campaign   $key$  NOT NULL,
  reserve    $key$  NOT NULL,
  reset_key  $uuid$ NOT NULL,
  created_at bigint NOT NULL,
  PRIMARY KEY (mailbox, mail)
);

CREATE UNIQUE INDEX tally_mailbox_quota_key ON tally_mailbox_quota (reset_key);
