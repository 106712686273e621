-- A delivery that ended because its notification was read had the state "expired" (4), and now has its own (6).
UPDATE push_delivery SET state = 6
WHERE state = 4 AND coalesce(last_reason, '') NOT IN ('replaced', 'muted') AND EXISTS (
  SELECT 1 FROM notification n
  WHERE n.user_id = push_delivery.user_id AND n.id = push_delivery.notification
    AND n.marked_at < push_delivery.expires);
