-- What a shop's check-in list knows of each of our entries and exits. Scans do not write this table.
-- list: the list's ID from ShopReaders. event_id, certificate: those of the original scan, not of a copy.
-- state: a ShopScanState. device: the shop's device that holds the scan. Only that one can annul it.
CREATE TABLE tally_shop_scan (
  campaign    $key$    NOT NULL,
  event_id    $uuid$   NOT NULL,
  list        $uuid$   NOT NULL,
  ticket_id   $key$    NOT NULL,
  certificate $uuid$   NOT NULL,
  is_exit     boolean  NOT NULL,
  time        bigint   NOT NULL,
  state       smallint NOT NULL,
  device      text,
  undone_at   bigint,
  attempts    integer  NOT NULL,
  retry_at    bigint,
  PRIMARY KEY (campaign, event_id, list)
);

CREATE INDEX tally_shop_scan_waiting ON tally_shop_scan (list, attempts, time) WHERE state <= 1;
CREATE INDEX tally_shop_scan_open ON tally_shop_scan (list, state) WHERE state <= 3;
