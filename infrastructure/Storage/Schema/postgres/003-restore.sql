-- A restore is one transaction: nothing is left to be resumed.
DROP TABLE storage_migration;
