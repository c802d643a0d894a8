-- This organization's own proposals that it makes again when they end undecided, and how long each time answers count.
-- A row goes when its proposal is committed, refused, withdrawn, or made again under another number.
CREATE TABLE repeats (
    ord    ${number} PRIMARY KEY,
    millis BIGINT    NOT NULL
);
