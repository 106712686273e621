-- The grain state and reminders of a single process. orleans.postgres.sql explains the columns.
-- Owner: infrastructure/Storage
CREATE TABLE OrleansQuery (QueryKey TEXT PRIMARY KEY, QueryText TEXT NOT NULL);

-- It has a rowid, so that a state of up to 4 kB stays in one page. See https://sqlite.org/withoutrowid.html.
-- Owner: infrastructure/Storage
CREATE TABLE grain_state (
  service    TEXT    NOT NULL,
  grain_type TEXT    NOT NULL,
  key_0      INTEGER NOT NULL,
  key_1      INTEGER NOT NULL,
  key        TEXT    NOT NULL,
  payload    TEXT    NOT NULL,
  version    INTEGER NOT NULL,
  PRIMARY KEY (service, grain_type, key_0, key_1, key)
);

INSERT INTO OrleansQuery VALUES
('ReadFromStorageKey',
 'SELECT CAST(payload AS BLOB) AS PayloadBinary, version AS Version FROM grain_state
  WHERE service = @ServiceId AND grain_type = @GrainTypeString AND key_0 = @GrainIdN0 AND key_1 = @GrainIdN1 AND key = coalesce(@GrainIdExtensionString, '''')'),
('WriteToStorageKey',
 'INSERT INTO grain_state
  SELECT @ServiceId, @GrainTypeString, @GrainIdN0, @GrainIdN1, coalesce(@GrainIdExtensionString, ''''), CAST(@PayloadBinary AS TEXT), abs(random()) % 1000000000
  WHERE @GrainStateVersion IS NULL OR EXISTS (SELECT 1 FROM grain_state
    WHERE service = @ServiceId AND grain_type = @GrainTypeString AND key_0 = @GrainIdN0 AND key_1 = @GrainIdN1 AND key = coalesce(@GrainIdExtensionString, '''')
    AND version = @GrainStateVersion)
  ON CONFLICT DO UPDATE SET payload = excluded.payload, version = version + 1
  WHERE version = @GrainStateVersion RETURNING version AS NewGrainStateVersion'),
('DeleteStorageKey',
 'DELETE FROM grain_state
  WHERE service = @ServiceId AND grain_type = @GrainTypeString AND key_0 = @GrainIdN0 AND key_1 = @GrainIdN1 AND key = coalesce(@GrainIdExtensionString, '''')
  AND version = @GrainStateVersion RETURNING version + 1 AS NewGrainStateVersion'),
('ClearStorageKey', 'SELECT 1 WHERE false');

-- Owner: infrastructure/Storage
CREATE TABLE reminder (
  ServiceId    TEXT    NOT NULL,
  GrainId      TEXT    NOT NULL,
  ReminderName TEXT    NOT NULL,
  GrainHash    INTEGER NOT NULL,
  StartTime    TEXT    NOT NULL,
  Period       INTEGER NOT NULL,
  Version      INTEGER NOT NULL,
  PRIMARY KEY (ServiceId, GrainId, ReminderName)
) WITHOUT ROWID;

INSERT INTO OrleansQuery VALUES
('ReadReminderRowsKey', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND GrainId = @GrainId'),
('ReadReminderRowKey', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND GrainId = @GrainId AND ReminderName = @ReminderName'),
('ReadRangeRows1Key', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND GrainHash > @BeginHash AND GrainHash <= @EndHash'),
('ReadRangeRows2Key', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND (GrainHash > @BeginHash OR GrainHash <= @EndHash)'),
('UpsertReminderRowKey',
 'INSERT INTO reminder VALUES (@ServiceId, @GrainId, @ReminderName, @GrainHash, @StartTime, @Period, 1)
  ON CONFLICT DO UPDATE SET StartTime = excluded.StartTime, Period = excluded.Period, Version = Version + 1 RETURNING Version'),
('DeleteReminderRowKey',
 'DELETE FROM reminder WHERE ServiceId = @ServiceId AND GrainId = @GrainId AND ReminderName = @ReminderName AND Version = @Version; SELECT changes() > 0'),
('DeleteReminderRowsKey', 'DELETE FROM reminder WHERE ServiceId = @ServiceId');
