-- barcodes: JSON. The hashes of the barcodes that other ticket shops issued for this certificate.
ALTER TABLE tally_certificate ADD COLUMN barcodes text;

-- The index of tally_certificate.barcodes. It is written in the same transaction as that column, so its primary key
-- guarantees that a barcode belongs to one certificate of a campaign.
CREATE TABLE tally_barcode (
  campaign     $key$   NOT NULL,
  hash         $key$   NOT NULL,
  certificate  $uuid$  NOT NULL,
  is_guessable boolean NOT NULL,
  PRIMARY KEY (campaign, hash)
);

CREATE INDEX tally_barcode_certificate ON tally_barcode (certificate);
CREATE INDEX tally_barcode_guessable ON tally_barcode (campaign) WHERE is_guessable;
