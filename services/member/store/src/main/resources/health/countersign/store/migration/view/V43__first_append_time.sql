-- Each retransmission of a proposal moves its append time. This column then keeps the first one, and is otherwise 0.
ALTER TABLE proposals ADD COLUMN first_appended BIGINT NOT NULL DEFAULT 0;
