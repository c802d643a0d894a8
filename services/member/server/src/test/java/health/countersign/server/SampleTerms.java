package health.countersign.server;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SharingTerm;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The founding terms of an {@link EmbeddedConsortium}. */
final class SampleTerms {
    /** The sample insurer, which also has the payer names of the tests' claims. */
    private static final Map<OrganizationId, MemberProfile> PROFILES = Map.of(
            new OrganizationId("insurer"),
            new MemberProfile(
                    List.of(),
                    FoundingTerms.SAMPLE_INSURER.payerIds(),
                    Stream.concat(
                                    FoundingTerms.SAMPLE_INSURER.aliases().stream(),
                                    Stream.of(
                                            "Plan", "Gold plan", "First insurer", "MARYLAND CAPITAL INSURANCE COMPANY"))
                            .toList(),
                    List.of()));

    static final FoundingTerms DEFAULT =
            FoundingTerms.localExample().withLanes(4).withProfiles(PROFILES);

    private SampleTerms() {}

    /** Returns the terms with the sharing term {@code treatment}, under which each provider has only these partners. */
    static FoundingTerms withSharing(Map<OrganizationId, List<OrganizationId>> partners) {
        return withSharing(DEFAULT.founders(), partners);
    }

    static FoundingTerms withSharing(
            List<PlannedFoundingMember> founders, Map<OrganizationId, List<OrganizationId>> partners) {
        return new FoundingTerms(
                DEFAULT.id(),
                founders,
                DEFAULT.sections(),
                DEFAULT.sealPolicy(),
                1,
                DEFAULT.ledger(),
                Optional.of(partners),
                PROFILES,
                Optional.of(SharingTerm.TREATMENT));
    }
}
