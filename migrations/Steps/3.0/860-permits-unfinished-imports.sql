CREATE TABLE permit_unfinished_import (
  id         $key$   NOT NULL PRIMARY KEY,
  started_at bigint  NOT NULL,
  row_count  integer NOT NULL,
  size       integer NOT NULL
);
