-- import_baseline: JSON. Keyed hashes of the values that the last import read for this certificate, by which the next
-- import tells changes in the file from changes made by staff. It is removed when the certificate is erased.
ALTER TABLE tally_certificate ADD COLUMN import_baseline text;
