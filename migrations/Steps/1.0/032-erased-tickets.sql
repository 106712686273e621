-- erased: the certificate's data, metadata, QR code text and note have been removed for good.
ALTER TABLE tally_certificate ADD COLUMN erased boolean NOT NULL DEFAULT FALSE;

-- Tells whether a cached snapshot is older than an erasure.
CREATE INDEX tally_certificate_erased ON tally_certificate (campaign, change) WHERE erased;

-- generation: rises after a bulk erasure, so that phones replace their snapshots. A campaign without a row has 0.
CREATE TABLE tally_data_generation (
  campaign   $key$  NOT NULL PRIMARY KEY,
  generation bigint NOT NULL
);
