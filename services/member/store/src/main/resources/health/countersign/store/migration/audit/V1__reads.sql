-- Who read what of which card: rows are added, never changed or deleted, and each hash covers the row before it. It is kept
-- apart from the view, which can be made anew from log and ledger; this cannot.

CREATE TABLE read_records (
    number       ${number} PRIMARY KEY,
    at           BIGINT    NOT NULL,
    organization ${text}   NOT NULL,
    subject      ${text}   NOT NULL,
    card         ${text}   NOT NULL,
    what         ${text}   NOT NULL,
    reason       ${text},
    hash         ${text}   NOT NULL
);
CREATE INDEX read_records_of_card ON read_records (card, number);
${append_only}
