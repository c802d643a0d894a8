-- The linked cards and identity warnings that a card had when it or a linked card was erased. The erasure deletes the
-- links, and its status must still show which cards of the person remain. Both lists are separated by spaces.
CREATE TABLE erasure_scopes (
    card     ${text} PRIMARY KEY,
    cards    ${text} NOT NULL,
    warnings ${text} NOT NULL
) ${clustered};
