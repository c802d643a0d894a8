-- Committed changes of sections that this organization reads whose content is not on the card: it did not come, or cannot
-- be read. Every answer that might lack something of it names them.
CREATE TABLE missing_contents (
    change_id ${text} PRIMARY KEY,
    card      ${text} NOT NULL,
    section   ${text} NOT NULL
) ${clustered};
CREATE INDEX missing_contents_of_card ON missing_contents (card);
