package health.countersign.claims.broken;

import health.countersign.clinical.ClinicalCapability;

/** Violates, on purpose, the rule that capabilities do not depend on each other. */
public final class ClinicalClaimReport {
    ClinicalCapability clinical;
}
