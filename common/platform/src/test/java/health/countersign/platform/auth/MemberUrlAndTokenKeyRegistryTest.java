package health.countersign.platform.auth;

import static health.countersign.platform.auth.TokenFixture.refusal;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Amendment.Contact;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.platform.auth.TokenException.Reason;
import health.countersign.platform.settings.Settings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests calls between the members' services after the consortium's membership or keys have changed. */
class MemberUrlAndTokenKeyRegistryTest {
    private static final OrganizationId LAB = new OrganizationId("lab");
    private static final OrganizationId OFFICE = new OrganizationId("office");
    private static final OrganizationId HOSPICE = new OrganizationId("hospice");
    private static final OrganizationId LOGIN = new OrganizationId("login");

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicReference<Epoch> epoch = new AtomicReference<>(SampleEpochs.first("clinic", "lab", "office"));
    private Authenticator lab;
    private String address;

    @BeforeEach
    void start() throws IOException {
        Map<String, Object> issuers = Map.of(
                "office",
                pinned(OFFICE, List.of("office")),
                "people",
                pinned(LOGIN, List.of("lab", "login", "office")));
        AuthSettings settings = Settings.of(AuthSettings.class, Map.of("audience", "lab", "issuers", issuers));
        lab = await(Authenticator.open(vertx, settings, InstantSource.system()));
        lab.followAmendments(new MemberUrlAndTokenKeyRegistry(LAB, epoch::get));
        address = "http://127.0.0.1:"
                + await(vertx.createHttpServer()
                                .requestHandler(request -> lab.authenticate(request.getHeader("authorization")
                                                .substring(7))
                                        .onSuccess(caller -> request.response()
                                                .end(caller.organization().value()))
                                        .onFailure(refused -> request.response()
                                                .setStatusCode(401)
                                                .end()))
                                .listen(0, "127.0.0.1"))
                        .actualPort();
    }

    @AfterEach
    void stop() {
        await(vertx.close());
    }

    @Test
    void newMembersTokensAreValidOnlyForThatMember() throws IOException {
        LocalTokenIssuer hospice = issuer(HOSPICE, "");
        assertThat(refusal(lab, token(hospice, HOSPICE))).isEqualTo(Reason.UNKNOWN_ISSUER);

        amend(contact(HOSPICE, address, hospice));

        assertThat(await(lab.authenticate(token(hospice, HOSPICE))).organization())
                .isEqualTo(HOSPICE);
        assertThat(refusal(lab, token(hospice, LAB))).isEqualTo(Reason.ORGANIZATION);
        assertThat(refusal(lab, hospice.issue("office", HOSPICE, "x", Set.of())))
                .isEqualTo(Reason.AUDIENCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://office.example", ""})
    void rejectsCachedTokenAfterKeyRotation(String url) throws IOException {
        String old = token(issuer(OFFICE, ""), OFFICE);
        assertThat(refusal(lab, old)).isNull();

        amend(contact(OFFICE, url, issuer(OFFICE, ".2")));

        assertThat(refusal(lab, old)).isEqualTo(Reason.UNKNOWN_KEY);
        assertThat(refusal(lab, token(issuer(OFFICE, ".2"), OFFICE))).isNull();
    }

    @Test
    void amendmentCannotSupplyKeysForOwnServiceOrSharedIssuer() throws IOException {
        amend(contact(LAB, address, issuer(LAB, "")), contact(LOGIN, address, issuer(LOGIN, ".2")));

        assertThat(refusal(lab, token(issuer(LAB, ""), LAB))).isEqualTo(Reason.UNKNOWN_ISSUER);
        assertThat(refusal(lab, token(issuer(LOGIN, ".2"), LOGIN))).isEqualTo(Reason.UNKNOWN_KEY);
        assertThat(refusal(lab, token(issuer(LOGIN, ""), LAB))).isNull();
    }

    @Test
    void formerMemberIsRejectedAndNotCalledButCanUseItsOwnService() throws IOException {
        String seen = token(issuer(OFFICE, ""), OFFICE);
        assertThat(refusal(lab, seen)).isNull();
        CrossOrganizationHttpClient client = client(HOSPICE, Map.of("office", URI.create(address)));

        epoch.set(SampleEpochs.next(epoch.get(), List.of(), "clinic", "hospice"));

        assertThat(refusal(lab, seen)).isEqualTo(Reason.LEFT);
        assertThat(refusal(lab, token(issuer(LOGIN, ""), OFFICE))).isEqualTo(Reason.LEFT);
        assertThat(refusal(lab, token(issuer(LOGIN, ""), LAB))).isNull();
        assertThat(client.hasEndpoint(OFFICE)).isFalse();
    }

    @Test
    void callsUseAddressAndKeyFromAmendments() throws IOException {
        CrossOrganizationHttpClient office = client(OFFICE, Map.of());
        LocalTokenIssuer next = issuer(OFFICE, ".2");
        issuer(OFFICE, ".3");
        assertThat(office.hasEndpoint(LAB)).isFalse();

        amend(contact(LAB, address, issuer(LAB, "")));
        assertThat(await(office.get(LAB, "/", Map.of())).body()).hasToString("office");

        amend(contact(OFFICE, address, next));
        assertThat(await(office.get(LAB, "/", Map.of())).body()).hasToString("office");
    }

    @Test
    void configuredAddressTakesPrecedence() throws IOException {
        amend(contact(LAB, "http://127.0.0.1:1", issuer(LAB, "")));

        CrossOrganizationHttpClient office = client(OFFICE, Map.of("lab", URI.create(address)));

        assertThat(await(office.get(LAB, "/", Map.of())).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "null",
                "[]",
                "{}",
                "{\"keys\":[]}",
                "{\"keys\":[null]}",
                "{\"keys\":[{}]}",
                "file:/a",
                "http://",
                "http://a:99999",
                "https://a/?b"
            })
    void ignoresUnusableContact(String text) throws IOException {
        amend(new Contact(OFFICE, text, text));

        assertThat(refusal(lab, token(issuer(OFFICE, ""), OFFICE))).isNull();
        assertThat(client(LAB, Map.of()).hasEndpoint(OFFICE)).isFalse();
    }

    private void amend(Contact... contacts) {
        epoch.set(SampleEpochs.next(epoch.get(), List.of(contacts), "hospice", "lab", "login", "office"));
    }

    private Map<String, Object> pinned(OrganizationId owner, List<String> organizations) throws IOException {
        Path keys = directory.resolve(owner + ".json");
        issuer(owner, "").publish(keys);
        return Map.of("issuer", owner + "-service", "jwks", keys.toString(), "organizations", organizations);
    }

    private CrossOrganizationHttpClient client(OrganizationId self, Map<String, URI> services) {
        PeerServiceCallSettings.Local local =
                new PeerServiceCallSettings.Local(self + "-service", directory.resolve(self + ".key"));
        PeerServiceCallSettings settings = new PeerServiceCallSettings(
                services, Optional.empty(), Optional.empty(), Optional.of(local), Duration.ofSeconds(30));
        return new CrossOrganizationHttpClient(
                vertx,
                new PeerServiceCallDependencies(
                        settings, new MemberUrlAndTokenKeyRegistry(self, epoch::get), InstantSource.system()),
                "reads:read",
                100);
    }

    private LocalTokenIssuer issuer(OrganizationId owner, String generation) throws IOException {
        return LocalTokenIssuer.loadOrCreate(
                directory.resolve(owner + ".key" + generation), owner + "-service", InstantSource.system());
    }

    private static Contact contact(OrganizationId owner, String url, LocalTokenIssuer issuer) {
        return new Contact(owner, url, CanonicalJson.text(issuer.keySet()));
    }

    private static String token(LocalTokenIssuer issuer, OrganizationId organization) {
        return issuer.issue("lab", organization, "x", Set.of());
    }
}
