-- A message to many users should change few pages of each index (ADR 184).

-- A notification's ID ends with a hash, so each delivery changed another page. Users are notified in order.
DROP INDEX push_delivery_id;
CREATE UNIQUE INDEX push_delivery_id ON push_delivery (message, user_id, device, kind, notification);

-- Without the state and the time, storing the result of a push no longer changes this index.
DROP INDEX push_delivery_user;
CREATE INDEX push_delivery_user ON push_delivery (user_id, device);

-- notification_list also serves the list of unread notifications.
DROP INDEX notification_new;
