-- last_held: NULL if the certificate belonged to the ticket's current holder. Otherwise, the certificate that its holder
-- had when the ticket was transferred. It keeps each holder's personal data apart in exports and erasures.
ALTER TABLE tally_replacement ADD COLUMN last_held $uuid$;
