package health.countersign.member.access;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.ConsentRefusal;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.GuardianConsent;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RefusalInterpreter;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.proposal.RestrictionTable;
import health.countersign.store.proposal.RestrictionTable.StoredRestriction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The effect that the current version of a Consent has now, as both APIs report it.
 *
 * @param readers the organizations that an enforced permit names
 * @param excluded the organizations that the Consent currently excludes; an empty list for an opt-out
 * @param refusal the restrictions that apply now or later, including those of the Consents derived from this one
 */
public record ConsentEffect(
        boolean enforced,
        Optional<List<OrganizationId>> readers,
        Optional<List<OrganizationId>> excluded,
        ConsentRefusal refusal) {

    private record Version(ChangeId change, JsonNode consent) {}

    /**
     * Evaluates a Consent. A restriction counts only if a header has published it.
     *
     * @param change the change that wrote the Consent
     */
    public static ConsentEffect of(
            SqlSession session, CardId card, ChangeId change, JsonNode consent, Epoch epoch, Instant now) {
        Optional<List<OrganizationId>> readers = PermittingConsent.of(consent, epoch)
                .filter(permit -> permit.isInEffect(now))
                .map(PermittingConsent::readers);
        boolean permitsGuardian = GuardianConsent.of(consent, epoch)
                .filter(grant -> grant.isInEffect(now))
                .isPresent();
        ConsentRefusal refusal = refusal(session, card, new Version(change, consent), epoch, now);
        Optional<List<OrganizationId>> excluded = excluded(refusal, now);
        boolean enforced = readers.isPresent()
                || permitsGuardian
                || excluded.isPresent()
                || !refusal.guardians().isEmpty()
                || !refusal.sites().isEmpty();
        return new ConsentEffect(enforced, readers, excluded, refusal);
    }

    private static ConsentRefusal refusal(SqlSession session, CardId card, Version source, Epoch epoch, Instant now) {
        List<StoredRestriction> published = new RestrictionTable(session).current(card);
        List<Version> versions = new ArrayList<>(List.of(source));
        if (!published.isEmpty() && RefusalInterpreter.isInForce(source.consent)) {
            String id = source.consent.path("id").asText();
            new EntryTable(session)
                    .current(card, PermittingConsent.TYPE).stream()
                            .filter(entry -> DerivedConsent.isDerivedFrom(entry.id(), id))
                            .forEach(entry ->
                                    versions.add(new Version(entry.change(), FhirJsonCodec.read(entry.body()))));
        }
        List<RestrictingConsent> restrictions = new ArrayList<>();
        boolean stricter = false;
        for (Version version : versions) {
            Optional<RestrictingConsent> restriction = RestrictingConsent.of(version.consent, epoch)
                    .filter(terms -> terms.until().isAfter(now) && isPublished(terms, version.change, published));
            restriction.ifPresent(restrictions::add);
            stricter |= restriction.isPresent() && DerivedConsent.isStricter(version.consent);
        }
        restrictions.sort(Comparator.comparing(RestrictingConsent::from));
        return new ConsentRefusal(
                restrictions,
                RefusalInterpreter.refusedGuardians(source.consent, now),
                RefusalInterpreter.refusedSites(source.consent, now),
                stricter);
    }

    private static boolean isPublished(RestrictingConsent terms, ChangeId change, List<StoredRestriction> published) {
        return published.stream()
                .anyMatch(stored -> stored.change().equals(change)
                        && stored.terms().equals(terms.at(stored.terms().touch())));
    }

    private static Optional<List<OrganizationId>> excluded(ConsentRefusal refusal, Instant now) {
        List<List<OrganizationId>> current = refusal.restrictions().stream()
                .filter(restriction -> !restriction.from().isAfter(now))
                .map(RestrictingConsent::excluded)
                .toList();
        if (current.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                current.contains(List.<OrganizationId>of())
                        ? List.of()
                        : current.stream()
                                .flatMap(List::stream)
                                .distinct()
                                .sorted()
                                .toList());
    }
}
