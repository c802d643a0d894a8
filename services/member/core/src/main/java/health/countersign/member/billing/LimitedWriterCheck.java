package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.account.PostingType;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.ClaimState;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.platform.http.Problems;
import health.countersign.rules.CardEntry;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Limits what an organization writes to a section that belongs to another role. Authors run this check before they
 * sign, and reviewers before they approve. See {@link Epoch#isLimitedWriter}.
 */
public record LimitedWriterCheck(Epoch epoch, OrganizationId author) {
    private static final String COVERAGE = "Coverage";
    private static final Set<String> UNCONFIRMED = Set.of("draft", "entered-in-error");

    /** Returns whether the author may write at least some resources of a supported type. */
    public boolean mayWrite(String type) {
        Section section = ResourceSectionTable.r4().sectionOf(type);
        if (!epoch.isLimitedWriter(author, section)) {
            return epoch.document().writes(author, section);
        }
        if (epoch.hasRelationships(section) && section == Section.INSURANCE) {
            // A provider's side also records the responses of payers outside the consortium.
            return true;
        }
        return section == Section.INSURANCE
                ? type.equals(COVERAGE)
                : ClaimIndex.PAYMENT_TYPES.contains(type)
                        || epoch.document().organization(author).orElseThrow().isProvider();
    }

    /** Returns whether a Coverage is a draft or entered in error, and so states nothing on its payor's behalf. */
    static boolean isUnconfirmed(JsonNode coverage) {
        return UNCONFIRMED.contains(coverage.path("status").asText());
    }

    /** Returns the index of the first resource that the author's role does not allow. */
    public OptionalInt findViolation(SqlSession session, Header header, List<JsonNode> resources, SectionKeySet keys) {
        if (header.relationship().isPresent()) {
            return OptionalInt.empty();
        }
        if (epoch.hasRelationships(header.section())) {
            OptionalInt misplaced = IntStream.range(0, resources.size())
                    .filter(index -> ConfidentialCare.canCover(resources.get(index)))
                    .findFirst();
            if (misplaced.isPresent()) {
                return misplaced;
            }
        }
        if (!epoch.isLimitedWriter(author, header.section())) {
            return findOfficeAction(resources);
        }
        Set<TouchKey> foreign = header.touches().stream()
                .filter(touch -> touch.base()
                        .flatMap(base -> RestrictedEntryAccess.findHeader(session, base))
                        .filter(base -> !base.author().equals(author))
                        .isPresent())
                .map(Touch::key)
                .collect(Collectors.toSet());
        return IntStream.range(0, resources.size())
                .filter(index -> {
                    CardEntry entry = CardEntry.proposed(resources.get(index), header.section());
                    boolean confirms = entry.type().equals(COVERAGE) && !isUnconfirmed(entry.resource());
                    return confirms
                            || isForeignOfficeAction(entry.resource())
                            || !mayWrite(entry.type())
                            || foreign.contains(keys.touch(entry.name()));
                })
                .findFirst();
    }

    private OptionalInt findOfficeAction(List<JsonNode> resources) {
        return IntStream.range(0, resources.size())
                .filter(index -> isForeignOfficeAction(resources.get(index)))
                .findFirst();
    }

    /**
     * Only a provider may record a {@link PostingType}. Others may only withdraw one that an older release accepted.
     */
    private boolean isForeignOfficeAction(JsonNode resource) {
        return ClaimIndex.PAYMENT_TYPES.contains(resource.path("resourceType").asText())
                && !ClaimState.isWithdrawn(resource)
                && ClaimIndex.parts(resource)
                        .anyMatch(part -> PostingType.of(part).isPresent())
                && epoch.document()
                        .organization(author)
                        .filter(Organization::isProvider)
                        .isEmpty();
    }

    /** Throws a 403 problem if {@link #findViolation} finds a resource. */
    public void require(SqlSession session, Header header, List<JsonNode> resources, SectionKeySet keys) {
        if (findViolation(session, header, resources, keys).isPresent()) {
            String limit = header.section() == Section.INSURANCE
                    ? "It can only record a presented insurance card, as a Coverage with the status 'draft'."
                    : "An insurer can only record its own payments there, not write-offs, appeals or patient payments.";
            throw Problems.forbidden(author + " is not allowed to write this entry to the " + header.section()
                    + " section. " + limit + " Entries of other organizations cannot be updated.");
        }
    }
}
