-- version: the major and minor version of the processes that may use the database, such as 2.1. See PostgresUpgrade.
ALTER TABLE storage_generation ADD COLUMN version text;
