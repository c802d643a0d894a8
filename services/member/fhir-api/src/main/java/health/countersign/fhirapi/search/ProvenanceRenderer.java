package health.countersign.fhirapi.search;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.rules.resource.MemberReferenceResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Renders a change as a Provenance resource that lists its author, approvers and batch signers. The Provenance has the
 * id of the change.
 */
record ProvenanceRenderer(SqlSession session, ResourceAccessPolicy access, OrganizationDataVisibility visibility) {
    private static final String TYPE = "Provenance";
    private static final String SYSTEM = "https://countersign.health/";
    private static final String ROLES = "http://terminology.hl7.org/CodeSystem/provenance-participant-type";

    /**
     * Returns whether an {@code _include} or {@code _revinclude} parameter asks for the Provenance resources of the
     * search results.
     */
    static boolean isRequested(IncludeParameter include) {
        return include.reverse()
                && include.source().equals(TYPE)
                && include.parameters().stream()
                        .anyMatch(parameter -> parameter.name().equals("target"));
    }

    /** Returns one Provenance for each distinct change that created these resource versions. */
    List<RenderedResource> of(List<CurrentResourceVersion> page) {
        return page.stream()
                .filter(resource -> !MemberOrganizationRenderer.isMember(resource))
                .map(new ResourceRepository(session)::change)
                .distinct()
                .flatMap(change -> find(TYPE, change.hex()).stream())
                .toList();
    }

    /**
     * Returns the Provenance for the change with this id. Returns empty unless the change is committed and the caller
     * is allowed to read at least one of its resources.
     */
    Optional<RenderedResource> find(String type, String name) {
        if (!type.equals(TYPE) || !name.matches("[0-9a-f]{64}")) {
            return Optional.empty();
        }
        return new CommittedChangeTable(session).find(new ChangeId(name)).flatMap(change -> {
            ChangeId id = change.evidence().id();
            List<CurrentResourceVersion> targets = new ResourceRepository(session)
                    .changedBy(id).stream()
                            .filter(resource -> allowsVersion(resource, id))
                            .toList();
            return targets.isEmpty() ? Optional.empty() : Optional.of(render(change, targets));
        });
    }

    private boolean allowsVersion(CurrentResourceVersion resource, ChangeId change) {
        return access.allowsAll(resource.type(), resource.card())
                || new ResourceRepository(session)
                        .versions(resource).stream()
                                .filter(version -> version.change().equals(change))
                                .anyMatch(version -> access.allows(AuthoredEntry.of(resource, version)));
    }

    private RenderedResource render(CommittedChange change, List<CurrentResourceVersion> targets) {
        EndorsedChange evidence = change.evidence();
        ChangeId id = evidence.id();
        long changed = new ResourceRepository(session).arrivalTime(id);
        ObjectNode provenance = JsonNodeFactory.instance.objectNode();
        provenance.put("resourceType", TYPE).put("id", id.hex());
        String time = Instant.ofEpochMilli(changed).toString();
        provenance.putObject("meta").put("versionId", id.hex()).put("lastUpdated", time);
        ArrayNode versions = provenance.putArray("target");
        targets.forEach(target ->
                versions.addObject().put("reference", target.type() + "/" + target.name() + "/_history/" + id.hex()));
        // Incremental readers need the arrival in lastUpdated. The change itself has the same time everywhere.
        provenance.put(
                "recorded",
                new ProposalTable(session)
                        .firstAppendTime(id)
                        .map(Instant::toString)
                        .orElse(time));
        ArrayNode agents = provenance.putArray("agent");
        addAgent(agents, "author", evidence.header().author().value());
        for (Approval approval : evidence.approvals()) {
            addAgent(agents, "verifier", approval.organization().value())
                    .putArray("role")
                    .addObject()
                    .putArray("coding")
                    .addObject()
                    .put("system", SYSTEM + "approval-basis")
                    .put("code", approval.basis().wire());
        }
        new CommittedChangeTable(session)
                .sealedBy(change.position().transaction())
                .forEach(signer -> addAgent(agents, "attester", signer));
        ObjectNode entity = provenance.putArray("entity").addObject().put("role", "source");
        identifier(
                entity.putObject("what"),
                "ledger-transaction",
                change.position().transaction());
        return new RenderedResource(TYPE, id.hex(), evidence.header().card(), id, changed, provenance.toString());
    }

    private ObjectNode addAgent(ArrayNode agents, String role, String organization) {
        ObjectNode agent = agents.addObject();
        agent.putObject("type")
                .putArray("coding")
                .addObject()
                .put("system", ROLES)
                .put("code", role);
        ObjectNode who = agent.putObject("who").put("type", "Organization");
        new MemberOrganizationRenderer(visibility)
                .reference(new OrganizationId(organization))
                .ifPresent(reference -> who.put("reference", reference));
        who.putObject("identifier").put("system", MemberReferenceResolver.ALIAS).put("value", organization);
        who.put("display", visibility.names().apply(organization));
        return agent;
    }

    private static void identifier(ObjectNode reference, String system, String value) {
        reference.putObject("identifier").put("system", SYSTEM + system).put("value", value);
    }
}
