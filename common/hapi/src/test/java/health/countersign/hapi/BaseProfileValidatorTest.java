package health.countersign.hapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.fhir.ValidationIssue;
import health.countersign.fhir.ValidationIssue.Severity;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("campaign")
class BaseProfileValidatorTest {
    private static Vertx vertx;
    private static BaseProfileValidator validator;

    @BeforeAll
    static void start() {
        vertx = Vertx.vertx();
        validator = await(BaseProfileValidator.start(vertx, 1, 1));
    }

    @AfterAll
    static void stop() {
        await(validator.close());
        await(vertx.close());
    }

    @Test
    void invariantsAndCodesAreChecked() {
        byte[] withoutName = patient("'contact':[{'gender':'male'}]");
        byte[] married = patient("'maritalStatus':{'coding':["
                + "{'system':'http://terminology.hl7.org/CodeSystem/v3-MaritalStatus','code':'rather'}]}");

        assertThat(errors(withoutName)).containsExactly("Patient.contact[0]");
        assertThat(errors(married)).containsExactly("Patient.maritalStatus");
    }

    @Test
    void reportsRecommendationsAsWarnings() {
        List<ValidationIssue> issues = await(validator.check(patient("'active':true")));

        assertThat(issues).extracting(ValidationIssue::severity).containsOnly(Severity.WARNING);
    }

    @Test
    void reportsStructureErrorsFirst() {
        assertThat(errors(patient("'meta':[{'versionId':'1'}],'contact':[{'gender':'male'}]")))
                .containsExactly("Patient.meta");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{\"resourceType\":\"Patient\"} {}", "{\"id\":\"a\",\"id\":\"b\"}"})
    void reportsIssueForInputThatIsNotAResource(String text) {
        assertThat(errors(text.getBytes(UTF_8))).containsExactly("Resource");
    }

    @Test
    void acceptsConditionalReference() {
        assertThat(errors(patient("'generalPractitioner':[{'reference':'Practitioner?identifier=a|\\\\b'}]")))
                .isEmpty();
    }

    @Test
    void rejectsWhenQueueIsFullAndFinishesAcceptedWorkOnClose() {
        BaseProfileValidator small = await(BaseProfileValidator.start(vertx, 1, 2));
        byte[] patient = patient("'active':true");
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> release = new CompletableFuture<>();
        Future<Void> busy = small.submit(() -> {
            started.complete(null);
            return release.join();
        });
        started.join();

        List<Future<List<ValidationIssue>>> accepted = List.of(small.check(patient), small.check(patient));
        Future<List<ValidationIssue>> refused = small.check(patient);
        Future<Void> end = small.close();
        Future<List<ValidationIssue>> late = small.check(patient);
        release.complete(null);
        await(end);

        await(busy);
        assertThat(accepted).allSatisfy(result -> assertThat(await(result)).isNotEmpty());
        assertThat(refused.cause())
                .isInstanceOf(RejectedExecutionException.class)
                .hasMessage("the FHIR validation queue is full");
        assertThat(late.cause())
                .isInstanceOf(RejectedExecutionException.class)
                .hasMessage("the FHIR validator has been shut down");
    }

    @Test
    void makesNoNetworkRequests() {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = await(vertx.createHttpServer()
                .requestHandler(request -> {
                    requests.incrementAndGet();
                    request.response().setStatusCode(404).end();
                })
                .listen(0, "127.0.0.1"));
        String url = "http://127.0.0.1:" + server.actualPort();

        await(validator.check(patient(("'meta':{'profile':['%1$s/StructureDefinition/a']},"
                        + "'extension':[{'url':'%1$s/b','valueString':'b'}],"
                        + "'generalPractitioner':[{'reference':'%1$s/Practitioner/c'}],"
                        + "'maritalStatus':{'coding':[{'system':'%1$s/CodeSystem/d','code':'d'}]}")
                .formatted(url))));

        assertThat(requests).hasValue(0);
        await(server.close());
    }

    private static List<String> errors(byte[] resource) {
        return await(validator.check(resource)).stream()
                .filter(ValidationIssue::isError)
                .map(ValidationIssue::expression)
                .toList();
    }

    private static byte[] patient(String fields) {
        return "{'resourceType':'Patient',%s}"
                .formatted(fields)
                .replace('\'', '"')
                .getBytes(UTF_8);
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
