-- password_hash: null until the invitation is accepted. stamp: changes when the account's sessions must end.
-- roles: a JSON array of RoleAssignment. is_admin: whether they include an admin role that does not expire.
-- admin_until: when the last admin role ends. It is in the past if there is none.
CREATE TABLE staff_account (
  id             $key$   NOT NULL PRIMARY KEY,
  email          text    NOT NULL,
  email_key      $key$   NOT NULL UNIQUE,
  name           text    NOT NULL,
  name_key       text    NOT NULL,
  roles          text    NOT NULL,
  is_admin       boolean NOT NULL,
  admin_until    bigint  NOT NULL,
  password_hash  text,
  stamp          text    NOT NULL,
  failures       integer NOT NULL DEFAULT 0,
  locked_until   bigint,
  created_at     bigint  NOT NULL,
  invited_at     bigint  NOT NULL,
  signed_in_at   bigint,
  deactivated_at bigint
);

-- One-time links that set a password. account_id is empty for a link that creates the first administrator.
-- issued_by: the ID of the administrator's account, API key or OpenID Connect user. Empty if none issued the link.
CREATE TABLE staff_link (
  hash       $bytes$ NOT NULL PRIMARY KEY,
  account_id $key$   NOT NULL,
  issued_by  $key$   NOT NULL DEFAULT '',
  created_at bigint  NOT NULL,
  expires_at bigint  NOT NULL
);

CREATE INDEX staff_link_account ON staff_link (account_id);

-- id: the SHA-256 of the credential ID, in hexadecimal. credential: the public key and its counter, as JSON.
CREATE TABLE staff_passkey (
  id         $key$  NOT NULL PRIMARY KEY,
  account_id $key$  NOT NULL,
  name       text   NOT NULL,
  credential text   NOT NULL,
  created_at bigint NOT NULL,
  used_at    bigint
);

CREATE INDEX staff_passkey_account ON staff_passkey (account_id);

-- Passkey challenges that have not been answered yet. account_id is empty for a sign-in.
CREATE TABLE staff_challenge (
  id         $key$  NOT NULL PRIMARY KEY,
  account_id $key$  NOT NULL,
  state      text   NOT NULL,
  expires_at bigint NOT NULL
);

CREATE INDEX staff_challenge_expiry ON staff_challenge (expires_at);
CREATE INDEX staff_challenge_account ON staff_challenge (account_id, expires_at);

-- account_stamp: the stamp of the account at sign-in. It is null for tokens and OpenID Connect.
ALTER TABLE console_session ADD COLUMN account_stamp text;

-- These help users to recognise their sessions. They are null for sessions that an older process opened.
ALTER TABLE console_session ADD COLUMN started_at bigint;
ALTER TABLE console_session ADD COLUMN address text;
ALTER TABLE console_session ADD COLUMN browser text;
