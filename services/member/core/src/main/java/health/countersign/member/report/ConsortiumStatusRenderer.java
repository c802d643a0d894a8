package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.domain.Epoch;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.party.SilenceDetector;
import health.countersign.member.profile.ProfileRepository;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.EpochTable;
import health.countersign.store.proposal.OrganizationLastActivityTable;
import health.countersign.store.proposal.OrganizationLastActivityTable.LastSeen;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the status of the consortium as one organization sees it. The report lists the members, shows which of them
 * are unresponsive, and summarizes the pending changes. It never identifies a card.
 */
public record ConsortiumStatusRenderer(
        LocalMember self, ProposalStatusRenderer proposals, SqlSession session, Epoch epoch) {
    public ObjectNode at(Instant now) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("organization", self.id().value())
                .put("at", now.toEpochMilli())
                .put("version", epoch.version());
        epoch.features().forEach(body.putArray("forms")::add);
        ArrayNode members = body.putArray("members");
        Map<Participant, MemberProfile> profiles =
                new ProfileRepository(epoch, session).acceptedBy(Participant.of(self.id()));
        for (Organization member : epoch.document().organizations()) {
            ObjectNode node = members.addObject();
            addMember(node, member, now);
            profiles.getOrDefault(Participant.of(member.id()), MemberProfile.EMPTY)
                    .payerIds()
                    .forEach(id -> node.withArrayProperty("payerIds").add(id));
        }
        ArrayNode lanes = body.putArray("lanes");
        for (int lane = 0; lane < epoch.document().lanes(); lane++) {
            lanes.addObject().put("lane", lane).put("version", new EpochTable(session).version(lane));
        }
        addWaiting(body.putArray("waiting"), now);
        return body;
    }

    private void addMember(ObjectNode node, Organization member, Instant now) {
        node.put("id", member.id().value()).put("name", member.name());
        member.roles().stream().map(Role::value).sorted().forEach(node.putArray("roles")::add);
        ObjectNode keys = node.putObject("keys");
        member.keys().tree().forEach((use, key) -> keys.put(use, key.toString()));
        long version = new ConsortiumHistory(self.consortium(), epoch).keysSince(member);
        node.put("keysVersion", version);
        effectiveSince(version).ifPresent(time -> node.put("keysSince", time.toEpochMilli()));
        Optional<LastSeen> lastSeen = new OrganizationLastActivityTable(session).last(member.id());
        lastSeen.ifPresent(last -> node.put("lastHeard", last.at().toEpochMilli()));
        new SilenceDetector(epoch, session, now)
                .silentSince(member.id())
                .ifPresent(time -> node.put("silentSince", time.toEpochMilli()));
    }

    /**
     * Returns the time at which a version of the consortium document took effect. No time is recorded for version 1, so
     * the time of the first proposed change is used.
     */
    private Optional<Instant> effectiveSince(long version) {
        return version == 1
                ? new OrganizationLastActivityTable(session).firstAppendTime()
                : new EpochTable(session)
                        .entered(0).stream()
                                .filter(epochEntry -> epochEntry.version() == version)
                                .map(EpochTable.EpochEntry::applied)
                                .findFirst();
    }

    /**
     * Adds a summary of the pending changes, oldest first. Changes are grouped by section and by the reviewers that
     * have not responded.
     */
    private void addWaiting(ArrayNode list, Instant now) {
        Map<List<Object>, ObjectNode> items = new HashMap<>();
        for (StoredProposal.Summary open : new ProposalTable(session).undecided(now.plus(SilenceDetector.TIMEOUT))) {
            Set<OrganizationId> awaited = open.state() == ProposalState.ENDORSED
                    ? Set.of()
                    : proposals.awaited(
                            session,
                            new ProposalTable(session).find(open.change()).orElseThrow());
            ObjectNode item = items.computeIfAbsent(List.of(open.section(), awaited), first -> {
                ObjectNode node = list.addObject().put("section", open.section().wire());
                awaited.stream().map(OrganizationId::value).forEach(node.putArray("awaiting")::add);
                return node.put("since", open.appended().orElse(now).toEpochMilli());
            });
            item.put("changes", item.path("changes").asLong() + 1);
        }
    }
}
