-- The tables of format 0.1 that only PostgreSQL has.

CREATE TABLE OrleansQuery (QueryKey text PRIMARY KEY, QueryText text NOT NULL);

CREATE TABLE grain_state (
  service    text    COLLATE "C" NOT NULL,
  grain_type text    COLLATE "C" NOT NULL,
  key_0      bigint  NOT NULL,
  key_1      bigint  NOT NULL,
  key        text    COLLATE "C" NOT NULL,
  payload    text    NOT NULL,
  version    integer NOT NULL,
  PRIMARY KEY (service, grain_type, key_0, key_1, key)
) WITH (fillfactor = 80);

INSERT INTO OrleansQuery VALUES
('ReadFromStorageKey',
 'SELECT convert_to(payload, ''UTF8'') AS PayloadBinary, version AS Version FROM grain_state
  WHERE service = @ServiceId AND grain_type = @GrainTypeString AND key_0 = @GrainIdN0 AND key_1 = @GrainIdN1 AND key = coalesce(@GrainIdExtensionString, '''')'),
('WriteToStorageKey',
 'INSERT INTO grain_state AS s
  SELECT @ServiceId, @GrainTypeString, @GrainIdN0, @GrainIdN1, coalesce(@GrainIdExtensionString, ''''), convert_from(@PayloadBinary, ''UTF8''),
    floor(random() * 1000000000)::integer
  WHERE @GrainStateVersion::integer IS NULL OR EXISTS (SELECT 1 FROM grain_state
    WHERE service = @ServiceId AND grain_type = @GrainTypeString AND key_0 = @GrainIdN0 AND key_1 = @GrainIdN1 AND key = coalesce(@GrainIdExtensionString, '''')
    AND version = @GrainStateVersion)
  ON CONFLICT (service, grain_type, key_0, key_1, key) DO UPDATE SET payload = excluded.payload, version = s.version + 1
  WHERE s.version = @GrainStateVersion RETURNING version AS NewGrainStateVersion'),
('DeleteStorageKey',
 'DELETE FROM grain_state
  WHERE service = @ServiceId AND grain_type = @GrainTypeString AND key_0 = @GrainIdN0 AND key_1 = @GrainIdN1 AND key = coalesce(@GrainIdExtensionString, '''')
  AND version = @GrainStateVersion RETURNING version + 1 AS NewGrainStateVersion'),
('ClearStorageKey', 'SELECT 1 WHERE false');

CREATE TABLE reminder (
  ServiceId    text        COLLATE "C" NOT NULL,
  GrainId      text        COLLATE "C" NOT NULL,
  ReminderName text        COLLATE "C" NOT NULL,
  GrainHash    integer     NOT NULL,
  StartTime    timestamptz NOT NULL,
  Period       bigint      NOT NULL,
  Version      integer     NOT NULL,
  PRIMARY KEY (ServiceId, GrainId, ReminderName)
);

CREATE INDEX reminder_hash ON reminder (ServiceId, GrainHash);

INSERT INTO OrleansQuery VALUES
('ReadReminderRowsKey', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND GrainId = @GrainId'),
('ReadReminderRowKey', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND GrainId = @GrainId AND ReminderName = @ReminderName'),
('ReadRangeRows1Key', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND GrainHash > @BeginHash AND GrainHash <= @EndHash'),
('ReadRangeRows2Key', 'SELECT * FROM reminder WHERE ServiceId = @ServiceId AND (GrainHash > @BeginHash OR GrainHash <= @EndHash)'),
('UpsertReminderRowKey',
 'INSERT INTO reminder AS r VALUES (@ServiceId, @GrainId, @ReminderName, @GrainHash, @StartTime, @Period, 1)
  ON CONFLICT (ServiceId, GrainId, ReminderName) DO UPDATE SET StartTime = excluded.StartTime, Period = excluded.Period, Version = r.Version + 1
  RETURNING Version'),
('DeleteReminderRowKey',
 'WITH gone AS (DELETE FROM reminder WHERE ServiceId = @ServiceId AND GrainId = @GrainId AND ReminderName = @ReminderName AND Version = @Version RETURNING 1)
  SELECT EXISTS (SELECT FROM gone)'),
('DeleteReminderRowsKey', 'DELETE FROM reminder WHERE ServiceId = @ServiceId');

CREATE TABLE cluster (
  DeploymentId text    COLLATE "C" PRIMARY KEY,
  Version      integer NOT NULL
);

CREATE TABLE silo (
  DeploymentId text        COLLATE "C" NOT NULL,
  Address      text        COLLATE "C" NOT NULL,
  Port         integer     NOT NULL,
  Generation   integer     NOT NULL,
  SiloName     text        NOT NULL,
  HostName     text        NOT NULL,
  Status       integer     NOT NULL,
  ProxyPort    integer,
  StartTime    timestamptz NOT NULL,
  IAmAliveTime timestamptz NOT NULL,
  SuspectTimes text,
  PRIMARY KEY (DeploymentId, Address, Port, Generation)
) WITH (fillfactor = 50);

INSERT INTO OrleansQuery VALUES
('GatewaysQueryKey', 'SELECT * FROM silo WHERE DeploymentId = @DeploymentId AND Status = @Status AND ProxyPort > 0'),
('MembershipReadAllKey', 'SELECT * FROM cluster LEFT JOIN silo USING (DeploymentId) WHERE DeploymentId = @DeploymentId'),
('MembershipReadRowKey',
 'SELECT * FROM cluster LEFT JOIN (SELECT * FROM silo WHERE Address = @Address AND Port = @Port AND Generation = @Generation) s USING (DeploymentId)
  WHERE DeploymentId = @DeploymentId'),
('InsertMembershipVersionKey',
 'WITH made AS (INSERT INTO cluster VALUES (@DeploymentId, 0) ON CONFLICT DO NOTHING RETURNING 1) SELECT EXISTS (SELECT FROM made)'),
('InsertMembershipKey',
 'WITH step AS (UPDATE cluster SET Version = Version + 1 WHERE DeploymentId = @DeploymentId AND Version = @Version RETURNING 1),
  made AS (INSERT INTO silo SELECT @DeploymentId, @Address, @Port, @Generation, @SiloName, @HostName, @Status, @ProxyPort, @StartTime, @IAmAliveTime FROM step RETURNING 1)
  SELECT EXISTS (SELECT FROM made)'),
('UpdateMembershipKey',
 'WITH step AS (UPDATE cluster SET Version = Version + 1 WHERE DeploymentId = @DeploymentId AND Version = @Version RETURNING 1),
  changed AS (UPDATE silo SET Status = @Status, SuspectTimes = @SuspectTimes, IAmAliveTime = @IAmAliveTime FROM step
    WHERE DeploymentId = @DeploymentId AND Address = @Address AND Port = @Port AND Generation = @Generation RETURNING 1)
  SELECT EXISTS (SELECT FROM changed)'),
('UpdateIAmAlivetimeKey',
 'UPDATE silo SET IAmAliveTime = @IAmAliveTime WHERE DeploymentId = @DeploymentId AND Address = @Address AND Port = @Port AND Generation = @Generation'),
('DeleteMembershipTableEntriesKey',
 'WITH gone AS (DELETE FROM silo WHERE DeploymentId = @DeploymentId) DELETE FROM cluster WHERE DeploymentId = @DeploymentId'),
('CleanupDefunctSiloEntriesKey', 'DELETE FROM silo WHERE DeploymentId = @DeploymentId AND IAmAliveTime < @IAmAliveTime AND Status = 6');

CREATE TABLE storage_generation (
  one     boolean NOT NULL PRIMARY KEY DEFAULT true CHECK (one),
  id      uuid    NOT NULL DEFAULT gen_random_uuid(),
  counter bigint  NOT NULL DEFAULT 1
);

INSERT INTO storage_generation DEFAULT VALUES;
