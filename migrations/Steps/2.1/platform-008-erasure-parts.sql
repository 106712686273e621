-- part_of: the fingerprint of the erasure that requested this one, or NULL if it was ever requested by itself.
ALTER TABLE erasure ADD COLUMN part_of $key$;
