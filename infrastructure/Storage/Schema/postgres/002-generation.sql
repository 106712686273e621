-- One row, made with the schema: whose database it is. counter rises with every start of a process; a database in
-- which it is lower than a process has seen was restored from a backup behind that process.
CREATE TABLE storage_generation (
  one     boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (one),
  id      uuid    NOT NULL DEFAULT gen_random_uuid(),
  counter bigint  NOT NULL DEFAULT 1
);

INSERT INTO storage_generation DEFAULT VALUES;

-- What was copied here from an embedded database, a table each: a copy that was broken off goes on with the next table,
-- and one that is repeated has nothing to do. source is the embedded database's own id.
CREATE TABLE storage_migration (
  name        text        COLLATE "C" NOT NULL PRIMARY KEY,
  source      uuid        NOT NULL,
  rows        bigint      NOT NULL,
  hash        text        NOT NULL,
  finished_at timestamptz NOT NULL DEFAULT now()
);
