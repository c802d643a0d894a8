package health.countersign.lab.leak;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.lab.attack.ScenarioRoleSelector;
import java.util.List;

/**
 * The provider, the billing office and the payer of the claims in a {@link CanaryBundle}. The bundle has no Coverage,
 * so all of its billing and insurance entries belong to these members.
 */
record ClaimAudience(ConsortiumDocument document) {

    /** Returns whether a section holds claims in which the member has no part. */
    boolean excludes(OrganizationId member, Section section) {
        ScenarioRoleSelector roles = new ScenarioRoleSelector(document);
        return section.holdsClaims()
                && !List.of(roles.author(), roles.billing(), roles.insurance()).contains(member);
    }
}
