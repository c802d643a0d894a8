package health.countersign.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EndorsementPolicyResolverTest {
    private final ConsortiumFixture consortium = new ConsortiumFixture();
    private final ConsortiumDocument document = consortium.document;
    private final EndorsementPolicyResolver policies = new EndorsementPolicyResolver(Epoch.first(document));

    @ParameterizedTest
    @EnumSource(Section.class)
    void cachedPolicyMatchesDocumentForAllAuthorsAndParties(Section section) {
        List<Header> headers = allHeaders(section);

        assertThat(headers).allMatch(header -> resolved(header).equals(resolvedUncached(header)));
        assertThat(headers)
                .as("from the cache")
                .allMatch(header -> resolved(header).equals(resolvedUncached(header)));
    }

    /**
     * Checks that the sample policies already require an approver who can read the change's section. The resolver
     * enforces that requirement, and doing so must not reject any change that the sample policies allow.
     */
    @ParameterizedTest
    @EnumSource(Section.class)
    void samplePoliciesAlwaysRequireReader(Section section) {
        List<Header> writable = allHeaders(section).stream()
                .filter(header -> document.writes(header.author(), section)
                        && header.parties().isListedOrHasNoList(header.author()))
                .toList();

        assertThat(writable).allMatch(header -> resolved(header).equals(asWritten(header)));
    }

    @Test
    void resolvesPolicyForNonMemberAuthor() {
        Header header = header(Section.MEDICAL, new OrganizationId("stranger"), Parties.ALL, "any");

        assertThat(resolved(header)).isEqualTo(resolvedUncached(header));
    }

    @Test
    void detectsWhetherHeaderNamesSectionPolicy() {
        assertThat(policies.matchesPolicy(header(
                        Section.MEDICAL, ConsortiumFixture.CLINIC, Parties.ALL, ConsortiumFixture.clinicalPolicy())))
                .isTrue();
        assertThat(policies.matchesPolicy(header(
                        Section.BILLING, ConsortiumFixture.CLINIC, Parties.ALL, ConsortiumFixture.clinicalPolicy())))
                .isFalse();
        assertThat(policies.matchesPolicy(header(
                        Section.CONSENT, ConsortiumFixture.CLINIC, Parties.ALL, ConsortiumFixture.clinicalPolicy())))
                .isFalse();
    }

    private List<Header> allHeaders(Section section) {
        return document.organizations().stream()
                .flatMap(author -> allPartySets().stream().map(parties -> header(section, author.id(), parties, "any")))
                .toList();
    }

    private List<Parties> allPartySets() {
        List<OrganizationId> ids =
                document.organizations().stream().map(Organization::id).toList();
        List<Parties> every = new ArrayList<>(List.of(Parties.ALL));
        for (int chosen = 1; chosen < 1 << ids.size(); chosen++) {
            int bits = chosen;
            every.add(Parties.of(ids.stream()
                    .filter(id -> (bits & 1 << ids.indexOf(id)) != 0)
                    .toList()));
        }
        return every;
    }

    private Optional<ResolvedPolicy> resolved(Header header) {
        return satisfiable(() -> policies.resolve(header));
    }

    private Optional<ResolvedPolicy> resolvedUncached(Header header) {
        return satisfiable(() -> document.resolve(header.section(), header.parties(), header.author()));
    }

    private Optional<ResolvedPolicy> asWritten(Header header) {
        Map<OrganizationId, Set<Role>> roles = document.organizations().stream()
                .filter(party -> header.parties().isListedOrHasNoList(party.id()))
                .collect(Collectors.toMap(Organization::id, Organization::roles));
        EndorsementPolicy policy =
                document.terms(header.section()).orElseThrow().policy();
        return satisfiable(() -> policy.resolve(roles, Optional.of(header.author())));
    }

    static Optional<ResolvedPolicy> satisfiable(Supplier<ResolvedPolicy> policy) {
        try {
            return Optional.of(policy.get());
        } catch (UnsatisfiablePolicyException unsatisfiable) {
            return Optional.empty();
        }
    }

    private Header header(Section section, OrganizationId author, Parties parties, String policy) {
        CardId card = CardId.random();
        Touch keys = new Touch(TouchKey.structural(card, TouchKey.keys(section)), Optional.empty());
        return consortium.header(card, section, author, policy, parties, keys);
    }
}
