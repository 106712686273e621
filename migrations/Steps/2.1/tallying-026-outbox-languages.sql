-- The language of the confirmed sign-up that a ticket came from, which the address's later emails follow.
-- The column "language" applies to one email only, because anyone can ask for an address's lost tickets.
ALTER TABLE tally_outbox ADD COLUMN confirmed_language text;
UPDATE tally_outbox SET confirmed_language = language WHERE message IS NULL AND language <> '';
CREATE INDEX tally_outbox_languages ON tally_outbox (campaign, recipient, id) WHERE confirmed_language <> '';
