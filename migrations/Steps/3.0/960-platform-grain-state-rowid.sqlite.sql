-- Without a rowid, a state of more than 1,000 bytes needs overflow pages, which each write frees and allocates again.
ALTER TABLE orleans.grain_state RENAME TO former_grain_state;

CREATE TABLE orleans.grain_state (
  service    TEXT    NOT NULL,
  grain_type TEXT    NOT NULL,
  key_0      INTEGER NOT NULL,
  key_1      INTEGER NOT NULL,
  key        TEXT    NOT NULL,
  payload    TEXT    NOT NULL,
  version    INTEGER NOT NULL,
  PRIMARY KEY (service, grain_type, key_0, key_1, key)
);

INSERT INTO orleans.grain_state (service, grain_type, key_0, key_1, key, payload, version)
SELECT service, grain_type, key_0, key_1, key, payload, version FROM orleans.former_grain_state;

DROP TABLE orleans.former_grain_state;
