-- The exact bytes of the ledger's transactions, from which a lost ledger can be rebuilt. They hold no patient data.
CREATE TABLE signed_transactions (
    transaction_id ${text}  PRIMARY KEY,
    body           ${bytes} NOT NULL
);
