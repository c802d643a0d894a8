package health.countersign.domain;

/**
 * An organization's signature on a batch. It is made with the organization's seal key, over the digest that the ledger
 * requires a transaction's signers to sign.
 */
public record Seal(BatchDraftId batch, OrganizationId organization, Signature signature) {}
