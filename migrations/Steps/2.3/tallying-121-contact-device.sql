-- The random ID of the device that last synced with the reader's link, or NULL if it sent no receipt.
ALTER TABLE tally_contact ADD COLUMN device $uuid$;
