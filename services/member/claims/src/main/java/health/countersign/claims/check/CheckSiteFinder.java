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
import health.countersign.store.ledger.SiteCardTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the site that a check to this organization pays. The payee's NPI decides or, if it identifies no site, the
 * claims that the lines name. An instance serves one request, whose session must not be limited to a site.
 */
final class CheckSiteFinder {
    private final LocalMember self;
    private final SqlSession session;
    private Map<String, List<Participant>> byNpi;

    CheckSiteFinder(LocalMember self, SqlSession session) {
        this.self = self;
        this.session = session;
    }

    /** Returns empty if a line may pay the claim of another site or of the host. */
    Optional<SiteId> find(CheckEntry check) {
        if (!check.parties().payee().equals(self.id()) || !new SiteCardTable(session).isHost(self.id())) {
            return Optional.empty();
        }
        List<StoredLine> lines = new CheckLineTable(session).of(check.card());
        String npi = check.heading().npi();
        List<Participant> payees = byNpi().getOrDefault(npi, List.of());
        return Optional.of(payees)
                .filter(all -> all.size() == 1)
                .flatMap(all -> all.getFirst().site())
                .or(() -> ownerOfAll(lines, npi))
                .filter(site -> lines.stream().allMatch(line -> mayRead(site, line, npi)));
    }

    private Optional<SiteId> ownerOfAll(List<StoredLine> lines, String npi) {
        List<Set<Optional<SiteId>>> owners = lines.stream()
                .filter(line -> line.line().isClaim())
                .map(line -> ownersOf(line, npi))
                .distinct()
                .toList();
        return owners.size() == 1 && owners.getFirst().size() == 1
                ? owners.getFirst().iterator().next()
                : Optional.empty();
    }

    /** Until its response has arrived, a line can belong to any claim with its number and patient. */
    private boolean mayRead(SiteId site, StoredLine line, String npi) {
        boolean isPlaced = line.matchedCard().isPresent() || line.assignment().isPresent();
        return isPlaced
                ? session.asSite(Optional.of(site), visible -> isVisible(visible, line))
                : ownersOf(line, npi).stream().allMatch(Optional.of(site)::equals);
    }

    /** Returns the sites of the claims that a line names. An empty element stands for the host itself. */
    private Set<Optional<SiteId>> ownersOf(StoredLine line, String npi) {
        ResourceRepository resources = new ResourceRepository(session);
        return new ClaimBillingFinder(self, session)
                .withNumber(line.line().details(), npi)
                .map(claim -> new SiteCardTable(session)
                        .ownerOf(resources.content(claim).change()))
                .collect(Collectors.toSet());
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
