-- Whoever reads a card, or looks for somebody, is told of what nobody decided in time.
CREATE INDEX proposals_ended ON proposals (card) WHERE state IN ('expired', 'rejected');
CREATE INDEX proposals_expired ON proposals (section) WHERE state = 'expired';
