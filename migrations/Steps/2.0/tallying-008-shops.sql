-- The campaigns that follow a shop's event. source: a ShopLink.Source. The token and the cursors are grain state.
CREATE TABLE tally_shop (
  campaign $key$ NOT NULL PRIMARY KEY,
  source   $key$ NOT NULL
);

-- The certificate of each ticket of a shop. A row is written before its certificate, and outlives the connection.
-- certificate: the first one. tally_replacement leads to the current one.
-- is_adopted: the certificate existed before, for example from an import.
-- baseline: the keyed hashes of a ShopBaseline. person: those of personal details, or NULL after an erasure.
CREATE TABLE tally_shop_ticket (
  campaign    $key$   NOT NULL,
  source      $key$   NOT NULL,
  ticket_id   $key$   NOT NULL,
  certificate $uuid$  NOT NULL,
  is_adopted  boolean NOT NULL,
  baseline    text    NOT NULL,
  person      text,
  PRIMARY KEY (campaign, source, ticket_id)
);

CREATE INDEX tally_shop_ticket_certificate ON tally_shop_ticket (certificate);

-- The orders that could not be applied in full. kind: a ShopProblemKind.
CREATE TABLE tally_shop_problem (
  campaign   $key$    NOT NULL,
  order_code $key$    NOT NULL,
  kind       smallint NOT NULL,
  PRIMARY KEY (campaign, order_code)
);
