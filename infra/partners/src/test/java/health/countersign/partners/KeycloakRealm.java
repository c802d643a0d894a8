package health.countersign.partners;

import static health.countersign.platform.http.JsonTemplates.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * A Keycloak realm that is set up by following the steps in docs/authentication/guide.md. Keep this class and that
 * page in sync.
 */
final class KeycloakRealm {
    static final String NAME = "care";
    /** The password of every user, and the secret of every confidential client. */
    static final String SECRET = "only-for-this-test";

    private static final List<String> SCOPES = List.of("cards:read", "cards:write", "emergency:request", "audit:read");
    private static final String PATH = "/" + NAME;

    private final KeycloakServer server;

    /** Creates the realm with its roles and client scopes (Keycloak steps 1 and 2 in docs/authentication/guide.md). */
    KeycloakRealm(KeycloakServer server) {
        this.server = server;
        server.post("", json("{realm: ?, enabled: true}", NAME));
        for (String scope : SCOPES) {
            server.post(PATH + "/roles", JsonObject.of("name", scope));
            assignRole("/client-scopes/" + addClientScope(scope, JsonArray.of()) + "/scope-mappings", scope);
        }
    }

    /**
     * Adds a user, and a group of the same name that has these roles (Keycloak step 3 in
     * docs/authentication/guide.md).
     */
    void addUser(String name, String... roles) {
        String group = server.post(PATH + "/groups", JsonObject.of("name", name));
        Stream.of(roles).forEach(role -> assignRole("/groups/" + group + "/role-mappings", role));
        server.post(PATH + "/users", json("""
                {username: ?, enabled: true, email: ?, firstName: 'Sam', lastName: 'Staff', groups: [?],
                 credentials: [{type: 'password', value: ?}]}
                """, name, name + "@hospital-a.example", name, SECRET));
    }

    /**
     * Adds the OAuth client of the patient record web page (Keycloak steps 4 to 6 in docs/authentication/guide.md).
     */
    void addPageClient(String origin) {
        addPageClient("countersign-records", origin, "/record/");
    }

    /** Adds the OAuth client of a web page. */
    void addPageClient(String client, String origin, String path) {
        String page = origin + path;
        addClient(json("""
                {clientId: ?, publicClient: true, directAccessGrantsEnabled: false,
                 redirectUris: [?], webOrigins: [?], attributes: {'post.logout.redirect.uris': ?},
                 protocolMappers: [?]}
                """, client, page, origin, page, audienceMapper()), SCOPES);
    }

    /** Adds the client of a service that calls hospital-a, and gives these roles to its service account. */
    void addServiceClient(String name, String... roles) {
        String id = addClient(
                json("{clientId: ?, secret: ?, serviceAccountsEnabled: true}", name, SECRET),
                Stream.concat(SCOPES.stream(), Stream.of("for-hospital-a")).toList());
        String account = new JsonObject(server.get(PATH + "/clients/" + id + "/service-account-user")).getString("id");
        Stream.of(roles).forEach(role -> assignRole("/users/" + account + "/role-mappings", role));
    }

    /** Adds a Keycloak client scope that a service can request to get a token with the audience {@code hospital-a}. */
    void addAudienceScope() {
        addClientScope("for-hospital-a", JsonArray.of(audienceMapper()));
    }

    private String addClient(JsonObject client, List<String> optionalScopes) {
        JsonArray builtIn = JsonArray.of("web-origins", "acr", "profile", "roles", "basic", "email");
        client.put("defaultClientScopes", builtIn).put("optionalClientScopes", new JsonArray(optionalScopes));
        return server.post(PATH + "/clients", client);
    }

    private String addClientScope(String name, JsonArray mappers) {
        return server.post(PATH + "/client-scopes", json("""
                {name: ?, protocol: 'openid-connect', attributes: {'include.in.token.scope': 'true'},
                 protocolMappers: ?}
                """, name, mappers));
    }

    private void assignRole(String mappings, String role) {
        server.post(PATH + mappings + "/realm", JsonArray.of(new JsonObject(server.get(PATH + "/roles/" + role))));
    }

    private static JsonObject audienceMapper() {
        return json("""
                {name: 'audience', protocol: 'openid-connect', protocolMapper: 'oidc-audience-mapper',
                 config: {'included.custom.audience': 'hospital-a', 'access.token.claim': 'true'}}
                """);
    }
}
