-- When each print file expires. The grain writes the row before its state, so every stored file has one.
-- A row can outlive its file, and a PIN that is reused can have several rows. See FileExpiryStore.
CREATE TABLE print_file_expiry (
  pin        text   NOT NULL,
  expires_at bigint NOT NULL,
  PRIMARY KEY (pin, expires_at)
);

CREATE INDEX print_file_expiry_at ON print_file_expiry (expires_at, pin);
