ALTER TABLE webhook_delivery ADD COLUMN open_items integer NOT NULL DEFAULT 0;
