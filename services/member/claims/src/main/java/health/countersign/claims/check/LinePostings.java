package health.countersign.claims.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.account.PostingType;
import health.countersign.accounts.account.ProviderAdjustmentReason;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.check.CheckCardEntries;
import health.countersign.store.check.CheckEntry;
import health.countersign.store.check.CheckHeading;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.check.StoredLine;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds and finds the PaymentReconciliations that post one line of a check to claims on patients' cards. */
record LinePostings(SqlSession session, StoredLine stored) {
    private static final String SYSTEM = "https://countersign.health/check-line";
    private static final String TYPE = "PaymentReconciliation";
    private static final String X12_CODES = "https://x12.org/codes/";
    private static final Pattern REASON_CODE = Pattern.compile("\\w+");

    /** Returns the id of an assignment's posting. Each assignment has its own, because their authors can differ. */
    String id(ChangeId assignment) {
        return derive(identifier() + " " + assignment.hex());
    }

    private String identifier() {
        return CheckCardEntries.id(stored.check(), stored.position());
    }

    private static String derive(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private Stream<CurrentResourceVersion> all() {
        return new ResourceRepository(session).findByIdentifier(TYPE, SYSTEM + "|" + identifier()).stream();
    }

    /** Returns whether the posting of an assignment is committed. */
    boolean contains(StoredAssignment assignment) {
        return assignment
                .target()
                .card()
                .flatMap(card ->
                        new ResourceRepository(session).onCard(card, Optional.of(TYPE), id(assignment.change())))
                .isPresent();
    }

    /** Returns the active postings of earlier assignments whose authors pass a test. */
    List<CurrentResourceVersion> outdated(Predicate<OrganizationId> authors) {
        ResourceRepository resources = new ResourceRepository(session);
        Optional<String> current = stored.assignment().map(assignment -> id(assignment.change()));
        return all().filter(posting -> !current.equals(Optional.of(posting.id())))
                .filter(posting ->
                        resources.tree(posting).path("status").asText().equals("active"))
                .filter(posting -> authors.test(resources.content(posting).author()))
                .toList();
    }

    /** Returns the change that cancels a posting. */
    Submission cancel(CurrentResourceVersion posting) {
        ObjectNode resource =
                (ObjectNode) new ResourceRepository(session).content(posting).tree();
        return submission(
                posting.card(), resource.put("status", "cancelled"), "the assignment of a check's amount was undone");
    }

    /** Returns the change that posts the line. It has the line's amounts and codes, but no names or numbers. */
    Submission post(String id, CurrentResourceVersion claim, String note) {
        CheckHeading heading =
                CheckEntry.current(session, stored.check()).orElseThrow().heading();
        ObjectNode posting = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", TYPE)
                .put("id", id)
                .put("status", "active")
                .put("created", heading.date())
                .put("paymentDate", heading.date());
        posting.putArray("identifier").addObject().put("system", SYSTEM).put("value", identifier());
        posting.set("paymentAmount", money(heading, stored.line().amount()));
        addCheckNumber(posting, "paymentIdentifier", heading);
        if (!note.isBlank()) {
            posting.put("disposition", note);
        }
        ObjectNode detail = posting.putArray("detail").addObject();
        detail.set("type", type());
        detail.putObject("request").put("reference", "Claim/" + claim.id());
        detail.set("amount", money(heading, stored.line().amount()));
        if (stored.line().isClaim()) {
            ObjectNode response = response(heading, new ResourceRepository(session).tree(claim));
            posting.putArray("contained").add(response);
            detail.putObject("response")
                    .put("reference", "#" + response.path("id").asText());
        }
        return submission(claim.card(), posting, "an amount of a check was assigned");
    }

    private ObjectNode type() {
        ObjectNode type = concept(PostingType.SYSTEM, PostingType.CHECK_LINE.code());
        String reason = stored.line().reason();
        if (REASON_CODE.matcher(reason).matches()) {
            type.withArrayProperty("coding")
                    .addObject()
                    .put("system", ProviderAdjustmentReason.SYSTEM)
                    .put("code", reason);
        }
        return type;
    }

    private ObjectNode response(CheckHeading heading, JsonNode claim) {
        ObjectNode details = stored.line().details();
        String id = details.path("response").asText();
        ObjectNode response = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "ClaimResponse")
                .put("id", FhirReference.isUuid(id) ? id : derive(identifier()))
                .put("status", "active")
                .put("use", "claim")
                .put("created", heading.date())
                .put("outcome", "complete");
        Stream.of("type", "patient").filter(claim::has).forEach(field -> response.set(field, claim.get(field)));
        response.putObject("insurer")
                .put("display", heading.json().at("/payer/name").asText("The payer of the check"));
        response.putObject("request")
                .put("reference", "Claim/" + claim.path("id").asText());
        for (JsonNode adjustment : details.path("adjustments")) {
            response.withArrayProperty("adjudication").add(adjudication(heading, adjustment));
        }
        response.putArray("total")
                .add(subtotal("submitted", money(heading, details.path("charge").decimalValue())))
                .add(subtotal("benefit", money(heading, stored.line().amount())));
        ObjectNode payment = response.putObject("payment").put("date", heading.date());
        payment.set("type", concept("http://terminology.hl7.org/CodeSystem/ex-paymenttype", "complete"));
        payment.set("amount", money(heading, stored.line().amount()));
        addCheckNumber(payment, "identifier", heading);
        return response;
    }

    private static ObjectNode adjudication(CheckHeading heading, JsonNode adjustment) {
        String group = adjustment.path("group").asText("OA");
        String reason = adjustment.path("reason").asText();
        ObjectNode adjudication = JsonNodeFactory.instance.objectNode();
        adjudication.set("category", concept(X12_CODES + "claim-adjustment-group-codes", group));
        if (!reason.isEmpty()) {
            adjudication.set("reason", concept(X12_CODES + "claim-adjustment-reason-codes", reason));
        }
        BigDecimal amount = adjustment.path("amount").decimalValue();
        return adjudication.set("amount", money(heading, amount));
    }

    private static void addCheckNumber(ObjectNode holder, String field, CheckHeading heading) {
        if (!heading.number().isBlank()) {
            holder.putObject(field).put("value", heading.number());
        }
    }

    private static ObjectNode subtotal(String category, ObjectNode amount) {
        ObjectNode subtotal = JsonNodeFactory.instance.objectNode();
        subtotal.set("category", concept("http://terminology.hl7.org/CodeSystem/adjudication", category));
        return subtotal.set("amount", amount);
    }

    private static ObjectNode concept(String system, String code) {
        ObjectNode concept = JsonNodeFactory.instance.objectNode();
        concept.putArray("coding").addObject().put("system", system).put("code", code);
        return concept;
    }

    private static ObjectNode money(CheckHeading heading, BigDecimal value) {
        return JsonNodeFactory.instance.objectNode().put("value", value).put("currency", heading.currency());
    }

    private static Submission submission(CardId card, ObjectNode posting, String reason) {
        Content.Entry entry =
                new Content.Entry(TYPE, posting.path("id").asText(), Bytes.of(FhirJsonCodec.bytes(posting)));
        return Submission.of(card, reason, entry, CheckEntryVersions.DEADLINE, Optional.empty());
    }
}
