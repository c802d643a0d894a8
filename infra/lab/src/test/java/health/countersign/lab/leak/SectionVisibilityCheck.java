package health.countersign.lab.leak;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.client.Response;
import health.countersign.domain.Citation;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import health.countersign.lab.attack.ConsortiumClients;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that each organization has exactly the card sections that it is allowed to read, and only the claims in
 * which it has a part. The check covers both API responses and the organization's files on disk.
 */
public final class SectionVisibilityCheck {
    private static final String LEAVES = "type,id,code,period,encounter,patient";

    private final ConsortiumDocument document;
    private final CanaryBundle bundle;

    public SectionVisibilityCheck(ConsortiumDocument document, CanaryBundle bundle) {
        this.document = document;
        this.bundle = bundle;
    }

    /**
     * Asserts that the files in each organization's folder contain data from the card sections that the organization
     * may read, and from no other sections.
     */
    public void assertFiles(ConsortiumDirectoryLayout files) throws IOException {
        assertThat(organizations()).anyMatch(reader -> !forbiddenTexts(reader).isEmpty());
        for (OrganizationId reader : organizations()) {
            assertThat(new CanaryScanner(forbiddenTexts(reader)).findInFiles(files.organization(reader)))
                    .as("texts that %s may not read, in its files", reader)
                    .isEmpty();
            for (Section section : readableSections(reader)) {
                assertThat(new CanaryScanner(bundle.texts(section)).findInFiles(files.organization(reader)))
                        .as("texts of %s in files of %s", section, reader)
                        .isNotEmpty();
            }
        }
    }

    /**
     * Asserts that each organization receives only the card sections that it is allowed to read, no matter which
     * organization's service it calls.
     */
    public void assertResponses(ConsortiumClients clients) {
        for (OrganizationId reader : organizations()) {
            List<Buffer> bodies = new ArrayList<>();
            for (String card : cards(clients, reader)) {
                bodies.addAll(cardResponses(clients, reader, card));
            }
            CanaryScanner forbidden = new CanaryScanner(forbiddenTexts(reader));
            assertThat(bodies)
                    .as("answers to %s", reader)
                    .isNotEmpty()
                    .allSatisfy(body -> assertThat(forbidden.find(body.getBytes()))
                            .as("a text that %s may not read", reader)
                            .isEmpty());
            assertCovered(clients, reader);
            for (Section section : readableSections(reader)) {
                CanaryScanner wanted = new CanaryScanner(bundle.texts(section));
                assertThat(bodies)
                        .as("texts of %s that %s reads", section, reader)
                        .anyMatch(body -> wanted.find(body.getBytes()).isPresent());
            }
        }
    }

    /**
     * Asserts that each entry of a card has a canary (a unique marker value) in every field, because a field without a
     * canary could leak undetected.
     */
    private void assertCovered(ConsortiumClients clients, OrganizationId reader) {
        int checked = 0;
        for (String card : cards(clients, reader)) {
            JsonObject sections =
                    get(clients, reader, reader, "/v1/cards/" + card).json().getJsonObject("sections");
            for (JsonObject resource : resources(sections)) {
                if (bundle.has(resource)) {
                    checked++;
                    assertThat(bundle.uncovered(resource))
                            .as("fields without a canary in a %s", resource.getString("resourceType"))
                            .isEmpty();
                }
            }
        }
        assertThat(checked).as("entries that %s reads", reader).isPositive();
    }

    private static List<JsonObject> resources(JsonObject sections) {
        return sections.fieldNames().stream()
                .flatMap(name -> sections.getJsonObject(name).getJsonArray("entries").stream())
                .map(entry -> ((JsonObject) entry).getJsonObject("resource"))
                .toList();
    }

    private List<Buffer> cardResponses(ConsortiumClients clients, OrganizationId reader, String card) {
        List<Buffer> bodies = new ArrayList<>();
        Stream.of("", "/history", "/reads")
                .map(route -> get(clients, reader, reader, "/v1/cards/" + card + route))
                .forEach(reply -> bodies.add(reply.body()));
        JsonObject history = get(clients, reader, reader, "/v1/cards/%s/history".formatted(card))
                .json();
        for (Object each : history.getJsonArray("changes")) {
            JsonObject change = (JsonObject) each;
            String id = change.getString("change");
            OrganizationId author = new OrganizationId(change.getString("author"));
            bodies.add(get(clients, reader, reader, "/v1/proposals/" + id).body());
            String citation = "/v1/cards/%s/changes/%s/citation?entry=0&fields=".formatted(card, id);
            Response leaves = get(clients, author, reader, citation + LEAVES);
            Response content = get(clients, author, reader, citation + "content");
            Section section = Section.of(change.getString("section"));
            boolean reads = document.reads(reader, section);
            boolean bills = document.writes(reader, Section.BILLING);
            if (section.holdsClaims()) {
                // A change with an audience is never cited. Only a service's own users get its content, for an export.
                int withheld = reads || bills ? 404 : 403;
                assertStatus(leaves, withheld);
                assertStatus(content, reader.equals(author) ? 200 : withheld);
            } else {
                // The request names no billed visit, so a billing office gets only Encounters.
                assertStatus(leaves, reads || (bills && startsWithVisit(clients, author, card, id)) ? 200 : 403);
                assertStatus(content, reads ? 200 : 403);
            }
            bodies.addAll(List.of(leaves.body(), content.body()));
        }
        return bodies;
    }

    private static void assertStatus(Response response, int status) {
        assertThat(response.status()).as(response.problem().toString()).isEqualTo(status);
    }

    private static boolean startsWithVisit(
            ConsortiumClients clients, OrganizationId author, String card, String change) {
        String path = "/v1/cards/%s/changes/%s/citation?entry=0&fields=type".formatted(card, change);
        Object tree =
                StrictJson.read(get(clients, author, author, path).body().getBytes(), JsonLimits.ofBytes(1_000_000));
        return Citation.of(tree).value(0, DisclosableField.TYPE).equals(Optional.of("Encounter"));
    }

    private static List<String> cards(ConsortiumClients clients, OrganizationId reader) {
        return get(clients, reader, reader, "/v1/cards?limit=999").json().getJsonArray("cards").stream()
                .map(String::valueOf)
                .toList();
    }

    private static Response get(ConsortiumClients clients, OrganizationId owner, OrganizationId caller, String path) {
        return clients.members().of(owner, caller).get(path).await();
    }

    private List<OrganizationId> organizations() {
        return document.organizations().stream()
                .map(organization -> organization.id())
                .toList();
    }

    private boolean reads(OrganizationId reader, Section section) {
        return document.reads(reader, section) && !new ClaimAudience(document).excludes(reader, section);
    }

    private List<Section> readableSections(OrganizationId reader) {
        return Stream.of(Section.values())
                .filter(section -> reads(reader, section))
                .filter(section -> !bundle.texts(section).isEmpty())
                .toList();
    }

    private List<String> forbiddenTexts(OrganizationId reader) {
        return Stream.of(Section.values())
                .filter(section -> !reads(reader, section))
                .flatMap(section -> bundle.texts(section).stream())
                .toList();
    }
}
