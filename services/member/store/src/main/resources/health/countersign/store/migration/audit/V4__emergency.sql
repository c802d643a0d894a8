-- Requests for emergency access are listed for review, and counted for each person's rate limit.
CREATE INDEX read_records_of_emergencies ON read_records (number) WHERE what = 'emergency';
CREATE INDEX read_records_of_requester ON read_records (subject, at) WHERE what = 'emergency';
