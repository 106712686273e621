-- Finds the language that an address has used in a campaign, for its later emails.
CREATE INDEX tally_outbox_languages ON tally_outbox (campaign, recipient, id) WHERE message IS NULL AND language <> '';
