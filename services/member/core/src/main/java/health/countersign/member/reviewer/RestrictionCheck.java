package health.countersign.member.reviewer;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.domain.SharingRestriction;
import health.countersign.domain.Touch;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PlaceholderDetector;
import health.countersign.fhir.value.FieldPath;
import health.countersign.member.billing.SettlementPolicy;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardPatientReader;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.RestrictionTable;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a change against the patient's restrictions on sharing. Authors run this check before they sign a change, and
 * reviewers run it before they approve one.
 *
 * @param restrictions supplies the restrictions that apply to a card
 */
public record RestrictionCheck(Epoch epoch, SqlSession session, Function<CardId, CardRestrictions> restrictions) {

    /** The ways in which a change can contradict a restriction. */
    public enum Violation {
        /** An excluded organization is still a party, and the other parties are about to remove it. */
        HANDOVER_PENDING,
        /** The patient has opted out, or too few parties would remain without the excluded ones. */
        PAUSED,
        /** The change hands the card over to a restricted organization. */
        HANDOVER,
        /** The change names a restricted organization as a reader, or has a Consent that permits one. */
        READER,
        /** The change links two cards, and a restriction on one of them applies to a party of the other. */
        LINK,
        /** The change opens another card for a patient whose restriction applies to a party of the new card. */
        SECOND_CARD,
        /** The author alters a restriction that excludes the author and that another organization recorded. */
        OWN_EXCLUSION,
        /** The change has a Consent that lets its own author read restricted entries. */
        NAMES_AUTHOR
    }

    /** Returns the check that a reviewer applies to a change. */
    public static RestrictionCheck forReviewer(Epoch epoch, SqlSession session, Header header, Instant now) {
        return new RestrictionCheck(
                epoch, session, card -> CardRestrictions.forReviewer(session, card, now, header.touches()));
    }

    /** Returns the restrictions that the given resources state, as a header must publish them. */
    public static List<SharingRestriction> statedIn(List<JsonNode> resources, SectionKeySet keys, Epoch epoch) {
        return resources.stream()
                .flatMap(resource -> RestrictingConsent.of(resource, epoch).stream()
                        .map(consent -> consent.at(keys.touch(PermittingConsent.TYPE + "/"
                                + resource.path("id").asText()))))
                .sorted(Comparator.comparing(SharingRestriction::touch))
                .toList();
    }

    /** Checks what the header shows. Erasures never contradict a restriction. */
    public Optional<Violation> ofHeader(Header header) {
        if (!epoch.allows(ProtocolFeature.RESTRICTIONS)
                || header.erasure().isPresent()
                || !new RestrictionTable(session).hasAny(header.card())) {
            return Optional.empty();
        }
        CardRestrictions current = restrictions.apply(header.card());
        if (altersOwnExclusion(header)) {
            return Optional.of(Violation.OWN_EXCLUSION);
        }
        if (header.readers().stream().anyMatch(current::applyTo)) {
            return Optional.of(Violation.READER);
        }
        if (header.substitute().isPresent()) {
            // A rescue keeps all parties. The substitute then approves the removal of an excluded one.
            return header.substitute().filter(current::applyTo).map(_ -> Violation.HANDOVER);
        }
        if (header.handover().isPresent()) {
            boolean allowed = header.handover().get().parties().stream()
                    .noneMatch(party -> current.excludes(party)
                            || (current.isOptedOut() && !epoch.isParty(header.parties(), party)));
            return allowed ? Optional.empty() : Optional.of(Violation.HANDOVER);
        }
        if (header.section() == Section.CONSENT || !current.pause(epoch, header.parties())) {
            return Optional.empty();
        }
        if (current.leaveEnoughParties(epoch, header.parties())) {
            return Optional.of(Violation.HANDOVER_PENDING);
        }
        // A party in the audience must approve such a change, and that party checks it with ofSettlement.
        boolean mayBeSettlement = epoch.allowsSettlementsWhilePaused()
                && Confidentiality.NORMAL.appliesTo(header.section())
                && header.audience().isPresent();
        return mayBeSettlement ? Optional.empty() : Optional.of(Violation.PAUSED);
    }

    /** Checks that a billing or insurance change to a paused card is a {@linkplain SettlementPolicy settlement}. */
    public Optional<Violation> ofSettlement(
            LocalMember self, Header header, List<JsonNode> resources, List<Citation> citations) {
        boolean isRefused = Confidentiality.NORMAL.appliesTo(header.section())
                && header.audience().isPresent()
                && restrictions.apply(header.card()).pauseIndefinitely(epoch, header.parties())
                && !new SettlementPolicy(self, epoch, session, header.card()).allows(header, resources, citations);
        return isRefused ? Optional.of(Violation.PAUSED) : Optional.empty();
    }

    private boolean altersOwnExclusion(Header header) {
        return new RestrictionTable(session)
                .current(header.card()).stream()
                        .filter(stored -> stored.terms().excluded().contains(header.author())
                                && !stored.author().equals(header.author()))
                        .anyMatch(stored -> header.touches().stream()
                                .map(Touch::key)
                                .anyMatch(stored.terms().touch()::equals));
    }

    /** Checks the Consents and the Patients that the change writes. */
    public Optional<Violation> ofContent(Header header, List<JsonNode> resources, Instant now) {
        if (!epoch.allows(ProtocolFeature.RESTRICTIONS)) {
            return Optional.empty();
        }
        if (header.section() == Section.CONSENT && permitsRestrictedReader(header, resources, now)) {
            return Optional.of(Violation.READER);
        }
        if (header.section() == Section.CONSENT
                && resources.stream().anyMatch(resource -> namesAsRestrictedReader(resource, header.author(), epoch))) {
            return Optional.of(Violation.NAMES_AUTHOR);
        }
        if (header.opensCard()
                && cardsOfSamePerson(resources)
                        .anyMatch(other -> restrictions.apply(other).pause(epoch, header.parties())
                                && (epoch.sharing().isEmpty()
                                        || wasParty(SiteTag.authorOf(header.author(), resources.getFirst()), other)))) {
            return Optional.of(Violation.SECOND_CARD);
        }
        return header.section() == Section.IDENTITY
                        && newlyLinked(header.card(), resources).anyMatch(other -> conflicts(header, other))
                ? Optional.of(Violation.LINK)
                : Optional.empty();
    }

    /** To a provider that has never shared her card, a patient's restriction must look as if she had no card. */
    private boolean wasParty(Participant provider, CardId card) {
        if (provider.site().isPresent()) {
            return new SiteCardTable(session).find(provider.site().get(), card).isPresent();
        }
        return new CommittedChangeTable(session)
                .stream(card)
                        .map(change -> change.evidence().header())
                        .anyMatch(header ->
                                epoch.isParty(header.newParties().orElse(header.parties()), provider.member()));
    }

    /**
     * Returns whether a Consent lets an organization read restricted entries. That organization must not write the
     * Consent itself, because the other members cannot check that the patient asked for it.
     */
    public static boolean namesAsRestrictedReader(JsonNode consent, OrganizationId organization, Epoch epoch) {
        return PermittingConsent.of(consent, epoch)
                .filter(grant -> grant.level().isPresent() && grant.readers().contains(organization))
                .isPresent();
    }

    private boolean permitsRestrictedReader(Header header, List<JsonNode> resources, Instant now) {
        CardRestrictions current = restrictions.apply(header.card());
        return resources.stream()
                .flatMap(resource -> PermittingConsent.of(resource, epoch).stream())
                .filter(grant -> grant.isInEffect(now))
                .flatMap(grant -> grant.readers().stream())
                .anyMatch(reader -> current.applyTo(reader)
                        || header.restrictions().stream()
                                .anyMatch(added -> added.isInEffect(now) && added.appliesTo(reader)));
    }

    /**
     * Returns the cards whose Patient shares an identifier with a Patient among the resources, and is the same person.
     */
    private Stream<CardId> cardsOfSamePerson(List<JsonNode> resources) {
        ResourceRepository stored = new ResourceRepository(session);
        return resources.stream()
                .filter(resource -> resource.path("resourceType").asText().equals("Patient"))
                .flatMap(patient -> FieldPath.each(patient.path("identifier"))
                        .filter(identifier -> identifier.has("system")
                                && !PlaceholderDetector.isPlaceholderIdentifier(
                                        identifier.path("system").asText(),
                                        identifier.path("value").asText()))
                        .flatMap(identifier -> stored
                                .findByIdentifier(
                                        "Patient",
                                        identifier.path("system").asText() + "|"
                                                + identifier.path("value").asText())
                                .stream())
                        .filter(other -> PatientIdentityComparator.compare(
                                        patient,
                                        FhirJsonCodec.read(stored.content(other).body()))
                                .isSameByIdentifier()))
                .map(CurrentResourceVersion::card);
    }

    /** Returns the cards that the resources link to, without those that the stored Patients already link to. */
    private Stream<CardId> newlyLinked(CardId card, List<JsonNode> resources) {
        Set<String> references =
                resources.stream().flatMap(RestrictionCheck::links).collect(Collectors.toCollection(HashSet::new));
        if (references.isEmpty()) {
            return Stream.empty();
        }
        new EntryTable(session)
                .current(card, "Patient").stream()
                        .flatMap(stored -> links(FhirJsonCodec.read(stored.body())))
                        .forEach(references::remove);
        CardPatientReader patients = new CardPatientReader(new ResourceRepository(session), card);
        return references.stream().flatMap(reference -> patients.target(reference).stream());
    }

    private static Stream<String> links(JsonNode resource) {
        return resource.path("resourceType").asText().equals("Patient")
                ? resource.path("link")
                        .valueStream()
                        .map(link -> link.at("/other/reference").asText())
                : Stream.empty();
    }

    private boolean conflicts(Header header, CardId other) {
        return restrictions.apply(other).pause(epoch, header.parties())
                || new CardTable(session)
                        .parties(other)
                        .filter(parties -> restrictions.apply(header.card()).pause(epoch, parties))
                        .isPresent();
    }
}
