-- The changes that this organization cannot decrypt, and stores so that their author can recover them.
CREATE TABLE escrow_changes (
    ord        ${number} PRIMARY KEY,
    ciphertext ${bytes}  NOT NULL,
    -- The restricted key, encrypted for the change's author, as JSON.
    wrap       ${bytes}  NOT NULL,
    -- The deadline of the change, until it is known to be committed.
    open_until BIGINT
);
CREATE INDEX escrow_changes_open ON escrow_changes (open_until) WHERE open_until IS NOT NULL;

-- The escrowed changes whose attachment files still have to be downloaded.
CREATE TABLE escrow_downloads (
    ord      ${number} PRIMARY KEY,
    tries    INTEGER NOT NULL,
    next_try BIGINT  NOT NULL
);
CREATE INDEX escrow_downloads_due ON escrow_downloads (next_try);

-- The downloaded attachment files of escrowed changes.
CREATE TABLE escrow_files (
    ord  ${number} NOT NULL,
    file ${text}   NOT NULL,
    PRIMARY KEY (ord, file)
) ${clustered};
CREATE INDEX escrow_files_by_file ON escrow_files (file);

-- 'noticed' is when the service first found the content missing. 'acknowledged' is 1 if an operator accepted the loss.
ALTER TABLE missing_contents ADD COLUMN noticed BIGINT;
ALTER TABLE missing_contents ADD COLUMN acknowledged INTEGER NOT NULL DEFAULT 0;
ALTER TABLE attachments ADD COLUMN acknowledged INTEGER NOT NULL DEFAULT 0;
-- 'lost' is 1 while no other organization provides a wanted file. 'held_before' is 1 if this organization once had it.
ALTER TABLE attachments ADD COLUMN lost INTEGER NOT NULL DEFAULT 0;
ALTER TABLE attachments ADD COLUMN held_before INTEGER NOT NULL DEFAULT 0;

-- 1 if the content came through key recovery. 'appended' is then the time of that response, not of the proposal.
ALTER TABLE proposals ADD COLUMN recovered INTEGER NOT NULL DEFAULT 0;
