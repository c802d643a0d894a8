package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsementStatus;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Header;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Rejection;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.UnsatisfiablePolicyException;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.erasure.LinkedCardErasureService;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.ErasureTable;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ContentState;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the JSON status report of a proposal. The report contains:
 *
 * <ul>
 *   <li>the approvals, and what each approver checked
 *   <li>the refusals, with their reasons
 *   <li>the reviewers that have not responded
 *   <li>the outcome
 * </ul>
 */
public record ProposalStatusRenderer(LocalMember self, FindingCatalog catalog) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** The JSON status report of a change, and whether the change has reached a final state. */
    public record Report(ObjectNode body, Header header, boolean isFinal) {}

    public Optional<Report> of(SqlSession session, ChangeId change) {
        Optional<CommittedChange> committed = new CommittedChangeTable(session).find(change);
        Optional<StoredProposal> proposal = new ProposalTable(session).find(change);
        if (committed.isPresent()) {
            Header header = committed.get().evidence().header();
            return Optional.of(addErasureStatus(
                    session, committed(committed.get(), proposal, validResponses(session, change, header))));
        }
        return proposal.map(stored -> addErasureStatus(session, report(session, stored)));
    }

    /**
     * Adds erasure information to a change's status report. If the change's content was erased, the report says so. If
     * the change itself requests an erasure, the report lists the progress of each organization that holds the data.
     */
    private Report addErasureStatus(SqlSession session, Report report) {
        Header header = report.header();
        ObjectNode body = report.body();
        if (self.isErased(session, header)) {
            body.put("content", ContentState.ERASED.wire());
        }
        header.erasure().ifPresent(erasure -> {
            ObjectNode node = body.putObject("erasure").put("wholeCard", erasure.wholeCard());
            self.epoch().at(header.consortium()).orElse(self.epoch()).holders(header).stream()
                    .map(OrganizationId::value)
                    .forEach(node.putArray("holders")::add);
            ObjectNode keepUntil = node.putObject("keepUntil");
            body.path("refusals")
                    .forEach(refusal -> refusal.path("reasons")
                            .valueStream()
                            .filter(reason -> reason.path("code")
                                    .asText()
                                    .equals(MandatoryRefusalReason.MUST_KEEP
                                            .finding()
                                            .code()))
                            .forEach(reason -> keepUntil.put(
                                    refusal.path("organization").asText(),
                                    reason.path("pointer").asText().replace("/", ""))));
            ArrayNode receipts = node.putArray("receipts");
            new ErasureTable(session)
                    .receipts(ChangeId.of(header))
                    .forEach(receipt -> receipts.addObject()
                            .put("organization", receipt.organization().value())
                            .put("signature", receipt.signature().base64()));
        });
        return report;
    }

    /**
     * Returns the status report of a change, including when each reviewer responded, who signed the batch, and when it
     * was committed.
     */
    public Optional<Report> withTimeline(SqlSession session, ChangeId change) {
        Optional<Report> report = of(session, change);
        report.ifPresent(found -> putParties(found.body(), found.header()));
        report.ifPresent(found -> new ChangeTimelineRenderer(session).addTo(found.body(), change));
        report.filter(found -> found.header().erasure().isPresent())
                .ifPresent(found -> found.body()
                        .withObjectProperty("erasure")
                        .setAll(new LinkedCardErasureService(self, session).report(found.header())));
        return report;
    }

    /**
     * Returns the status report of a change with its timeline. For an uncommitted change, it also includes the entries
     * that this organization may read.
     */
    public Optional<Report> withEntries(SqlSession session, ChangeId change) {
        Optional<Report> report = withTimeline(session, change);
        new ProposalTable(session)
                .find(change)
                .filter(proposal -> proposal.state() != ProposalState.COMMITTED)
                .map(new ChangeEntryReader(self, session)::of)
                .ifPresent(entries -> report.orElseThrow().body().set("entries", ChangeEntryReader.list(entries)));
        return report;
    }

    /**
     * Returns a committed change as an element of the card's history, with the given entries. It has only the approvals
     * and refusals that are on the ledger.
     */
    Report inHistory(SqlSession session, CommittedChange change, List<Content.Entry> entries) {
        Report report = addErasureStatus(
                session,
                committed(
                        change,
                        new ProposalTable(session).find(change.evidence().id()),
                        List.of()));
        new CommittedChangeTable(session)
                .sealedBy(change.position().transaction())
                .forEach(report.body().putArray("sealedBy")::add);
        report.body().set("entries", ChangeEntryReader.list(entries));
        return report;
    }

    /**
     * Builds the status report of a committed change.
     *
     * @param logged the approvals and refusals from Kafka, which can include some that came too late to be recorded on
     *     the ledger
     */
    private Report committed(CommittedChange change, Optional<StoredProposal> proposal, List<ReviewResponse> logged) {
        ObjectNode body = head(change.evidence().id(), change.evidence().header(), ProposalState.COMMITTED);
        putTime(body, proposal.flatMap(StoredProposal::appended));
        List<ReviewResponse> responses = new ArrayList<>(change.evidence().approvals());
        responses.addAll(change.evidence().refusals());
        Set<OrganizationId> onLedger =
                responses.stream().map(ReviewResponse::organization).collect(Collectors.toSet());
        logged.stream()
                .filter(response -> !onLedger.contains(response.organization()))
                .forEach(responses::add);
        putResponses(body, responses);
        body.putArray("awaiting");
        body.set("receipt", receipt(change.position()));
        putHandover(body, change.evidence().header());
        body.put("content", proposal.map(stored -> stored.content().wire()).orElse("unavailable"));
        return new Report(body, change.evidence().header(), true);
    }

    private void putHandover(ObjectNode body, Header header) {
        header.handover().ifPresent(handover -> {
            Epoch epoch = self.epoch().at(header.consortium()).orElseGet(self::epoch);
            List<OrganizationId> before = epoch.members(header.parties());
            List<OrganizationId> after = handover.parties();
            ObjectNode node = body.putObject("handover");
            after.stream()
                    .filter(id -> !before.contains(id))
                    .map(OrganizationId::value)
                    .forEach(node.putArray("added")::add);
            before.stream()
                    .filter(id -> !after.contains(id))
                    .map(OrganizationId::value)
                    .forEach(node.putArray("removed")::add);
        });
    }

    private void putParties(ObjectNode body, Header header) {
        self.epoch().members(header.parties()).stream()
                .map(OrganizationId::value)
                .forEach(body.putArray("parties")::add);
    }

    private Report report(SqlSession session, StoredProposal stored) {
        Header header = stored.header();
        ObjectNode body = head(stored.change(), header, stored.state());
        putTime(body, stored.appended());
        putResponses(body, validResponses(session, stored.change(), header));
        putParties(body, header);

        ArrayNode awaiting = body.putArray("awaiting");
        awaited(session, stored).forEach(id -> awaiting.add(id.value()));
        if (isWithdrawn(session, stored)) {
            body.put("withdrawn", true);
        }
        body.put("content", stored.content().wire());
        outcome(stored).ifPresent(outcome -> body.set("outcome", outcome));
        stored.replacedBy().ifPresent(replacement -> body.put("replacedBy", replacement.hex()));
        return new Report(body, header, stored.state().isFinal());
    }

    private ObjectNode head(ChangeId change, Header header, ProposalState state) {
        ObjectNode body = JSON.objectNode().put("change", change.hex());
        body.put("card", header.card().value()).put("section", header.section().wire());
        body.put("author", header.author().value()).put("state", state.wire()).put("final", state.isFinal());
        body.put("policy", header.policy()).put("deadline", header.deadline().toString());
        ArrayNode requires = body.putArray("requires");
        header.dependencies().stream().sorted().forEach(need -> requires.add(need.hex()));
        if (header.isConfidentialClaim() && !header.isWithheldFrom(self.id())) {
            RestrictedAudience audience = header.audience().orElseThrow();
            ArrayNode readers = body.putObject("confidential")
                    .put("level", audience.level().code())
                    .putArray("readers");
            audience.members().forEach(member -> readers.add(member.value()));
        }
        return body;
    }

    /** Adds a timestamp as the field {@code at}, if it is known. */
    static void putTime(ObjectNode node, Optional<Instant> appended) {
        appended.ifPresent(time -> node.put("at", time.toEpochMilli()));
    }

    void putResponses(ObjectNode body, List<ReviewResponse> responses) {
        ArrayNode approvals = body.putArray("approvals");
        ArrayNode refusals = body.putArray("refusals");
        for (ReviewResponse response : responses) {
            ObjectNode node = JSON.objectNode()
                    .put("organization", response.organization().value());
            if (response instanceof ReviewResponse.Approval approval) {
                node.put("basis", approval.basis().wire());
                node.set("remarks", catalog.findings(approval.remarks()));
                approvals.add(node);
            } else if (response instanceof ReviewResponse.Refusal refusal) {
                node.set("reasons", catalog.findings(refusal.reasons()));
                refusals.add(node);
            }
        }
    }

    /** Returns a renderer for the remarks (non-blocking review findings) on a card's entries. */
    ApprovalRemarkRenderer remarks() {
        return new ApprovalRemarkRenderer(self, catalog);
    }

    static ObjectNode receipt(LedgerTransactionPosition position) {
        return JSON.objectNode()
                .put("transaction", position.transaction())
                .put("lane", position.lane())
                .put("seq", position.seq())
                .put("height", position.height());
    }

    private List<ReviewResponse> validResponses(SqlSession session, ChangeId change, Header header) {
        return new ReviewResponseTable(session)
                .of(change).stream()
                        .filter(response -> self.epochs().anyMatch(check -> check.isValidResponse(response, header)))
                        .toList();
    }

    /**
     * Returns whether a proposal ended because its author withdrew it. Returns false while the proposal is pending,
     * even if the author has sent a withdrawal, because the withdrawal may have come too late to take effect.
     */
    boolean isWithdrawn(SqlSession session, StoredProposal stored) {
        return stored.isWithdrawn() || (stored.endedUnopposed() && isRefusedByAuthor(session, stored));
    }

    private boolean isRefusedByAuthor(SqlSession session, StoredProposal stored) {
        ReviewResponseTable responses = new ReviewResponseTable(session);
        return Stream.concat(responses.of(stored.change()).stream(), responses.own(stored.change()).stream())
                .anyMatch(response -> self.epochs().anyMatch(check -> check.withdraws(response, stored.header())));
    }

    /**
     * Returns the organizations whose approval or refusal is still outstanding and could affect the proposal's outcome.
     */
    Set<OrganizationId> awaited(SqlSession session, StoredProposal stored) {
        Header header = stored.header();
        if (stored.state().isFinal()) {
            return Set.of();
        }
        try {
            EndorsementStatus decision = EndorsementStatus.decide(
                    self.epoch().resolve(header), validResponses(session, stored.change(), header));
            return decision instanceof EndorsementStatus.Pending pending ? new TreeSet<>(pending.awaiting()) : Set.of();
        } catch (UnsatisfiablePolicyException e) {
            return Set.of();
        }
    }

    private Optional<ObjectNode> outcome(StoredProposal stored) {
        return stored.outcome().map(event -> {
            String code = "expired";
            ObjectNode node = JSON.objectNode();
            if (event instanceof ProposalRejected rejected) {
                Rejection rejection = rejected.rejection();
                code = stored.isWithdrawn() ? "withdrawn" : rejection.code();
                putEvidence(node, rejection);
            }
            return node.put("code", code).put("sentence", catalog.describe(code));
        });
    }

    private void putEvidence(ObjectNode node, Rejection rejection) {
        if (rejection instanceof Rejection.Refused refused) {
            ArrayNode refusing = node.putArray("refusing");
            refused.refusing().forEach(id -> refusing.add(id.value()));
        } else if (rejection instanceof Rejection.Stale stale) {
            node.put("winner", stale.winner().hex());
        } else if (rejection instanceof Rejection.RequirementRejected required) {
            node.put("requirement", required.requirement().hex());
        } else if (rejection instanceof Rejection.Unsealable unsealable) {
            node.put("condition", unsealable.condition().wire());
            node.put("why", unsealable.condition().description());
        }
    }
}
