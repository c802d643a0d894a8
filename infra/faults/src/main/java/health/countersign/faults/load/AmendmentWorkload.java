package health.countersign.faults.load;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.amendment.OfflineAmendmentSigner;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Consortium.MemberSignature;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Epoch;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.StrictObjectReader;
import health.countersign.faults.harness.SystemUnderTest;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.ledger.Ed25519;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Amends the consortium document while changes are sent and faults are injected. The first amendment changes nothing,
 * and the second rotates one member's keys. The third changes a policy and admits a new member: a laboratory whose
 * service never runs. The laboratory is then made a party of some cards, and is finally expelled from the consortium.
 */
public final class AmendmentWorkload implements AutoCloseable {
    private static final int HANDED_OVER = 3;
    private static final Ed25519 ED25519 = Ed25519.preferred();

    /**
     * Two different texts for the same approval policy. An amendment can switch between them without changing who must
     * approve. Each change records the policy text under which it was proposed, so the switch leaves pending changes
     * with an outdated policy.
     */
    private static final List<String> POLICIES = List.of("any(role:medical)", "1 of (role:medical)");

    /** A blocking step of the workload. */
    private interface Step {
        void run() throws IOException;
    }

    private final SystemUnderTest system;
    private final ConsortiumDirectoryLayout files;
    private final ReplicaFailoverClient replicas;
    private final RetryingClient client;
    private final OrganizationId author;
    private final OrganizationId laboratory;
    private final Consumer<String> progress;
    private final List<Step> steps =
            List.of(this::changeNothing, this::rotateKeys, this::join, this::handOver, this::expel);
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final List<Future<Void>> completions = new ArrayList<>();
    private Future<Void> lastStarted = Future.succeededFuture();
    private Epoch epoch;

    /**
     * Creates the workload without starting it.
     *
     * @param author the organization that rotates its keys and adds the new member to its cards
     */
    public AmendmentWorkload(
            SystemUnderTest system,
            ReplicaFailoverClient replicas,
            OrganizationId author,
            long seed,
            Consumer<String> progress) {
        this.system = system;
        this.files = system.files();
        this.replicas = replicas;
        this.client = new RetryingClient(system.vertx(), replicas, author);
        this.author = author;
        this.laboratory = new OrganizationId("laboratory-" + seed);
        this.progress = progress;
    }

    /**
     * Starts the workload's steps that are now due. The future completes when the last of them has started.
     *
     * @param fraction the fraction of the test's changes that has been sent so far
     */
    public synchronized Future<Void> advanceTo(double fraction) {
        while (completions.size() < steps.size() && fraction * (steps.size() + 1) >= completions.size() + 1) {
            Step step = steps.get(completions.size());
            Promise<Void> begins = Promise.promise();
            Promise<Void> ends = Promise.promise();
            thread.execute(() -> {
                begins.complete();
                try {
                    step.run();
                    ends.complete();
                } catch (IOException | RuntimeException e) {
                    ends.fail(e);
                }
            });
            lastStarted = begins.future();
            completions.add(ends.future());
        }
        return lastStarted;
    }

    private void changeNothing() throws IOException {
        epoch = Epoch.first(system.folder().consortium());
        for (Amendment earlier : client.until("the list of amendments in force", this::amendmentsInForce)) {
            epoch = epoch.next(earlier);
        }
        amend("changes nothing", members(), epoch.document().sections());
    }

    private void rotateKeys() throws IOException {
        Map<OrganizationId, Organization> members = members();
        Organization.Keys keys = new KeyDirectory(files.keys(author), ED25519).rotate(offline(author));
        members.compute(author, (id, before) -> new Organization(id, before.name(), before.roles(), keys));
        amend(
                "rotates the keys of %s".formatted(author),
                members,
                epoch.document().sections());
    }

    private void join() throws IOException {
        Map<OrganizationId, Organization> members = members();
        Organization.Keys keys = new KeyDirectory(offline(laboratory), ED25519).generate(offline(laboratory));
        members.put(laboratory, new Organization(laboratory, "Laboratory", Set.of(new Role("medical")), keys));
        Map<Section, SectionAccessRules> sections =
                new EnumMap<>(epoch.document().sections());
        sections.compute(
                Section.MEDICAL,
                (section, terms) -> new SectionAccessRules(
                        terms.writers(),
                        terms.readers(),
                        PolicyParser.parse(
                                POLICIES.get(1 - POLICIES.indexOf(terms.policy().text())))));
        amend("admits %s and changes a policy".formatted(laboratory), members, sections);
    }

    /**
     * Makes the newly admitted laboratory a party of some cards. A service rejects this request until it has learned
     * that the laboratory is a member, so the request is retried.
     */
    private void handOver() {
        Buffer body = new JsonObject()
                .put(
                        "parties",
                        epoch.members().stream().map(OrganizationId::value).toList())
                .put("history", true)
                .toBuffer();
        List<String> changes =
                client.until("cards", () -> client.get("/v1/cards?limit=100")).getJsonArray("cards").stream()
                        .filter(this::hasAllFounders)
                        .limit(HANDED_OVER)
                        .map(card -> client.post("/v1/cards/%s/parties".formatted(card), body)
                                .getString("change"))
                        .toList();
        List<String> ends = changes.stream()
                .map(change -> client.awaitOutcome(change).getString("state"))
                .toList();
        progress.accept("outcomes of the changes that add %s as a party to cards: %s".formatted(laboratory, ends));
    }

    /**
     * Returns whether all founding members are parties of the card. This workload adds the new member only to such
     * cards, because {@link PrivacyWorkload} relies on the parties of the other cards staying the same.
     */
    private boolean hasAllFounders(Object card) {
        JsonObject json =
                client.until("the parties of a card", () -> client.get("/v1/cards/%s/proposals".formatted(card)));
        return json.getJsonArray("parties").size() >= replicas.organizations().size();
    }

    private void expel() throws IOException {
        Map<OrganizationId, Organization> members = members();
        members.remove(laboratory);
        amend("expels " + laboratory, members, epoch.document().sections());
    }

    private Map<OrganizationId, Organization> members() {
        Map<OrganizationId, Organization> members = new TreeMap<>();
        epoch.document().organizations().forEach(member -> members.put(member.id(), member));
        return members;
    }

    /**
     * Activates a new version of the consortium document. Each lane switches to the new version separately. This method
     * waits only until one service reports that lane 0 has switched. The short wait is deliberate: it lets the test
     * propose the next version while other lanes are still switching.
     */
    private void amend(
            String description, Map<OrganizationId, Organization> members, Map<Section, SectionAccessRules> sections)
            throws IOException {
        ConsortiumDocument before = epoch.document();
        ConsortiumDocument next = new ConsortiumDocument(
                new ConsortiumVersion(before.version().id(), epoch.version() + 1),
                Optional.of(before.hash()),
                before.lanes(),
                List.copyOf(members.values()),
                sections,
                FoundingTerms.majority(members.keySet()),
                before.ledger(),
                before.partners());
        Amendment amendment = sign(new Amendment(next, epoch.chain(), epoch.features(), List.of(), List.of()));
        Buffer body = Buffer.buffer(CanonicalJson.bytes(amendment.tree()));
        client.until(
                "consortium version " + amendment.version() + " to take effect",
                () -> amendmentsInForce()
                        .filter(all -> all.size() >= epoch.version())
                        .or(() -> client.trySend(api -> api.post("/v1/consortium/amendments", body, Optional.empty()))
                                .flatMap(posted -> Optional.empty())));
        epoch = epoch.next(amendment);
        progress.accept("applied consortium version %d, which %s".formatted(epoch.version(), description));
    }

    /**
     * Signs a new version of the consortium document on behalf of every member that it lists. A member whose recovery
     * key changes in this version signs with both the old and the new key.
     */
    private Amendment sign(Amendment amendment) throws IOException {
        byte[] bytes = amendment.signedBytes();
        List<MemberSignature> signatures = new ArrayList<>();
        for (Organization member : amendment.document().organizations()) {
            OfflineAmendmentSigner keys = new OfflineAmendmentSigner(member.id(), offline(member.id()), ED25519);
            Stream.of(epoch.document(), amendment.document())
                    .flatMap(document -> keys.keyFor(document).stream())
                    .forEach(key -> signatures.add(new MemberSignature(member.id(), key.sign(bytes))));
        }
        return amendment.withSignatures(signatures);
    }

    private Path offline(OrganizationId organization) {
        return files.offline().resolve(organization.value());
    }

    private Optional<List<Amendment>> amendmentsInForce() {
        return client.trySend(api -> api.get("/v1/consortium/amendments"))
                .map(reply -> StrictObjectReader.of(StrictJson.read(reply.body().getBytes(), JsonLimits.BODY))
                        .list("amendments", Amendment::of));
    }

    /** Waits until all steps are complete, and fails if any of them failed. */
    @Override
    public void close() {
        try {
            advanceTo(1);
            Future.all(completions).await();
        } finally {
            thread.shutdownNow();
        }
    }
}
