-- Whether who wrote an entry also put it into the index of patients and, once it was committed, among the resources. Earlier
-- versions of this program did not: a service that starts finds what they left without looking through everything.
ALTER TABLE entries ADD COLUMN listed INTEGER NOT NULL DEFAULT 0;
DROP INDEX entries_patients;
CREATE INDEX entries_unlisted ON entries (ord, place) WHERE type = 'Patient' AND listed = 0;

-- Here it is the number of the version that was listed, because an earlier version replaces the row's other values.
ALTER TABLE current_entries ADD COLUMN listed ${number} NOT NULL DEFAULT 0;
CREATE INDEX current_entries_unlisted ON current_entries (card, type, id) WHERE listed <> ord;
