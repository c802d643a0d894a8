package health.countersign.lab.canary;

import health.countersign.app.console.LogConfigurator;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.lab.local.LocalGatewayRunner;
import health.countersign.lab.local.MllpReceiver;
import health.countersign.ledger.Ledger;
import health.countersign.platform.VerticleDependencies;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;

/**
 * The seven organizations of {@link FoundingTerms#networkExample} in this JVM, each with a gateway and a ward system
 * that receives its HL7 v2 feed.
 */
final class CanaryConsortium implements AutoCloseable {
    /** The organization that treats the patients and labels their entries. */
    static final OrganizationId AUTHOR = new OrganizationId("hospital-a");

    static final OrganizationId HOSPITAL = new OrganizationId("hospital-b");
    static final OrganizationId CLINIC = new OrganizationId("clinic");
    static final OrganizationId OFFICE = new OrganizationId("billing-office");
    static final OrganizationId INSURER = new OrganizationId("insurer");

    /** The billing office of {@link #HOSPITAL}. The other providers use {@link #OFFICE}. */
    static final OrganizationId RIVAL_OFFICE = new OrganizationId("rival-office");

    static final OrganizationId RIVAL_INSURER = new OrganizationId("rival-insurer");
    static final List<OrganizationId> PROVIDERS = List.of(AUTHOR, HOSPITAL, CLINIC);
    static final List<OrganizationId> MEMBERS =
            List.of(AUTHOR, HOSPITAL, CLINIC, OFFICE, INSURER, RIVAL_OFFICE, RIVAL_INSURER);

    /** The parties of a card without bills. Each further party would review all changes, and slow the test down. */
    static final List<OrganizationId> WITHOUT_RIVALS = List.of(AUTHOR, HOSPITAL, CLINIC, OFFICE, INSURER);
    /** The watched X12 folder, within the folder of each organization. */
    static final String X12_FOLDER = "exchange";

    private final Path directory;
    private final ConsortiumDirectoryLayout files;
    private final Map<OrganizationId, LocalGatewayRunner> gateways = new HashMap<>();
    private final Map<OrganizationId, MllpReceiver> wards = new HashMap<>();
    private final Map<OrganizationId, ApiCaller> staff = new HashMap<>();
    private LocalConsortium consortium;
    private DemoClientSession session;
    private LocalKeyTokenIssuer issuer;

    CanaryConsortium(Path directory) {
        this.directory = directory;
        this.files = new ConsortiumDirectoryLayout(directory.resolve("data"));
    }

    void start() throws IOException {
        LogConfigurator.logTo(files.log(), false);
        consortium = ConsortiumFixtures.startLocal(
                files, FoundingTerms.networkExample().withLanes(2));
        session = new DemoClientSession(files);
        issuer = LocalKeyTokenIssuer.of(files).withLifetime(Duration.ofMinutes(30));
        for (OrganizationId member : MEMBERS) {
            staff.put(member, new ApiCaller(service(member), issuer.token(member, "clerk", LocalTokenScopes.ALL)));
            wards.put(member, new MllpReceiver(vertx()));
            Path settings = Files.writeString(directory.resolve(member + ".yaml"), """
                    %s
                    delivery: {longest-pause: 1s}
                    x12: {folder: %s, claims: 5s, remittances: 5s}
                    """.formatted(
                            wards.get(member).feedSetting(notification()), X12_FOLDER));
            gateways.put(member, new LocalGatewayRunner(files, false, Optional.of(settings)));
            gateways.get(member).start(List.of(member.value()));
        }
    }

    ConsortiumDirectoryLayout files() {
        return files;
    }

    /** Returns a path for a file of the test itself, outside the consortium's directory. */
    Path scratchFile(String suffix) {
        return directory.resolve(UUID.randomUUID() + suffix);
    }

    Vertx vertx() {
        return session.clients().vertx();
    }

    Ledger ledger() {
        return session.clients().ledger();
    }

    String kafka() {
        return consortium.addresses().kafka();
    }

    URI notification() {
        return consortium.addresses().notification();
    }

    URI service(OrganizationId member) {
        return consortium.addresses().services().get(member);
    }

    LocalKeyTokenIssuer issuer() {
        return issuer;
    }

    /** Returns a caller of the member's service, with all scopes of the member's staff. */
    ApiCaller staff(OrganizationId member) {
        return staff.get(member);
    }

    ApiCaller staffAtGateway(OrganizationId member) {
        return new ApiCaller(gateways.get(member).api(member), staff(member).token());
    }

    ApiCaller staffAtNotification(OrganizationId member) {
        return new ApiCaller(notification(), staff(member).token());
    }

    List<String> wardMessages(OrganizationId member) {
        return wards.get(member).messages();
    }

    /** Returns the names and tags of all meters. The programs in this JVM have no management port that serves them. */
    List<String> meters() {
        return Stream.concat(Stream.of(field(consortium, "deployments")), gateways.values().stream())
                .map(host -> (VertxInternal) field(host, "vertx"))
                .flatMap(vertx -> vertx.deploymentManager().deployments().stream())
                .flatMap(deployed -> deployed.deployment().instances().stream())
                .map(program -> (VerticleDependencies) field(program, "platform"))
                .flatMap(platform -> platform.metrics().getMeters().stream())
                .map(meter -> meter.getId().toString())
                .toList();
    }

    private static Object field(Object owner, String name) {
        return FieldSupport.extraction().fieldValue(name, Object.class, owner);
    }

    @Override
    public void close() {
        gateways.values().forEach(LocalGatewayRunner::close);
        if (session != null) {
            session.close();
        }
        if (consortium != null) {
            consortium.close();
        }
        LogConfigurator.quiet(false);
    }
}
