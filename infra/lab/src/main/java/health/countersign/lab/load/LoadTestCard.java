package health.countersign.lab.load;

import health.countersign.domain.OrganizationId;

/** A card, its patient, and the organization that writes to it. */
record LoadTestCard(String id, String patient, OrganizationId author) {}
