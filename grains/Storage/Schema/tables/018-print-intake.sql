-- Set while a document is being received or converted. An upload and its retries have the same key.
ALTER TABLE print_kept ADD COLUMN upload_key $key$;

CREATE INDEX print_kept_upload ON print_kept (upload_key) WHERE upload_key IS NOT NULL;
