package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the gateway reports to the audit log of the organization's service. */
class MessageAuditTest {
    private final String message = GatewayFixture.message("ADT^A04", "4711");
    private GatewayFixture fixture;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        fixture = new GatewayFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.vertx.close().await();
    }

    private HttpResponse<String> readContent(String token) {
        return fixture.http(
                "GET", "/v1/messages/" + fixture.report(message).path("id").asText() + "/content", "", token);
    }

    private HttpResponse<String> readContent() {
        return readContent(fixture.token("hospital-a", "cards:read"));
    }

    /** Returns the recorded reads of message content, without those of status reports. */
    private List<ObjectNode> contentReads() {
        return List.copyOf(fixture.service.messageReads).stream()
                .filter(read -> !read.path("message").asText().equals("status"))
                .toList();
    }

    /** Delivers a message, and returns the paths that return its status report. */
    private List<String> reportPaths(String sent) throws IOException {
        fixture.deliver(sent);
        return List.of(
                "/v1/messages?state=delivered",
                "/v1/messages/" + fixture.report(sent).path("id").asText(),
                "/v1/trace/" + GatewayFixture.controlId(sent));
    }

    @Test
    void onlyStaffWhoReadAllResourcesReadARestrictedMessage() throws IOException {
        String restricted = GatewayFixture.message("ADT^A04", "4711", "DG1|1||F32.1^Depression^I10|||F||||||||||||Y");
        List<String> paths = new ArrayList<>(reportPaths(restricted));
        String content = paths.get(1) + "/content";
        paths.add(content);
        List<String> limitedTokens = List.of(
                fixture.patientToken("patient/*.read"),
                fixture.guardianToken("patient/*.read"),
                fixture.guardianToken("cards:read"),
                fixture.token("hospital-a", "user/Patient.rs"),
                fixture.token("hospital-a", "user/*.rs?category=laboratory"));

        assertThat(fixture.service.of("4711", "Condition"))
                .singleElement()
                .satisfies(condition -> assertThat(
                                condition.at("/meta/security/0/code").asText())
                        .isEqualTo("R"));
        for (String path : paths) {
            assertThat(limitedTokens)
                    .as(path)
                    .map(token -> fixture.http("GET", path, "", token).statusCode())
                    .containsOnly(403);
        }
        assertThat(fixture.http("GET", content, "").body()).isEqualTo(restricted);
    }

    @Test
    void recordsEachReadOfAStatusReportButNotOfAnEmptyList() throws IOException {
        List<String> paths = reportPaths(message);
        String token = fixture.token("hospital-a", "cards:read");
        fixture.service.messageReads.clear();

        fixture.http("GET", "/v1/messages?state=refused", "", token);
        paths.forEach(path -> fixture.http("GET", path, "", token));

        assertThat(fixture.service.messageReads).hasSameSizeAs(paths).allSatisfy(read -> {
            assertThat(read.path("authorization").asText()).isEqualTo("Bearer " + token);
            assertThat(read.path("message").asText()).isEqualTo("status");
            assertThat(read.path("identifiers")).extracting(JsonNode::asText).contains("urn:oid:2.999.1|4711");
        });
    }

    @Test
    void recordsTheStatusReportThatAResendReturns() {
        fixture.http("POST", "/v1/messages?format=care", "MSH|broken");
        String id = StubService.json(fixture.http("GET", "/v1/messages", "").body())
                .at("/messages/0/id")
                .asText();
        fixture.service.messageReads.clear();

        assertThat(fixture.http("POST", "/v1/messages/" + id + "/resend", message)
                        .body())
                .contains("|4711");

        assertThat(fixture.service.messageReads)
                .singleElement()
                .satisfies(read -> assertThat(read.path("identifiers"))
                        .extracting(JsonNode::asText)
                        .contains("urn:oid:2.999.1|4711"));
    }

    @Test
    void unrecordedStatusReportOmitsThePatient() throws IOException {
        List<String> paths = reportPaths(message);
        assertThat(paths)
                .allSatisfy(path -> assertThat(fixture.http("GET", path, "").body())
                        .contains("|4711", "Patient/")
                        .doesNotContain("withheld"));

        fixture.service.unavailable.set(true);

        assertThat(paths)
                .allSatisfy(path -> assertThat(fixture.http("GET", path, "").body())
                        .contains("delivered", "withheld")
                        .doesNotContain("|4711", "Patient/"));
    }

    @Test
    void recordsReadWithTheUsersOwnTokenAndThePatientsIdentifier() throws IOException {
        fixture.deliver(message);
        String token = fixture.token("hospital-a", "cards:read");

        assertThat(readContent(token).body()).isEqualTo(message);

        assertThat(contentReads()).hasSize(1);
        JsonNode read = contentReads().get(0);
        assertThat(read.path("authorization").asText()).isEqualTo("Bearer " + token);
        assertThat(read.path("identifiers")).extracting(JsonNode::asText).contains("urn:oid:2.999.1|4711");
        assertThat(readContent(fixture.token("hospital-a", "patient/*.read")).statusCode())
                .isEqualTo(403);
    }

    @Test
    void unrecordedReadIsDenied() throws IOException {
        fixture.deliver(message);
        assertThat(readContent().body()).isEqualTo(message);

        fixture.service.unavailable.set(true);

        assertThat(readContent().statusCode()).isEqualTo(503);
        fixture.service.unavailable.set(false);
        fixture.service.messageReadStatus.set(404);
        assertThat(readContent().statusCode()).isEqualTo(503);
        assertThat(fixture.report(message).path("history").findValuesAsText("action"))
                .containsExactly("read");
    }

    @Test
    void readThatTheServiceForbidsIsDenied() throws IOException {
        fixture.deliver(message);
        fixture.service.messageReadStatus.set(403);

        assertThat(readContent().statusCode()).isEqualTo(403);
    }

    @Test
    void recordsReadOfAnUnreadableClaimFile() {
        fixture.http("POST", "/v1/messages?format=x12", "ISA*broken");
        String id = StubService.json(fixture.http("GET", "/v1/messages", "").body())
                .at("/messages/0/id")
                .asText();

        assertThat(fixture.http("GET", "/v1/messages/" + id + "/content", "").body())
                .isEqualTo("ISA*broken");
        assertThat(contentReads()).map(read -> read.path("message").asText()).containsExactly(id);
    }

    @Test
    void writesNameTheEndpointAndTheUserIfThereIsOne() throws IOException {
        fixture.deliver(message);
        String posted = GatewayFixture.message("ADT^A04", "4712");
        fixture.http("POST", "/v1/messages?format=care", posted);
        fixture.await(posted, "delivered");

        assertThat(fixture.service.senders).containsExactly("care", "clerk via care");
    }
}
