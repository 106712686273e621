-- The topics to which citizens subscribe without an account. name_key: the name without case, accents and punctuation.
CREATE TABLE push_topic (
  id       $key$ NOT NULL PRIMARY KEY,
  name     text  NOT NULL,
  name_key $key$ NOT NULL
);
CREATE UNIQUE INDEX push_topic_name ON push_topic (name_key);

-- A browser that subscribed without an account. Its rows in push_delivery have an empty user_id and priority 2.
-- id: a hash of endpoint and auth. active_at: when it last chose topics or its push service accepted a message.
CREATE TABLE push_public_device (
  id        $key$    NOT NULL PRIMARY KEY,
  origin    $key$    NOT NULL,
  part      smallint NOT NULL,
  endpoint  $key$    NOT NULL,
  p256dh    $bytes$  NOT NULL,
  auth      $bytes$  NOT NULL,
  active_at bigint   NOT NULL
);
CREATE UNIQUE INDEX push_public_device_endpoint ON push_public_device (endpoint);
CREATE INDEX push_public_device_active ON push_public_device (active_at);

CREATE TABLE push_topic_device (
  topic_id $key$ NOT NULL,
  device   $key$ NOT NULL,
  PRIMARY KEY (topic_id, device)
);
CREATE INDEX push_topic_device_device ON push_topic_device (device);

-- audience: a topic's ID, or * for everyone. stopped: the waiting deliveries expire instead of being sent.
-- purged: retention has deleted deliveries, so the remaining ones no longer show the outcome.
ALTER TABLE push_message ADD COLUMN audience $key$;
ALTER TABLE push_message ADD COLUMN stopped boolean NOT NULL DEFAULT false;
ALTER TABLE push_message ADD COLUMN purged boolean NOT NULL DEFAULT false;

UPDATE push_message SET purged = true
WHERE done
  AND NOT EXISTS (SELECT 1 FROM push_delivery d WHERE d.message = push_message.id AND d.kind = 0)
  AND EXISTS (SELECT 1 FROM notification n WHERE n.message = push_message.id AND n.devices <> '[]');
