package health.countersign.claims.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.check.AssignmentTarget;
import health.countersign.store.check.CheckLineTable;
import health.countersign.store.check.StoredAssignment;
import health.countersign.store.check.StoredLine.LineStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a check does not change if its posting could not follow, which happens only without relationships. */
class BlockedAssignmentTest extends CheckTestBase {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @Test
    void lineStaysOnTheWorkListIfTheOfficeDoesNotKeepTheClaimOnAPausedCard() {
        consortium.useRelationships(false);
        CardId card = bill(A, "Lee", "N1");
        consortium.write(A, InMemoryConsortium.change(card, RestrictionFixtures.optOut("active")));
        CardId check = storeCheck();

        assertRefused(assigner(check).assign(new AssignmentTarget(Optional.of(card), "c1", "")), "sharing-paused");

        assertThat(status(check)).isEqualTo(LineStatus.UNMATCHED);
    }

    @Test
    void assignmentIsNotUndoneAfterItsAuthorHasLeftTheCard() {
        consortium.useRelationships(false);
        CardId card = bill(OFFICE, "Lee", "N1");
        CardId check = storeCheck();
        StoredAssignment assignment = new StoredAssignment(
                new ChangeId("ab".repeat(32)),
                new OrganizationId(OFFICE),
                0,
                false,
                new AssignmentTarget(Optional.of(card), "c1", ""));
        consortium.member(OFFICE).run(session -> {
            CheckLineTable lines = new CheckLineTable(session);
            lines.update(lines.find(check, 1).orElseThrow().withAssignment(Optional.of(assignment)));
        });
        Handover handover =
                new Handover(Stream.of(A, B, PAYER).map(OrganizationId::new).toList(), false);
        consortium.write(
                A, CardHandoverRequestParser.submission(consortium.member(A).self(), card, "", handover));

        assertRefused(assigner(check).undo(), "forbidden");

        assertThat(status(check)).isEqualTo(LineStatus.ASSIGNED);
    }

    private CardId storeCheck() {
        return store(request("'npi':'77'", claimLine("N1", "Lee", "Ann", "M-5000")), A, OFFICE)
                .card();
    }

    /** Returns an assigner that can neither store a file nor sign a change. */
    private LineAssigner assigner(CardId check) {
        InMemoryConsortium.MemberNode office = consortium.member(OFFICE);
        InstantSource clock = InstantSource.system();
        Caller caller = new Caller(office.self().id(), Set.of("cards:write"), "clerk", clock.instant());
        return new LineAssigner(
                new CheckDependencies(
                        office.self(), new StoreExecutor(vertx, OFFICE, office.database()), null, null, clock),
                new WriteAuditor(caller, Optional.empty(), Optional.empty(), clock),
                check,
                1);
    }

    private LineStatus status(CardId check) {
        return consortium
                .member(OFFICE)
                .read(session ->
                        new CheckLineTable(session).find(check, 1).orElseThrow().status());
    }

    private static void assertRefused(Future<Boolean> result, String code) {
        assertThatThrownBy(result::await)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo(code));
    }
}
