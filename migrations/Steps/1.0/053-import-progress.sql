-- How far the latest file import of each campaign has got. The row outlives the process that ran the import.
-- id: identifies the import, so that an earlier one that is still running does not overwrite the progress.
CREATE TABLE tally_import (
  campaign       $key$  NOT NULL PRIMARY KEY,
  id             $uuid$ NOT NULL,
  row_count      bigint NOT NULL,
  processed_rows bigint NOT NULL,
  started_at     bigint NOT NULL,
  updated_at     bigint NOT NULL
);
