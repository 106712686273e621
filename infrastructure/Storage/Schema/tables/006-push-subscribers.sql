-- Which device was subscribed with which endpoint. The last row of an endpoint is its owner; earlier ones are being removed.
CREATE TABLE push_subscriber (
  place    $id$,
  endpoint $key$ NOT NULL,
  user_id  $key$ NOT NULL,
  device   $key$ NOT NULL
);

CREATE INDEX push_subscriber_endpoint ON push_subscriber (endpoint);
CREATE INDEX push_subscriber_device ON push_subscriber (user_id, device);

-- Devices are in the state of grains, which may be another database: existing ones are known by their last delivery.
INSERT INTO push_subscriber (endpoint, user_id, device)
  SELECT endpoint, user_id, device FROM push_delivery
  WHERE place IN (SELECT max(place) FROM push_delivery GROUP BY user_id, device) AND length(endpoint) <= 2048
  ORDER BY place;
