CREATE TABLE meeting_invitation (
  meeting    $key$   NOT NULL,
  link       integer NOT NULL,
  mail_id    text    NOT NULL,
  is_host    boolean NOT NULL,
  is_listed  boolean NOT NULL,
  has_failed boolean NOT NULL,
  PRIMARY KEY (meeting, link)
);
