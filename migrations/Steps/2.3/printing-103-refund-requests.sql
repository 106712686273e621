-- One row for each print of which its owner said that nothing came out. See RefundRequestStore.
-- id: the print's ID, which is in print_fact only once the print is charged. job: NULL if the print had ended.
-- status: a RefundStatus. A refund in print_fact grants the request too.
-- job_state, job_reason, is_connected, seen_at, printer_problem: the job and its terminal as known at asked_at.
CREATE TABLE print_refund_request (
  id              $uuid$  NOT NULL PRIMARY KEY,
  file            $uuid$  NOT NULL,
  member          bigint  NOT NULL,
  terminal        $key$   NOT NULL,
  job             $uuid$,
  sheets          integer NOT NULL,
  printed_at      bigint  NOT NULL,
  asked_at        bigint  NOT NULL,
  status          integer NOT NULL,
  job_state       integer,
  job_reason      text,
  is_connected    boolean NOT NULL,
  seen_at         bigint,
  printer_problem text
);

CREATE INDEX print_refund_request_file ON print_refund_request (file);
CREATE INDEX print_refund_request_member ON print_refund_request (member);
CREATE INDEX print_refund_request_status ON print_refund_request (status, asked_at);
