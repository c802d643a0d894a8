package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a prior authorization request commits only together with its evidence, and only with the payer's approval
 * of both. Authors run this check before they sign a change, and reviewers before they approve one.
 */
public record RequestEvidenceCheck(Epoch epoch, SqlSession session, Header header) {
    /** The level of all evidence. Free text can state any restricted fact, and one fixed level reveals none. */
    public static final Confidentiality LEVEL = Confidentiality.VERY_RESTRICTED;

    /**
     * Returns the reason to refuse the change, if any.
     *
     * @param resources the parsed entries, in the same order
     */
    public Optional<MandatoryRefusalReason> findViolation(
            List<Content.Entry> entries, List<JsonNode> resources, SectionKeySet keys) {
        if (header.section() != Section.BILLING) {
            return Optional.empty();
        }
        if (entries.stream().anyMatch(entry -> EvidenceEntryCodec.isEvidence(entry.type(), entry.id()))) {
            return entries.size() == 1 && isValidEvidence(entries.get(0).body())
                    ? Optional.empty()
                    : Optional.of(MandatoryRefusalReason.EVIDENCE_MISSING);
        }
        return resources.stream()
                .filter(this::isNewRequest)
                .flatMap(claim -> checkRequest(claim, keys).stream())
                .findFirst();
    }

    /** Throws a 422 problem if {@link #findViolation} finds a reason to refuse the change. */
    public void require(List<Content.Entry> entries, List<JsonNode> resources, SectionKeySet keys) {
        findViolation(entries, resources, keys).ifPresent(reason -> {
            throw reason == MandatoryRefusalReason.EVIDENCE_MISSING
                    ? evidenceMissing()
                    : new ProblemException(
                            422,
                            "policy-unsatisfiable",
                            "Request could commit without its payer",
                            "The policy of the billing section does not require the payer's approval, which is its"
                                    + " receipt of the request. Amend the policy so that it requires all insurers.");
        });
    }

    /** Returns the 422 error for a request or evidence that a client writes directly. */
    public static ProblemException evidenceMissing() {
        return new ProblemException(
                422,
                "evidence-missing",
                "Request and evidence must be stored together",
                "A prior authorization request and its evidence cannot be written directly. Send the request Bundle to"
                        + " POST /fhir/Claim/$submit.");
    }

    /** Returns the header of the change that precedes a request in their atomic group. */
    public static Optional<Header> findEvidenceHeader(SqlSession session, Header request) {
        return request.requires().stream()
                .flatMap(change -> RestrictedEntryAccess.findHeader(session, change).stream())
                .filter(other -> other.inSameGroup(request) && other.indexInGroup() == request.indexInGroup() - 1)
                .findFirst();
    }

    private boolean isValidEvidence(Bytes entry) {
        return epoch.allows(ProtocolFeature.AUTHORIZATION)
                && header.indexInGroup() == 0
                && header.isConfidentialClaim()
                && (EvidenceEntryCodec.decodeFile(entry).isPresent()
                        || EvidenceEntryCodec.decodeInline(entry).isPresent());
    }

    /** A later version only makes a request confidential, because a review rule refuses any other update. */
    private boolean isNewRequest(JsonNode resource) {
        return AuthorizationResources.isRequest(resource)
                && epoch.allows(ProtocolFeature.AUTHORIZATION)
                && new EntryTable(session)
                        .current(
                                header.card(),
                                Optional.of("Claim"),
                                resource.path("id").asText())
                        .filter(stored -> AuthorizationResources.isRequest(FhirJsonCodec.read(stored.body())))
                        .isEmpty();
    }

    private Optional<MandatoryRefusalReason> checkRequest(JsonNode claim, SectionKeySet keys) {
        TouchKey touch = keys.touch(EvidenceEntryCodec.nameFor(claim.path("id").asText()));
        Optional<OrganizationId> payer = MemberReferenceResolver.of(
                        claim.path("insurer"), epoch.document(), epoch.features())
                .map(Organization::id)
                .filter(member -> hasEvidenceFor(member, touch));
        if (payer.isEmpty()) {
            return Optional.of(MandatoryRefusalReason.EVIDENCE_MISSING);
        }
        return header.isWithheldFrom(payer.get()) || epoch.resolve(header).reachableWithout(Set.of(payer.get()))
                ? Optional.of(MandatoryRefusalReason.AUDIENCE_UNFIT)
                : Optional.empty();
    }

    /** Uses only the evidence's header, so that the readers of the Claim need not decrypt the evidence. */
    private boolean hasEvidenceFor(OrganizationId payer, TouchKey touch) {
        List<OrganizationId> readers =
                Stream.of(header.author(), payer).sorted().toList();
        return findEvidenceHeader(session, header)
                .filter(evidence -> evidence.section() == Section.BILLING
                        && evidence.touches().stream().map(Touch::key).anyMatch(touch::equals))
                .flatMap(Header::audience)
                .filter(audience ->
                        audience.level() == LEVEL && audience.members().equals(readers))
                .isPresent();
    }
}
