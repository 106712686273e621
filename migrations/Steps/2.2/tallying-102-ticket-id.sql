-- The TicketLineage of a certificate that a replacement or a transfer created. A ticket's first certificate has NULL in
-- all three columns, and its own UUID is both IDs, so that an import writes nothing to the index.
ALTER TABLE tally_certificate ADD COLUMN ticket_id $uuid$;
ALTER TABLE tally_certificate ADD COLUMN holder_id $uuid$;
ALTER TABLE tally_certificate ADD COLUMN ordinal integer;

-- is_replacement_started: set before a replacement or a transfer revokes the certificate. The ticket keeps its place
-- until the next certificate is stored.
ALTER TABLE tally_certificate ADD COLUMN is_replacement_started boolean NOT NULL DEFAULT FALSE;

-- is_transfer_lost: TRUE if the next certificate was another person's and a restore has lost it, or else NULL.
ALTER TABLE tally_certificate ADD COLUMN is_transfer_lost boolean;

-- has_own_document_id: version 2.1 derived the calendar UID and the Wallet serial from this later certificate, and not
-- from its holder's ID. The holder's next certificates continue them.
ALTER TABLE tally_certificate ADD COLUMN has_own_document_id boolean NOT NULL DEFAULT FALSE;

-- Version 2.1 stored which certificates belong together, but not their order. They were revoked in that order. If
-- retention has deleted the log rows of the oldest revocations, the order in which the rows last changed decides.
-- Owner: grains/Tallying/Ticketing
CREATE TABLE tally_lineage_upgrade (
  certificate $uuid$  NOT NULL PRIMARY KEY,
  newest      $uuid$  NOT NULL,
  last_held   $uuid$  NOT NULL,
  ordinal     integer NOT NULL
);

INSERT INTO tally_lineage_upgrade (certificate, newest, last_held, ordinal)
SELECT c.certificate, link.newest, link.last_held, row_number() OVER (
  PARTITION BY link.newest
  ORDER BY c.certificate = link.newest,
    coalesce((SELECT max(e.id) FROM tally_event e WHERE e.certificate = c.certificate AND e.type = 6), 0),
    NOT c.erased, c.change) - 1
FROM (
  SELECT certificate, replacement AS newest, coalesce(last_held, replacement) AS last_held FROM tally_replacement
  UNION SELECT replacement, replacement, replacement FROM tally_replacement) AS link
JOIN tally_certificate c ON c.certificate = link.certificate;

CREATE INDEX tally_lineage_upgrade_order ON tally_lineage_upgrade (newest, ordinal);

UPDATE tally_certificate SET (ticket_id, holder_id, ordinal) = (
  SELECT
    (SELECT other.certificate FROM tally_lineage_upgrade other WHERE other.newest = own.newest AND other.ordinal = 0),
    (SELECT other.certificate FROM tally_lineage_upgrade other
      WHERE other.newest = own.newest AND other.last_held = own.last_held ORDER BY other.ordinal LIMIT 1),
    own.ordinal
  FROM tally_lineage_upgrade own WHERE own.certificate = tally_certificate.certificate)
WHERE certificate IN (SELECT certificate FROM tally_lineage_upgrade WHERE ordinal > 0);

UPDATE tally_certificate SET has_own_document_id = TRUE
WHERE certificate IN (SELECT certificate FROM tally_lineage_upgrade) AND holder_id <> certificate;

UPDATE tally_certificate SET is_replacement_started = TRUE
WHERE certificate IN (SELECT certificate FROM tally_replacement);

DROP TABLE tally_lineage_upgrade;
DROP TABLE tally_replacement;

CREATE INDEX tally_certificate_ticket ON tally_certificate (ticket_id, ordinal) WHERE ticket_id IS NOT NULL;
