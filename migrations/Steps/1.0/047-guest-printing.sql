-- The settings of guest printing, in one row with the ID 1. Without the row, guest printing is off.
CREATE TABLE print_guest_setting (
  id                 integer NOT NULL PRIMARY KEY,
  is_enabled         boolean NOT NULL,
  sheets_per_device  integer NOT NULL,
  sheets_per_address integer NOT NULL,
  sheets_in_total    integer NOT NULL
);

-- Where a guest's file came from. device: a hash of the key that the guest's browser made up. A row outlives its file
-- until the end of the day on which the file expires, so that deleting a printed file does not reset the daily limit.
CREATE TABLE print_guest_file (
  file    $uuid$ NOT NULL PRIMARY KEY,
  pin     $key$  NOT NULL,
  device  $key$  NOT NULL,
  address $key$  NOT NULL,
  until   bigint NOT NULL
);

CREATE INDEX print_guest_file_device ON print_guest_file (device, pin);
CREATE INDEX print_guest_file_until ON print_guest_file (until);
