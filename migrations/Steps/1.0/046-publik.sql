-- For an API key that signs URLs: the host name of its owner, and its secret, which a hash cannot replace for an HMAC.
ALTER TABLE api_token ADD COLUMN orig $key$;
ALTER TABLE api_token ADD COLUMN signing_secret text;

-- The nonces of the signed URLs that were accepted.
CREATE TABLE used_nonce (
  orig       $key$  NOT NULL,
  nonce      $key$  NOT NULL,
  expires_at bigint NOT NULL,
  PRIMARY KEY (orig, nonce)
);

-- A user's next notification with the same key replaces this one, whose key is then set to NULL.
ALTER TABLE notification ADD COLUMN replacement_key $key$;

-- Why the push service refused the last attempt, in its own words.
ALTER TABLE push_delivery ADD COLUMN last_reason text;
