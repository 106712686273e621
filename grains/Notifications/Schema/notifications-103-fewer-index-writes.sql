-- A message to everyone writes one page for each user in every index that starts with user_id (ADR 184).

-- notification_list also serves the list of unread notifications.
DROP INDEX notification_new;

-- Without the state and the time, storing the result of a push no longer changes this index.
DROP INDEX push_delivery_user;
CREATE INDEX push_delivery_user ON push_delivery (user_id, device);
