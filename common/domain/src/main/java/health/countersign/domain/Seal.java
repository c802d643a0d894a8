package health.countersign.domain;

/**
 * An organization's signature on a batch. It is made with the organization's seal key, over the signing digest of the
 * batch's BigchainDB transaction.
 */
public record Seal(BatchDraftId batch, OrganizationId organization, Signature signature) {}
