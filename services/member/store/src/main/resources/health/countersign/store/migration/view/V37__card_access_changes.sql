-- The cards of which this organization is or was a party, and on which a restriction or a handover has changed its access.
-- 'changed' is the time of the last such event, and comes from the same clock as resources.changed.
CREATE TABLE card_access_changes (
    card    ${text} NOT NULL PRIMARY KEY,
    changed BIGINT  NOT NULL DEFAULT ${now}
) ${clustered};
