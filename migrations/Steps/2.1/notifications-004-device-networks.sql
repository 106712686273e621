-- network_group: one of 65,536 groups into which all networks are hashed, for the limit on devices per network.
-- It is null for the devices that subscribed before the limit existed.
ALTER TABLE push_public_device ADD COLUMN network_group integer;

CREATE INDEX push_public_device_network ON push_public_device (network_group);
