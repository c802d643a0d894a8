package health.countersign.claims.check;

import health.countersign.domain.CardId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.ProfileRepository;
import health.countersign.rules.resource.Site;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.check.StoredLine;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the site that a check to this organization pays. The payee's NPI decides, because it is known before the
 * responses for the lines arrive. An instance serves one request, whose session must not be limited to a site.
 */
final class CheckSiteFinder {
    private final LocalMember self;
    private final SqlSession session;
    private Map<String, List<Participant>> byNpi;

    CheckSiteFinder(LocalMember self, SqlSession session) {
        this.self = self;
        this.session = session;
    }

    /** Returns empty if several participants have the NPI, or if a line is known to pay another one's claim. */
    Optional<SiteId> find(CheckEntry check) {
        if (!check.parties().payee().equals(self.id())) {
            return Optional.empty();
        }
        List<Participant> payees = byNpi().getOrDefault(check.heading().npi(), List.of());
        return payees.size() == 1 ? payees.getFirst().site().filter(site -> paysOnly(site, check)) : Optional.empty();
    }

    private boolean paysOnly(SiteId site, CheckEntry check) {
        List<StoredLine> lines = new CheckLineTable(session).of(check.card());
        return session.asSite(Optional.of(site), visible -> lines.stream().allMatch(line -> isVisible(visible, line)));
    }

    private static boolean isVisible(SqlSession session, StoredLine line) {
        ResourceRepository resources = new ResourceRepository(session);
        String response = line.line().details().path("response").asText();
        return line.matchedCard().stream()
                        .allMatch(card -> resources
                                .onCard(card, Optional.of("ClaimResponse"), response)
                                .isPresent())
                && line.assignment().map(StoredAssignment::target).stream()
                        .allMatch(target -> target.card().stream()
                                .allMatch(card -> resources
                                        .onCard(card, Optional.of("Claim"), target.claim())
                                        .isPresent()));
    }

    private Map<String, List<Participant>> byNpi() {
        if (byNpi == null) {
            ResourceRepository resources = new ResourceRepository(session);
            ProfileRepository profiles = new ProfileRepository(self.epoch(), session);
            Stream<Participant> sites = resources.ofCard(CardId.directoryOf(self.id()), Site.TYPE).stream()
                    .filter(entry -> Site.isEntry(entry.type(), entry.id()))
                    .flatMap(entry -> Site.of(self.id(), resources.tree(entry)).stream())
                    .map(site -> Participant.at(site.id()));
            byNpi = Stream.concat(Stream.of(Participant.of(self.id())), sites)
                    .flatMap(payee ->
                            profiles.of(payee).npis().stream().distinct().map(npi -> Map.entry(npi, payee)))
                    .collect(Collectors.groupingBy(
                            Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        }
        return byNpi;
    }
}
