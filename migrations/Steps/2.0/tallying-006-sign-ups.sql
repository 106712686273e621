-- settings: the SignUpSettings as JSON. is_listed: whether the page is both published and listed.
-- site: the base address of links in emails.
-- event_start: the start of the event for which the opening and closing times were chosen.
-- version: a random value that each write of the grain replaces, on condition that it is still the one that was read.
CREATE TABLE tally_sign_up_page (
  campaign    $key$   NOT NULL PRIMARY KEY,
  version     $uuid$  NOT NULL,
  settings    text    NOT NULL,
  is_listed   boolean NOT NULL,
  site        text    NOT NULL,
  event_start bigint
);

-- Whether it was the attendee, and not staff, who had the ticket revoked.
ALTER TABLE tally_certificate ADD COLUMN is_self_cancelled boolean NOT NULL DEFAULT FALSE;

-- One row for each submitted form. Only the grain adds and changes rows, but erasure and retention may delete any.
-- state: a SignUpState. due_at: when that state ends. queue_number: the order of the waiting list.
-- recipient: the normalised address. mailbox: a keyed hash of it without its plus tag.
-- caller: a keyed hash of the client's network, or an empty string after an hour.
-- answers: JSON. The questions as they were asked, with their answers. They are not copied to the tickets.
-- booking: the value of tally_certificate.booking that its tickets have or will have.
-- is_mail_due: the email about its state has yet to be requested.
CREATE TABLE tally_sign_up (
  id           $uuid$   NOT NULL PRIMARY KEY,
  campaign     $key$    NOT NULL,
  state        smallint NOT NULL,
  name         text     NOT NULL,
  name_key     $key$    NOT NULL,
  email        text     NOT NULL,
  recipient    $key$    NOT NULL,
  mailbox      $key$    NOT NULL,
  caller       $key$    NOT NULL,
  ticket_type  $key$,
  places       integer  NOT NULL,
  answers      text     NOT NULL,
  language     text,
  booking      $uuid$   NOT NULL,
  created_at   bigint   NOT NULL,
  due_at       bigint,
  queue_number bigint   NOT NULL DEFAULT 0,
  is_mail_due  boolean  NOT NULL DEFAULT FALSE
);

CREATE INDEX tally_sign_up_state ON tally_sign_up (campaign, state, queue_number);
CREATE INDEX tally_sign_up_mailbox ON tally_sign_up (campaign, mailbox, state);
CREATE INDEX tally_sign_up_booking ON tally_sign_up (campaign, booking);
CREATE INDEX tally_sign_up_active ON tally_sign_up (campaign) WHERE state < 5 OR caller <> '';
