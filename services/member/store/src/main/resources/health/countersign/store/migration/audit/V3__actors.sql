-- Whether staff, the patient or a guardian acted. The value is NULL in the entries of earlier releases.
ALTER TABLE read_records ADD COLUMN actor ${text};
${immutable_actor}

-- These indexes serve the searches by time and by user.
CREATE INDEX read_records_by_time ON read_records (at, number);
CREATE INDEX read_records_of_subject ON read_records (subject, at, number);
