package health.countersign.claims.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.claims.patient.ReceivableList;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.restriction.ClaimTestBase;
import health.countersign.store.content.Content;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Base class for tests of the reports on claims. */
public abstract class BillingTestBase extends ClaimTestBase {
    public static final LocalDate TODAY = LocalDate.of(2026, 3, 1);

    /** Returns a claim for 100 dollars, whose number is its id. */
    public static Content.Entry bill(String id, String payer, String... fields) {
        return entry(
                "Claim",
                id,
                Stream.concat(
                                Stream.of(
                                        insurer(payer),
                                        "'total':{'value':100,'currency':'USD'}",
                                        "'identifier':[{'value':'%s'}]".formatted(id)),
                                Stream.of(fields))
                        .toArray(String[]::new));
    }

    /** Returns a response that refers to its claim by number. Its id is {@code to-<claim>}. */
    public static Content.Entry response(String claim, int paid) {
        return entry(
                "ClaimResponse",
                "to-" + claim,
                "'status':'active','outcome':'complete','request':{'identifier':{'value':'%s'}}".formatted(claim),
                "'payment':{'amount':{'value':%d,'currency':'USD'}}".formatted(paid));
    }

    /** Commits an entry regardless of its reviews and references, because the reports do not depend on them. */
    public void commit(String author, Content.Entry entry) {
        ProposalSubmitted change = member(author).signUnresolved(update(author, entry));
        consortium.deliver(change);
        consortium.commit(change);
    }

    /** Describes each claim of the card as {@code number state}, followed by {@code incomplete} if it is flagged. */
    protected List<String> claimStates(String organization) {
        return query(organization, report -> report.receivables(card, ReceivableList.ALL, 30)).stream()
                .map(row -> row.path("number").asText() + " "
                        + row.path("state").asText() + (row.path("incomplete").asBoolean() ? " incomplete" : ""))
                .toList();
    }

    /** Renders all accounts of a card. */
    public static ArrayNode accountsOf(BillingReport report, CardId card) {
        return JsonNodeFactory.instance.arrayNode().addAll(report.accounts(card).toList());
    }

    protected <T> T query(String organization, Function<BillingReport, T> query) {
        InMemoryConsortium.MemberNode node = member(organization);
        return node.read(session -> query.apply(new BillingReport(node.self(), node.staffAccess(session), TODAY)));
    }
}
