package health.countersign.fhirapi.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.StructureValidator;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the HTTP exchange of an export, including the requests of Inferno's Bulk Data test kit for version 2.0.0. */
@Tag("campaign")
class BulkExportProtocolTest extends BulkExportFixture {
    private static final String[] KICK_OFF = {"accept", "application/fhir+json", "prefer", "respond-async"};
    private static final String IG = "http://hl7.org/fhir/uv/bulkdata/";

    private Client client;

    @BeforeEach
    void createRecords() {
        write(A, open("ana"), observation("sodium", "ana", "laboratory"));
        write(A, open("bob"), observation("pulse", "bob", "vital-signs"));
        client = client(A);
        expect(
                201,
                client.putGroup(
                        "all", "{'entity':{'reference':'Patient/ana'}},{'entity':{'reference':'Patient/bob'}}"));
    }

    @Test
    void passesInfernoRequestsAtEachLevel() {
        for (String url : List.of("$export", "Patient/$export", "Group/all/$export")) {
            expect(401, new Client(client.baseUrl(), "").get(url, KICK_OFF));
            assertCompleteExport(url);
            for (String query : List.of(
                    "",
                    "?_outputFormat=application%2Ffhir%2Bndjson",
                    "?_outputFormat=application%2Fndjson",
                    "?_outputFormat=ndjson",
                    "?_since=2026-01-01T00%3A00%3A00.000%2B00%3A00")) {
                String status = client.kickOff(url + query, KICK_OFF);
                expect(202, client.send("DELETE", status, "", "accept", "application/json"));
                JsonNode outcome = tree(expect(404, client.get(status, "accept", "application/json")));
                assertThat(outcome.path("resourceType").asText()).isEqualTo("OperationOutcome");
                assertThat(StructureValidator.r4().check(outcome)).isEmpty();
            }
        }
    }

    private void assertCompleteExport(String url) {
        String status = client.kickOff(url, KICK_OFF);
        Export export = client.await(status);
        JsonNode manifest = export.manifest();
        assertThat(client.get(status, "accept", "application/json").headers().firstValue("content-type"))
                .hasValue("application/json");
        assertThat(manifest.fieldNames())
                .toIterable()
                .containsExactly("transactionTime", "request", "requiresAccessToken", "output", "error");
        assertThat(manifest.path("request").asText()).isEqualTo(client.baseUrl() + "/" + url);
        assertThat(manifest.path("requiresAccessToken").booleanValue()).isTrue();
        assertThat(manifest.path("output").findValuesAsText("type")).containsExactly("Patient", "Observation");
        for (JsonNode file : manifest.path("output")) {
            String address = file.path("url").asText();
            expect(401, new Client(client.baseUrl(), "").get(address, "accept", "application/fhir+ndjson"));
            HttpResponse<String> download = client.get(address, "accept", "application/fhir+ndjson");
            assertThat(download.headers().firstValue("content-type")).hasValue("application/fhir+ndjson");
            assertThat(download.body().lines().map(BulkExportFixture::tree))
                    .hasSize(2)
                    .allMatch(resource -> resource.path("resourceType").equals(file.path("type")))
                    .allMatch(
                            resource -> StructureValidator.r4().check(resource).isEmpty());
        }
        assertThat(client.get(manifest.at("/output/1/url").asText()).body()).contains("5.40");
    }

    @Test
    void declaresExportOnlyIfEnabled() {
        Client disabled = new Client(serve(A, false), client.token());
        JsonNode statement = tree(client.get("metadata").body());

        assertThat(statement.at("/instantiates/0").asText()).isEqualTo(IG + "CapabilityStatement/bulk-data");
        assertThat(statement.findValuesAsText("definition"))
                .contains(
                        IG + "OperationDefinition/export",
                        IG + "OperationDefinition/patient-export",
                        IG + "OperationDefinition/group-export");
        assertThat(StructureValidator.r4().check(statement)).isEmpty();
        assertThat(disabled.get("metadata").body()).doesNotContain("bulkdata", "\"Group\"");
        assertThat(expect(400, disabled.get("$export"))).contains("fhir.bulk-export");
        assertThat(expect(404, disabled.get("Group/all"))).contains("type-unsupported");
    }

    @Test
    void appliesParametersOfUrlAndBody() {
        HttpResponse<String> posted = client.send("POST", "Patient/%24export", """
                {'resourceType':'Parameters','parameter':[{'name':'_type','valueString':'Patient'}]}""");
        String filters = "$export?_type=Observation&_typeFilter=Observation%3Fcategory%3Dexam,laboratory";

        assertThat(client.await(posted.headers().firstValue("content-location").orElseThrow())
                        .labels())
                .containsExactlyInAnyOrder("ana", "bob");
        assertThat(client.export(filters).labels()).containsExactly("sodium");
        assertThat(client.export(filters + ",Observation%3Fcategory%3Dvital-signs")
                        .labels())
                .containsExactlyInAnyOrder("sodium", "pulse");
        assertThat(client.export("$export?_since=2000-01-01T00:00:00+01:00&_outputFormat=application/fhir+ndjson")
                        .labels())
                .hasSize(4);
    }

    @Test
    void rejectsUnsupportedParametersUnlessLenient() {
        for (String query : List.of(
                "_type=Patient,Basic",
                "_elements=id",
                "_typeFilter=Patient%3Ffamily%3Dana",
                "_typeFilter=Observation%3Fpatient%3Dana",
                "_typeFilter=Observation")) {
            expect(400, client.get("$export?" + query));
            Export export = client.export("$export?" + query, "prefer", "respond-async, handling=lenient");
            assertThat(export.warnings()).containsExactly("parameter-ignored");
            assertThat(export.manifest().path("request").asText()).doesNotContain("ana");
        }
        for (String query : List.of("_type=Basic", "_type=", "_since=soon", "_outputFormat=csv")) {
            expect(400, client.get("$export?" + query, "prefer", "handling=lenient"));
        }
        expect(400, client.get("$export", "x-purpose-of-use", "HRESCH: for Ana"));
        expect(404, client.get("Group/none/$export"));
    }

    @Test
    void jobIsServedByEveryReplicaToItsClientOnlyUntilItExpires() {
        String status = client.kickOff("$export");
        String path = status.substring(client.baseUrl().length() + 1);
        Client other = client(A, "somebody-else", SYSTEM);

        expect(403, client(A, "warehouse", "system/Patient.rs").get(status));
        assertThat(new Client(serve(A, true), client.token()).await(path).labels())
                .hasSize(4);
        expect(404, other.get(status));
        expect(404, other.get(status + "/Patient.ndjson"));
        expect(404, other.send("DELETE", status, ""));
        expect(404, client.get(status + "/Condition.ndjson"));
        expect(403, client(A, "warehouse", "system/Patient.rs").get(status + "/Observation.ndjson"));
        clockOffset = Duration.ofHours(25);
        expect(404, client.get(status + "/Patient.ndjson"));
    }
}
