-- Every push shows a notification, so the deliveries that only removed one are deleted, whether or not they were sent.
DELETE FROM push_delivery WHERE kind = 1;

DROP INDEX push_delivery_id;
DROP INDEX push_delivery_message;
ALTER TABLE push_delivery DROP COLUMN kind;
CREATE UNIQUE INDEX push_delivery_id ON push_delivery (message, user_id, device, notification);
CREATE INDEX push_delivery_message ON push_delivery (message, state);
