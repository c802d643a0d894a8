package health.countersign.claims.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.ClaimSummary;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.accounts.claim.Payer;
import health.countersign.claims.authorization.AuthorizationFlags;
import health.countersign.claims.authorization.PatientAuthorizations;
import health.countersign.claims.patient.AccountSourceRenderer;
import health.countersign.claims.patient.BlockedPaymentDetector;
import health.countersign.claims.patient.PatientClaims;
import health.countersign.claims.patient.ProviderNameReader;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Section;
import health.countersign.domain.TouchKey;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.access.FilteredPager;
import health.countersign.member.access.PatientNameReader;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.FirstAuthorFinder;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.TouchVersionTable;
import health.countersign.store.receivable.ReceivableIndexTable;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the rows of the reports on receivables and unbilled visits, one card at a time. */
public record BillingReport(LocalMember self, ResourceAccessPolicy access, LocalDate today) {
    public static final List<String> RECEIVABLE_COLUMNS = List.of(
            "card",
            "patient",
            "claim",
            "number",
            "author",
            "payer",
            "payerMember",
            "date",
            "age",
            "state",
            "lists",
            "currency",
            "charge",
            "paid",
            "writtenOff",
            "patientShare",
            "balance",
            "adjustments",
            "incomplete",
            "account",
            "payerBalance",
            "patientBalance",
            "entry",
            "findings");
    public static final List<String> VISIT_COLUMNS =
            List.of("card", "patient", "encounter", "number", "author", "class", "date", "age", "incomplete");

    /** Returns up to {@code limit} cards that are known to the caller and can have visits, in ascending order. */
    public List<CardId> cardsWithPossibleVisits(Optional<CardId> after, int limit) {
        return FilteredPager.fill(
                last -> new CardTable(access.session()).page(last, limit),
                card -> (self.visibleParties(access.session(), card).isPresent() && access.lists(card))
                        || hasReadable(card, "Encounter"),
                after,
                limit);
    }

    /** Returns whether the caller may read a claim of a card that has claims. */
    public boolean hasListableClaim(CardId card) {
        if (!new PayerAudience(self.epoch()).readsOnlyOwnClaims(self.id())) {
            return access.allowsAll("Claim", card) || hasReadable(card, "Claim");
        }
        ResourceRepository resources = new ResourceRepository(access.session());
        return resources.ofCard(card, "Claim").stream()
                .anyMatch(claim -> access.allows(claim) && !isForOtherInsurer(claim, resources.tree(claim)));
    }

    private boolean hasReadable(CardId card, String type) {
        return new ResourceRepository(access.session())
                .ofCard(card, type).stream().anyMatch(access::allows);
    }

    /**
     * Returns the accounts of a card and its linked cards. An insurer gets no entries of other insurers. The stream
     * reads the store, so it must be consumed within the same read.
     */
    public Stream<ObjectNode> accounts(CardId card) {
        PatientClaims claims = PatientClaims.forReports(self, access, card);
        return new AccountRenderer(claims, uncertainty(claims), flags(claims), providerNames())
                .accounts()
                .map(new AccountSourceRenderer(access.session(), claims)::addTo);
    }

    private AuthorizationFlags flags(PatientClaims claims) {
        return new PatientAuthorizations(self, access.session(), claims).checkBills();
    }

    private BiPredicate<JsonNode, ClaimSummary> uncertainty(PatientClaims claims) {
        BlockedPaymentDetector payments = new BlockedPaymentDetector(self, access);
        return (claim, summary) -> !claims.isComplete()
                || !self.reads(Section.INSURANCE)
                || payments.isBlocked(claims.entry(claim), claim, summary);
    }

    /** Returns the claims of a card that are on a list. An insurer gets no claims of other insurers. */
    public List<ObjectNode> receivables(CardId card, ReceivableList list, int dueDays) {
        PatientClaims claims = PatientClaims.forReports(self, access, card);
        BiPredicate<JsonNode, ClaimSummary> isUncertain = uncertainty(claims);
        AuthorizationFlags flags = flags(claims);
        String patient = new PatientNameReader(access).of(card);
        List<ObjectNode> rows = new ArrayList<>();
        for (JsonNode claim : claims.on(card)) {
            CurrentResourceVersion entry = claims.entry(claim);
            LocalDate date = claimDate(claim);
            boolean isPastDue = ChronoUnit.DAYS.between(date, today) > dueDays;
            claims.book()
                    .summary(claim)
                    .filter(summary -> list.includes(summary, isPastDue))
                    .ifPresent(summary -> {
                        String member = payerMember(entry, claim);
                        String account =
                                claims.book().account(claim).orElseThrow().id();
                        ObjectNode row = row(
                                        card, patient, claim, claims.loader().author(claim), date)
                                .put("incomplete", isUncertain.test(claim, summary))
                                .put("claim", "Claim/" + entry.name())
                                .put("entry", entry.id())
                                .put("account", account)
                                .put("payer", payerName(claim, member))
                                .put("payerMember", member)
                                .put("provider", providerNames().of(entry, claim));
                        Stream.of(ReceivableList.values())
                                .filter(each -> each.isNamedInRows() && each.includes(summary, isPastDue))
                                .map(ReceivableList::wire)
                                .forEach(row.putArray("lists")::add);
                        addHistory(row, summary, flags);
                        rows.add(AccountRenderer.addAmounts(row, summary));
                    });
        }
        return rows;
    }

    private ProviderNameReader providerNames() {
        return new ProviderNameReader(self.epoch(), access);
    }

    private static void addHistory(ObjectNode row, ClaimSummary claim, AuthorizationFlags flags) {
        row.set("findings", AuthorizationFlags.codes(flags.onBill(claim.id())));
        row.set("approvals", flags.approvalsOf(claim.id()));
        if (!claim.appeals().isEmpty()) {
            row.put("appealOutcome", claim.appeals().getLast().outcome().wire());
        }
    }

    /** Returns the lists on which each claim of a card is now, or will be once it is past due, by the claim's id. */
    public Map<String, List<ReceivableIndexTable.Listing>> listings(PatientClaims claims, CardId card) {
        Map<String, List<ReceivableIndexTable.Listing>> byClaim = new HashMap<>();
        for (JsonNode claim : claims.on(card)) {
            CurrentResourceVersion entry = claims.entry(claim);
            List<ReceivableIndexTable.Listing> listings = byClaim.computeIfAbsent(entry.id(), id -> new ArrayList<>());
            Optional<ClaimSummary> summary = claims.book().summary(claim);
            String author = claims.loader().author(claim).value();
            String payer = payerMember(entry, claim);
            Stream.of(ReceivableList.values())
                    .filter(list -> summary.isPresent() && list.includes(summary.get(), true))
                    .forEach(list -> listings.add(new ReceivableIndexTable.Listing(
                            list.wire(),
                            author,
                            payer,
                            Optional.of(claimDate(claim)).filter(day -> list == ReceivableList.OVERDUE))));
        }
        return byClaim;
    }

    private boolean isForOtherInsurer(CurrentResourceVersion entry, JsonNode claim) {
        return new PayerAudience(self.epoch()).readsOnlyOwnClaims(self.id())
                && payerOf(entry, claim)
                        .filter(payer -> !payer.equals(self.id()))
                        .isPresent();
    }

    private Optional<OrganizationId> payerOf(CurrentResourceVersion entry, JsonNode claim) {
        return new RelationshipResolver(self.epoch(), access.session()).payerOf(entry, claim);
    }

    /** Returns the member id of a claim's payer, or an empty string if no member is known to pay it. */
    private String payerMember(CurrentResourceVersion entry, JsonNode claim) {
        return payerOf(entry, claim).map(OrganizationId::value).orElse("");
    }

    /** Returns the payer's name as the claim states it, or else the payer's member id. */
    static String payerName(JsonNode claim, String member) {
        Payer payer = new Payer(claim.path("insurer"), Payer.focalInsurance(claim));
        if (!payer.name().isEmpty()) {
            return payer.name();
        }
        JsonNode coverage = payer.insurance().path("coverage");
        String display = coverage.path("display").asText();
        return member.isEmpty() || (!coverage.has("reference") && !display.isEmpty()) ? display : member;
    }

    /** Returns the finished visits of a card that no open claim on any of the patient's cards bills. */
    public List<ObjectNode> unbilledVisits(CardId card) {
        ResourceRepository resources = new ResourceRepository(access.session());
        PatientClaims claims = PatientClaims.of(self.epoch(), access, card);
        Set<String> billed = billedVisits(claims.index());
        String patient = new PatientNameReader(access).of(card);
        List<ObjectNode> rows = new ArrayList<>();
        for (CurrentResourceVersion entry : resources.ofCard(card, "Encounter")) {
            ResourceRepository.Content content = resources.content(entry);
            JsonNode visit = content.tree();
            String parent =
                    FhirReference.of(visit.at("/partOf/reference").asText()).id();
            if (visit.path("status").asText().equals("finished")
                    && access.allows(entry)
                    && readsClaimsFor(card, entry, content.writtenBy())
                    && Stream.of(
                                    entry.id(),
                                    entry.globalId(),
                                    parent,
                                    FhirIdAndSearchIndex.globalId(card, "Encounter", parent))
                            .noneMatch(billed::contains)
                    && Stream.of(entry.id(), parent).noneMatch(id -> isBilledConfidentially(card, id))) {
                JsonNode end = visit.at(visit.path("period").has("end") ? "/period/end" : "/period/start");
                // A lock hides the claims for another organization's visit, which can include this one.
                boolean isComplete = claims.isComplete()
                        && (parent.isEmpty() || access.lock(card).isEmpty());
                rows.add(row(card, patient, visit, content.author(), date(end, Instant.ofEpochMilli(entry.changed())))
                        .put("incomplete", !isComplete)
                        .put("encounter", "Encounter/" + entry.name())
                        .put("class", visit.at("/class/code").asText()));
            }
        }
        return rows;
    }

    /** Another provider's visit would look unbilled, because its claims are withheld. */
    private boolean readsClaimsFor(CardId card, CurrentResourceVersion visit, Participant lastAuthor) {
        if (!self.epoch().hasRelationships(Section.BILLING)) {
            return true;
        }
        Set<Participant> recorders =
                new FirstAuthorFinder(access.session()).candidatesOfVisit(card, visit.id(), Optional.empty());
        return new RelationshipResolver(self.epoch(), access.session())
                .billsFor(
                        new Participant(self.id(), access.session().site()),
                        recorders.size() == 1 ? recorders.iterator().next() : lastAuthor);
    }

    /** The header of a withheld claim shows which visit it bills, because that prevents double billing. */
    private boolean isBilledConfidentially(CardId card, String visit) {
        SqlSession session = access.session();
        return new SectionKeyTable(session)
                .index(card, Section.BILLING)
                .map(index -> TouchKey.of(index.array(), UniquenessKeyBuilder.billed("Encounter/" + visit)))
                .flatMap(key -> new TouchVersionTable(session).current(card, key))
                .flatMap(change -> RestrictedEntryAccess.findHeader(session, change))
                .filter(header -> header.isConfidentialClaim() && access.isWithheld(header))
                .isPresent();
    }

    /** A pharmacy's claim names the visit of its prescription, but does not bill that visit. */
    private static Set<String> billedVisits(ClaimIndex index) {
        return index.claims().stream()
                .filter(claim -> !claim.has("prescription")
                        && ClaimIndex.isBill(claim)
                        && !index.initialState(claim).isClosed())
                .flatMap(claim -> FoundReference.at(claim, "item.encounter"))
                .map(FoundReference::reference)
                .filter(FhirReference::isLocal)
                .map(FhirReference::id)
                .collect(Collectors.toSet());
    }

    private ObjectNode row(CardId card, String patient, JsonNode resource, OrganizationId author, LocalDate date) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("card", card.value())
                .put("patient", patient)
                .put("number", resource.at("/identifier/0/value").asText())
                .put("author", author.value())
                .put("date", date.toString())
                .put("age", ChronoUnit.DAYS.between(date, today));
    }

    private static LocalDate claimDate(JsonNode claim) {
        return date(
                claim.path("created"),
                Instant.parse(claim.at("/meta/lastUpdated").asText()));
    }

    /** Returns the day as it was recorded. Without a full date, returns the day on which the entry was written. */
    private static LocalDate date(JsonNode stated, Instant written) {
        try {
            return LocalDate.parse(stated.asText().split("T", -1)[0]);
        } catch (DateTimeException incomplete) {
            return LocalDate.ofInstant(written, ZoneOffset.UTC);
        }
    }
}
