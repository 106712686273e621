-- Who is signed in at the console. hash: of the cookie; subject: the id of his token, or his id at the OpenID Connect provider.
CREATE TABLE console_session (
  id         $key$   NOT NULL PRIMARY KEY,
  hash       $bytes$ NOT NULL UNIQUE,
  subject    $key$   NOT NULL,
  name       text    NOT NULL,
  scopes     text    NOT NULL,
  expires_at bigint  NOT NULL
);

-- used_for: a method and a path without keys.
ALTER TABLE api_token ADD COLUMN used_at bigint;
ALTER TABLE api_token ADD COLUMN used_for text;
