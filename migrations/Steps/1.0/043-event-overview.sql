-- A copy of each campaign's dates, place and time zone, so that lists need not activate a grain for each campaign.
-- revision: the revision of the entry rules that the row was copied from. details: the EventDetails as JSON.
CREATE TABLE tally_campaign_details (
  campaign $key$  NOT NULL PRIMARY KEY,
  revision bigint NOT NULL,
  details  text   NOT NULL
);

-- The latest refusals, for the live page. An admitted scan does not update this index.
CREATE INDEX tally_event_refusal ON tally_event (campaign, id) WHERE answer >= 5;
