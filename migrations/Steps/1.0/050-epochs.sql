-- Each row is a point at which the database may have lost its newest writes, such as a failover or a restore. The row
-- with the highest number is the current epoch. A database without rows is in its initial epoch.
-- id: random, because restoring the same backup twice gives the same number twice. reason: an EpochReason.
CREATE TABLE storage_epoch (
  number     integer NOT NULL PRIMARY KEY,
  id         $uuid$  NOT NULL,
  started_at bigint  NOT NULL,
  reason     integer NOT NULL
);

-- The last epoch in which a reader sent its recent scans again.
-- recovered: how many of them were missing from the log. is_complete: whether it has sent all of them.
CREATE TABLE tally_recovery (
  reader      $uuid$  NOT NULL PRIMARY KEY,
  epoch       $uuid$  NOT NULL,
  recovered   integer NOT NULL,
  is_complete boolean NOT NULL
);
