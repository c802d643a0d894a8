package health.countersign.member.submit;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.accounts.claim.AuthorizationNumbers;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.card.StoredCardView;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which entries of a billing or insurance submission are confidential. An entry is confidential if it has a
 * label, states or cites restricted care, or belongs to another confidential entry. An instance serves one submission.
 */
public final class ConfidentialCareResolver {
    /** The references that often name their target only by an identifier. */
    private static final FieldPath LOGICAL_REFERENCES =
            FieldPath.of("request|claim|response|claimResponse|detail.request|detail.response|related.claim"
                    + "|insurance.claimResponse");

    private static final FieldPath AUTHORIZATIONS = FieldPath.of("preAuthRef|insurance.preAuthRef");

    /** The Da Vinci PAS extensions with the number of an item. In a review action, the URL is just "number". */
    private static final Pattern NUMBER_EXTENSION = Pattern.compile(
            "number|.*/davinci-pas/StructureDefinition/extension-(authorization|administrationReference)Number");

    private static final List<String> NUMBERED_TYPES =
            List.of("Claim", "ClaimResponse", "ExplanationOfBenefit", "Invoice", "ChargeItem", "Account");

    private static final List<String> VISITS = List.of("item.encounter");
    private static final List<String> SERVICES = List.of("procedure.procedureReference", "prescription");

    private final LocalMember self;
    private final SqlSession session;
    private final Submission submission;
    private final Set<ChangeId> restricted;
    private final Map<ChangeId, Optional<Header>> headers = new HashMap<>();
    private final Map<String, ConfidentialCare> found = new HashMap<>();

    /** The confidential entries by identifier, authorization number and request. Stored ones are added on demand. */
    private final Map<String, ConfidentialCare> byNumber = new HashMap<>();

    private boolean hasStoredNumbers;

    private ConfidentialCareResolver(LocalMember self, SqlSession session, Submission submission) {
        this.self = self;
        this.session = session;
        this.submission = submission;
        this.restricted = new RestrictedChangeTable(session).of(submission.card());
    }

    /** Returns the confidential entries of a submission, by {@code Type/id}. */
    public static Map<String, ConfidentialCare> resolve(LocalMember self, SqlSession session, Submission submission) {
        ConfidentialCareResolver resolver = new ConfidentialCareResolver(self, session, submission);
        for (int index = 0; index < submission.entries().size(); index++) {
            resolver.add(
                    submission.entries().get(index).name(),
                    submission.resources().get(index));
        }
        return resolver.found;
    }

    private void add(String name, JsonNode resource) {
        if (!ConfidentialCare.canCover(resource)) {
            return;
        }
        boolean isClaim = name.startsWith("Claim/");
        List<FhirReference> references = Stream.concat(
                        Stream.concat(Stream.of(name), requestsOf(resource)).map(FhirReference::of),
                        FoundReference.in(resource).map(FoundReference::reference))
                .filter(FhirReference::isLocal)
                .distinct()
                .toList();
        Stream<ConfidentialCare> inherited = Stream.of(
                        references.stream().flatMap(this::ofTarget),
                        numbersReferredTo(resource)
                                .flatMap(number -> Stream.ofNullable(byNumber().get(number))),
                        isClaim ? ofSameCare(resource) : Stream.<ConfidentialCare>empty())
                .flatMap(each -> each)
                .map(care -> withoutPayers(care, isClaim));
        Stream.of(
                        Stream.ofNullable(submission.care().confidential().get(name)),
                        SecurityLabels.of(resource).map(level -> new ConfidentialCare(level, Set.of(), true)).stream(),
                        ofCitations(references),
                        inherited)
                .flatMap(each -> each)
                .reduce(ConfidentialCare::merge)
                .map(care -> care.merge(care.withReaders(treating(resource))))
                .map(care -> care.merge(care.withReaders(requesters(resource))))
                .ifPresent(care -> {
                    found.put(name, care);
                    addNumbers(resource, care);
                });
    }

    /** Each entry gets its own payer, because a secondary claim is no concern of the primary payer. */
    private ConfidentialCare withoutPayers(ConfidentialCare care, boolean isClaim) {
        PayerAudience payers = new PayerAudience(self.epoch());
        return care.withReaders(care.readers().stream()
                .filter(reader -> isClaim ? !payers.isInsurer(reader) : !payers.readsOnlyOwnClaims(reader))
                .collect(Collectors.toSet()));
    }

    private Stream<ConfidentialCare> ofTarget(FhirReference reference) {
        Stream<ChangeId> onCard = new EntryTable(session)
                .liveVersions(submission.card(), reference.id(), true).stream()
                        .map(EntryTable.LiveVersion::version)
                        .filter(version -> reference.refersTo(version.type(), version.id()))
                        .map(EntryTable.EntryVersion::change);
        ResourceRepository resources = new ResourceRepository(session);
        Stream<ChangeId> elsewhere = reference
                .type()
                .filter(type -> ClaimIndex.TYPES.contains(type) && FhirReference.isGloballyUnique(reference.id()))
                .flatMap(type -> resources.find(type, reference.id()))
                .map(resources::change)
                .stream();
        Stream<ConfidentialCare> submitted =
                reference.type().stream().flatMap(type -> Stream.ofNullable(found.get(type + "/" + reference.id())));
        return Stream.concat(submitted, Stream.concat(onCard, elsewhere).flatMap(this::ofChange));
    }

    /** Finds the claims for the same care. A provider and its offices read all of that provider's claims. */
    private Stream<ConfidentialCare> ofSameCare(JsonNode claim) {
        Set<String> billed = UniquenessKeyBuilder.of(claim, FhirReference::type);
        Stream<ConfidentialCare> readable = billed.isEmpty() || !self.epoch().hasRelationships(Section.BILLING)
                ? Stream.empty()
                : StoredCardView.forAuthor(self, session, new ParsedEntryCache(), submission.card())
                        .entries("Claim", UniquenessKeyBuilder.careIds(billed))
                        .filter(other -> !Collections.disjoint(
                                UniquenessKeyBuilder.of(other.resource(), FhirReference::type), billed))
                        .flatMap(other -> other.version().stream())
                        .flatMap(this::ofChange);
        return Stream.concat(readable, ofLatestFact(claim));
    }

    /** Without a relationship, the header of the latest claim for the same care suffices, even if it is withheld. */
    private Stream<ConfidentialCare> ofLatestFact(JsonNode claim) {
        List<TouchKey> keys = new SectionKeyTable(session)
                .index(submission.card(), Section.BILLING).stream()
                        .flatMap(index -> UniquenessKeyBuilder.of(claim, FhirReference::type).stream()
                                .map(fact -> TouchKey.of(index.array(), fact)))
                        .toList();
        return keys.isEmpty()
                ? Stream.empty()
                : new TouchVersionTable(session)
                        .latest(submission.card(), keys).values().stream()
                                .flatMap(change -> header(change).stream())
                                .flatMap(ConfidentialCareResolver::ofHeader);
    }

    /** A citation to which no entry refers still travels with all entries of the change. */
    private Stream<ConfidentialCare> ofCitations(List<FhirReference> references) {
        return submission.citations().stream()
                .filter(citation -> restricted.contains(citation.change()))
                .filter(citation -> references.stream().anyMatch(reference -> Submission.shows(citation, reference))
                        || submission.resources().stream()
                                .flatMap(RequiredCitationFinder::requiredBy)
                                .noneMatch(cited -> Submission.shows(citation, cited.reference())))
                .flatMap(citation -> ofChange(citation.change()));
    }

    /** Returns the authors of the billed visits. For a claim without a visit, returns the authors of its services. */
    private Set<OrganizationId> treating(JsonNode resource) {
        Set<OrganizationId> ofVisits = citedAuthors(resource, VISITS);
        return ofVisits.isEmpty() ? citedAuthors(resource, SERVICES) : ofVisits;
    }

    private Set<OrganizationId> citedAuthors(JsonNode resource, List<String> paths) {
        return RequiredCitationFinder.at(resource, paths)
                .map(FoundReference::reference)
                .distinct()
                .flatMap(care -> submission.citations().stream().filter(citation -> Submission.shows(citation, care)))
                .flatMap(citation -> header(citation.change()).stream())
                .map(Header::author)
                .collect(Collectors.toSet());
    }

    private static Stream<String> numbersReferredTo(JsonNode resource) {
        Stream<JsonNode> identifiers = LOGICAL_REFERENCES
                .union(resource)
                .filter(reference -> !reference.has("reference"))
                .map(reference -> reference.at("/identifier/value"));
        // A request reveals the care of its decisions and updates, so it follows them too.
        Stream<String> ownName = AuthorizationResources.isRequest(resource)
                ? Stream.of("Claim/" + resource.path("id").asText())
                : Stream.empty();
        return Stream.of(texts(identifiers), authorizationNumbers(resource), ownName)
                .flatMap(each -> each);
    }

    /** Returns each number as it is written, and as the check of a bill compares it. */
    private static Stream<String> authorizationNumbers(JsonNode resource) {
        Stream<JsonNode> ofItems = extensionsIn(resource)
                .filter(extension ->
                        NUMBER_EXTENSION.matcher(extension.path("url").asText()).matches())
                .map(extension -> extension.path("valueString"));
        return Stream.concat(
                        texts(Stream.concat(AUTHORIZATIONS.union(resource), ofItems)),
                        new AuthorizationNumbers(resource).all().stream())
                .flatMap(number -> Stream.of(number, number.strip().toUpperCase(Locale.ROOT)));
    }

    private static Stream<JsonNode> extensionsIn(JsonNode element) {
        return element.findValues("extension").stream()
                .flatMap(JsonNode::valueStream)
                .flatMap(extension -> Stream.concat(
                        Stream.of(extension), extension.path("extension").valueStream()));
    }

    /** Returns the request that an entry decides or updates as {@code Claim/id}, even if its reference is absolute. */
    private static Stream<String> requestsOf(JsonNode resource) {
        return AuthorizationResources.decidedClaimId(resource)
                .or(() -> AuthorizationResources.priorId(resource))
                .map(id -> "Claim/" + id)
                .stream();
    }

    /** Returns the authors of the requests that an entry decides or updates. They must be able to read the entry. */
    private Set<OrganizationId> requesters(JsonNode resource) {
        return requestsOf(resource)
                .map(FhirReference::of)
                .flatMap(
                        request -> new EntryTable(session).liveVersions(submission.card(), request.id(), true).stream())
                .map(EntryTable.LiveVersion::version)
                .filter(version -> AuthorizationResources.isRequest(FhirJsonCodec.read(version.body())))
                .flatMap(version -> header(version.change()).stream())
                .map(Header::author)
                .collect(Collectors.toSet());
    }

    private Map<String, ConfidentialCare> byNumber() {
        if (!hasStoredNumbers) {
            hasStoredNumbers = true;
            for (CardId card : new LinkedCardFinder(session).of(submission.card())) {
                Stream.concat(
                                committedConfidential(card),
                                NUMBERED_TYPES.stream()
                                        .flatMap(type -> new EntryTable(session).proposed(card, type, true).stream()))
                        .forEach(entry -> ofChange(entry.change())
                                .forEach(care -> addNumbers(FhirJsonCodec.read(entry.body()), care)));
            }
        }
        return byNumber;
    }

    /** Starts from the restricted changes, so that the ordinary entries of a card are not read. */
    private Stream<EntryTable.EntryVersion> committedConfidential(CardId card) {
        EntryTable entries = new EntryTable(session);
        return new RestrictedChangeTable(session)
                .of(card).stream()
                        .filter(change -> ofChange(change).findAny().isPresent())
                        .flatMap(change -> entries.keys(change).stream()
                                .filter(key -> NUMBERED_TYPES.contains(key.type()))
                                .flatMap(key -> entries.current(card, Optional.of(key.type()), key.id()).stream())
                                .filter(current -> current.change().equals(change)));
    }

    private void addNumbers(JsonNode resource, ConfidentialCare care) {
        Stream.of(
                        texts(FieldPath.of("identifier.value").all(resource)),
                        authorizationNumbers(resource),
                        requestsOf(resource))
                .flatMap(each -> each)
                .forEach(number -> byNumber.merge(number, care, ConfidentialCare::merge));
    }

    private static Stream<String> texts(Stream<JsonNode> nodes) {
        return nodes.filter(JsonNode::isTextual).map(JsonNode::asText);
    }

    /** Most changes are not restricted, and their headers need not be parsed. */
    private Stream<ConfidentialCare> ofChange(ChangeId change) {
        return restricted.contains(change)
                        || new RestrictedChangeTable(session).key(change).isPresent()
                ? header(change).stream().flatMap(ConfidentialCareResolver::ofHeader)
                : Stream.empty();
    }

    private static Stream<ConfidentialCare> ofHeader(Header header) {
        return header.audience().stream()
                .filter(audience -> !header.isPayerRestricted())
                .map(audience -> new ConfidentialCare(
                        audience.level(),
                        header.isConfidentialClaim() ? Set.copyOf(audience.members()) : Set.of(header.author()),
                        true));
    }

    private Optional<Header> header(ChangeId change) {
        return headers.computeIfAbsent(change, id -> RestrictedEntryAccess.findHeader(session, id));
    }
}
