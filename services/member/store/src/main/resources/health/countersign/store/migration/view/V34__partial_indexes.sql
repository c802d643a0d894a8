-- Indexes for queries that would otherwise read a whole table. Each covers only exceptional rows, so an import does not
-- write to them.

-- Patients that may have a link, for the list of possible duplicates.
CREATE INDEX resources_with_links ON resources (type, card) WHERE type = 'Patient' AND search LIKE '%link=%';

-- SQLite prefers an index that starts with "type" to a partial index that does not, so these must start with it too.
DROP INDEX IF EXISTS resources_not_compared;
CREATE INDEX resources_not_compared ON resources (type, ord, place) WHERE type = 'Patient' AND compared = 0;
DROP INDEX IF EXISTS consents_not_compared;
CREATE INDEX consents_not_compared ON resources (type, ord, place) WHERE type = 'Consent' AND compared = 0;
DROP INDEX IF EXISTS resources_not_match_indexed;
CREATE INDEX resources_not_match_indexed ON resources (type, ord, place) WHERE type = 'Patient' AND match_indexed = 0;

CREATE INDEX proposals_failed ON proposals (ord) WHERE state IN ('expired', 'rejected');
CREATE INDEX proposals_to_correct ON proposals (author, ord)
    WHERE state IN ('expired', 'rejected') AND replaced_by IS NULL;

-- A new member has many proposals that wait for keys, and receives the keys card by card.
DROP INDEX proposals_by_content;
CREATE INDEX proposals_awaiting_keys ON proposals (card, section, ord) WHERE content = 'waiting';

CREATE INDEX attachments_unreadable ON attachments (state) WHERE state = 'unreadable';
CREATE INDEX erasures_unscrubbed ON erasures (change_id) WHERE scrubbed = 0;
CREATE INDEX faults_of_card ON faults (card);
CREATE INDEX missing_contents_of_section ON missing_contents (section, change_id);
