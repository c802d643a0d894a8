package health.countersign.notification;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Amendment;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event.AmendmentSigned;
import health.countersign.domain.Event.EpochAsked;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.Section;
import health.countersign.ledger.UnsignedTransaction;
import health.countersign.notification.event.NotificationType;
import health.countersign.platform.log.Topic;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the notification service keeps working while the consortium document is amended twice. The second
 * amendment adds one organization, removes another, and rotates the keys of a third.
 */
class AmendedIT {
    private static final OrganizationId HILLTOP = new OrganizationId("hilltop");
    private static final Parties WITH_HILLTOP =
            Parties.of(List.of(HILLTOP, TestMembers.RIVERSIDE, TestMembers.NORTHSTAR));

    @TempDir
    private Path directory;

    private NotificationFixture fixture;
    private TestMembers second;
    private TestMembers third;
    private RecordingWebSocket remainingMember;

    @Test
    void followsAmendments() throws Exception {
        try (NotificationFixture started = NotificationFixture.start(directory, 1_000, NotificationFixture.DEFAULTS)) {
            fixture = started;
            second = fixture.members().amended();
            third = second.amended(
                    Set.of(HILLTOP, TestMembers.RIVERSIDE),
                    Set.of(TestMembers.LAKESIDE),
                    "2 of (hilltop, riverside, st-mary)");
            remainingMember = listen(TestMembers.RIVERSIDE, "");
            epochChangeProducesNoNotification();
            pendingAmendmentListsMissingSigners();
            departedMemberIsDisconnected();
            consortiumEndpointReportsChanges();
            newMemberIsNotifiedOnlyOfItsCards();
            outdatedProposalIsRejectedWithMessage();
            oldCursorYieldsSameEventsAfterRestart();
        }
    }

    private void epochChangeProducesNoNotification() {
        EventFactory before = new EventFactory(fixture.members(), 1);
        Proposal proposal = before.propose(before.card(0), Section.MEDICAL, TestMembers.RIVERSIDE);
        fixture.append(Topic.PROPOSALS, 0, before.submitted(proposal));
        UnsignedTransaction epoch = before.epochDraft(0, second.amendment());
        fixture.enter(second);
        fixture.append(Topic.SEALS, 0, new EpochAsked(second.amendment()));
        fixture.append(Topic.BATCHES, 0, before.drafted(epoch));
        fixture.members()
                .epoch()
                .members()
                .forEach(member -> fixture.append(Topic.SEALS, 0, before.sealed(epoch, member)));
        fixture.enter(second, 0, 1, 2, 3);
        fixture.commit(new EventFactory(second, 2), List.of(proposal), TestMembers.ST_MARY, TestMembers.NORTHSTAR);

        assertThat(steps(remainingMember, 6))
                .containsExactly(
                        NotificationType.SUBMITTED,
                        NotificationType.APPROVED,
                        NotificationType.APPROVED,
                        NotificationType.DECIDED,
                        NotificationType.SEALED,
                        NotificationType.COMMITTED);
    }

    private void pendingAmendmentListsMissingSigners() throws Exception {
        Amendment all = third.amendment();
        fixture.append(
                Topic.CONSORTIUM,
                0,
                new AmendmentSigned(all.withSignatures(all.signatures().stream()
                        .filter(each -> each.organization().equals(TestMembers.ST_MARY))
                        .toList())));

        until(() -> !consortium().getJsonArray("pending").isEmpty());
        JsonObject pending = consortium().getJsonArray("pending").getJsonObject(0);
        assertThat(pending.getString("fingerprint")).isEqualTo(all.fingerprint().hex());
        assertThat(pending.getJsonArray("signed")).containsExactly("st-mary");
        assertThat(pending.getJsonArray("required")).containsExactly("hilltop", "riverside");
        assertThat(pending.getBoolean("counts")).isFalse();
        assertThat(ContractCheckingHttpClient.get(fixture, "/v1/consortium", fixture.token(HILLTOP))
                        .statusCode())
                .isEqualTo(403);
    }

    private void departedMemberIsDisconnected() throws Exception {
        String token = fixture.token(TestMembers.LAKESIDE);
        RecordingWebSocket socket = listen(TestMembers.LAKESIDE, "");
        String ticket = fixture.ticket(TestMembers.LAKESIDE);
        try (EventSource source = EventSource.open(fixture, "/v1/events?ticket=" + ticket)) {
            until(() -> source.openCount() == 1);

            fixture.enter(third, 0, 2);

            assertThat(socket.closed().get(2, TimeUnit.MINUTES)).isEqualTo(CloseCode.WITHDRAWN.number());
            until(() -> source.rejectedStatus() == 403);
        }
        assertThat(ContractCheckingHttpClient.get(fixture, "/v1/trace/any", token)
                        .statusCode())
                .isEqualTo(403);
    }

    private void consortiumEndpointReportsChanges() throws Exception {
        JsonObject tree = consortium();
        assertThat(tree.getLong("version")).isEqualTo(3);
        assertThat(tree.getJsonArray("lanesEntered")).containsExactly(0, 2);
        assertThat(tree.getJsonArray("pending")).isEmpty();
        assertThat(tree.getJsonArray("former").getJsonObject(0).getMap())
                .containsEntry("name", "Lakeside Clinic")
                .containsEntry("leftAt", tree.getString("versionSince"));
        assertThat(tree.getJsonArray("organizations").stream().map(JsonObject.class::cast))
                .filteredOn(member -> tree.getString("versionSince").equals(member.getString("keysSince")))
                .extracting(member -> member.getString("id"))
                .containsExactly("hilltop", "riverside");
    }

    private void newMemberIsNotifiedOnlyOfItsCards() {
        RecordingWebSocket joined = listen(HILLTOP, "?cursor=start");
        EventFactory eventFactory = new EventFactory(third, 3);
        Proposal ofFounders = eventFactory.medical(0);
        Optional<Handover> toHilltop =
                Optional.of(new Handover(WITH_HILLTOP.listed().orElseThrow(), true));
        Proposal handover = eventFactory.propose(
                eventFactory.card(0), Section.IDENTITY, TestMembers.RIVERSIDE, Parties.ALL, toHilltop);
        fixture.append(Topic.PROPOSALS, 0, eventFactory.submitted(ofFounders), eventFactory.submitted(handover));
        fixture.append(Topic.OUTCOMES, 0, eventFactory.endorsed(handover));
        UnsignedTransaction draft = eventFactory.draft(0, List.of(handover));
        fixture.append(Topic.BATCHES, 0, eventFactory.drafted(draft));
        fixture.append(
                Topic.SEALS, 0, eventFactory.sealed(draft, HILLTOP), eventFactory.sealed(draft, TestMembers.RIVERSIDE));

        assertThat(steps(joined, 3))
                .containsExactly(NotificationType.SUBMITTED, NotificationType.DECIDED, NotificationType.SEALED);
        assertThat(joined.ids()).allMatch(id -> id.startsWith(handover.id().hex()));
        JsonObject submitted = joined.events().get(0).getJsonObject("data");
        assertThat(submitted.getJsonArray("awaiting")).containsExactly("meridian", "northstar", "st-mary");
        assertThat(submitted.getJsonObject("handover").getJsonArray("parties")).contains("hilltop");
        assertThat(steps(remainingMember, 10)).hasSize(10);
    }

    private void outdatedProposalIsRejectedWithMessage() {
        EventFactory eventFactory = new EventFactory(second, 4);
        Proposal outdated = eventFactory.medical(0);
        fixture.append(Topic.PROPOSALS, 0, eventFactory.submitted(outdated));
        fixture.append(
                Topic.OUTCOMES, 0, new ProposalRejected(ChangeRef.of(outdated), new Rejection.ConsortiumChanged(3)));

        assertThat(steps(remainingMember, 12)).endsWith(NotificationType.SUBMITTED, NotificationType.REJECTED);
        assertThat(remainingMember.events().get(11).getJsonObject("data").getString("sentence"))
                .isEqualTo(Rejection.DESCRIPTIONS.get("consortium-changed"));
    }

    private void oldCursorYieldsSameEventsAfterRestart() throws Exception {
        fixture.restart(1_000, NotificationFixture.DEFAULTS);

        assertThat(ContractCheckingHttpClient.get(fixture, "/v1/consortium", fixture.token(TestMembers.LAKESIDE))
                        .statusCode())
                .isEqualTo(403);
        RecordingWebSocket resumed = listen(TestMembers.RIVERSIDE, "?cursor=" + remainingMember.cursorAfter(1));
        steps(resumed, 11);
        assertThat(resumed.ids())
                .containsExactlyInAnyOrderElementsOf(remainingMember.ids().subList(1, 12));
    }

    private JsonObject consortium() throws Exception {
        return fixture.read(TestMembers.ST_MARY, "/v1/consortium");
    }

    private RecordingWebSocket listen(OrganizationId organization, String query) {
        RecordingWebSocket listener = fixture.listen(organization, query.isEmpty() ? "?cursor=now" : query);
        until(() -> !listener.messages("subscribed").isEmpty());
        return listener;
    }

    private static List<NotificationType> steps(RecordingWebSocket listener, int count) {
        until(() -> listener.ids().size() >= count);
        return listener.events().stream()
                .map(event -> NotificationType.of(event.getString("type")).orElseThrow())
                .toList();
    }
}
