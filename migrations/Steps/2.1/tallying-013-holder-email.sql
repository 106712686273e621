-- The holder's own address as TicketHolder reads it, or NULL. A ticket is sent to it, or else to buyer_email.
-- HolderConversion runs next, and fills it for the existing rows.
ALTER TABLE tally_certificate ADD COLUMN holder_email text;
