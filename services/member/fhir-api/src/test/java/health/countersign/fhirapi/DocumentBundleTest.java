package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleResponseEntryBuilder;
import health.countersign.member.label.LabelNotice;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends Bundles of type {@code document} to an in-memory consortium. */
class DocumentBundleTest {
    private static final String RESTRICTED = "'meta':{'security':[{'code':'R'}]},";
    private static final String DOCUMENT = """
            {'resourceType':'Bundle','type':'document','identifier':{'value':'7'},'signature':{'data':'AA=='},'entry':[
             {'fullUrl':'https://ehr.example/Composition/c','link':[],'resource':{'resourceType':'Composition',
              'status':'final','type':{'text':'Summary'},'subject':{'reference':'Patient/p'},'date':'2026-01-01',
              'author':[{'reference':'Practitioner/d'}],'title':'Summary',
              'section':[{'entry':[{'reference':'Condition/m'}]}]}},
             {'fullUrl':'https://ehr.example/Patient/p','resource':{'resourceType':'Patient',
              'name':[{'family':'Weber','given':['Ida']}],'birthDate':'1970-03-04'}},
             {'fullUrl':'https://ehr.example/Practitioner/d','resource':{'resourceType':'Practitioner',
              'name':[{'family':'Roth'}]}},
             {'fullUrl':'https://ehr.example/Condition/m','resource':{'resourceType':'Condition',
              'subject':{'reference':'Patient/p'},'code':{'text':'Migraine'}}}]}
            """;

    @TempDir
    private Path directory;

    @AutoClose
    private BundleTestDriver driver;

    @BeforeEach
    void open() throws Exception {
        driver = new BundleTestDriver(directory);
    }

    private BundleRequest read(String document) {
        return BundleRequest.read(
                driver.sender("hospital-a"), document.replace('\'', '"').getBytes(UTF_8));
    }

    private void assertRejected(String document, String detail) {
        assertThatThrownBy(() -> read(document))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        failure -> assertThat(failure.problem().detail()).contains(detail));
    }

    @Test
    void storesEveryResourceOnceAndKeepsTheOtherElementsInTheOriginal() {
        BundleRequest document = read(DOCUMENT);

        assertThat(driver.send(document)).hasSize(4).containsOnly("written");
        assertThat(driver.send(document)).hasSize(4).containsOnly("200 unchanged");

        assertThat(driver.stored("hospital-b"))
                .containsExactly("Composition v1", "Condition v1", "Patient v1", "Practitioner v1");
        assertThat(document.document().orElseThrow().content().array())
                .asString(UTF_8)
                .isEqualTo(DOCUMENT.replace('\'', '"'));
    }

    @Test
    void rejectsMalformedDocument() {
        assertRejected("{'resourceType':'Bundle','type':'document'}", "must be a Composition");
        assertRejected(DOCUMENT.replace("'resourceType':'Condition',", ""), "Bundle.entry[3] must have a resource");
    }

    @Test
    void labelsEveryClinicalResourceOfARestrictedDocument() {
        String marked = DOCUMENT.replace("'status':'final',", "'status':'final','confidentiality':'R',");

        assertThat(labels(read(marked))).containsExactly("R", "", "", "R");
        assertThat(labels(read(DOCUMENT.replace("'identifier':", RESTRICTED + "'identifier':"))))
                .containsExactly("R", "", "", "R");
        assertThat(labels(read(marked.replace("'code':{", RESTRICTED.replace('R', 'V') + "'code':{"))))
                .containsExactly("R", "", "", "V");
    }

    @Test
    void originalGetsTheLabelOfAStoredResourceAndBelongsToOnePatient() {
        List<String> own = store(DOCUMENT.replace("'code':{", RESTRICTED + "'code':{"));
        List<String> other =
                store(DOCUMENT.replace("ehr.example", "other.example").replace("Weber", "Lang"));

        assertThat(labels(guardedOriginal(own))).containsExactly("R");
        assertThat(labels(guardedOriginal(other))).containsExactly("");
        assertThat(guardedOriginal(List.of(own.get(0), other.get(0)))
                        .entries()
                        .get(0)
                        .rejection())
                .isPresent();
    }

    @Test
    void pendingOriginalIsReportedAsPendingEvenIfItHasALabelWarning() {
        ObjectNode pending = BundleResponseEntryBuilder.withNotices(
                entryResponse("202 Accepted", "/v1/proposals/ab"),
                List.of(new LabelNotice(
                        LabelInheritance.ORIGINAL_CODE, "The original got the label R.", List.of(), List.of())));

        assertThat(warningsAfterWritingOriginal(pending))
                .containsExactly(
                        "The original got the label R.",
                        "The original document is not stored. Its change is still pending. To keep waiting, send the"
                                + " document again.");
    }

    @Test
    void refusedOriginalIsReportedWithItsError() {
        ObjectNode refused = BundleResponseEntryBuilder.refused(
                Problem.of(403, "forbidden", "Forbidden", "The token cannot write a DocumentReference."));

        assertThat(warningsAfterWritingOriginal(refused))
                .containsExactly("The original document is not stored. The token cannot write a DocumentReference.");
    }

    /** Returns the warnings for a document whose resources are stored, and whose original gets the given response. */
    private List<String> warningsAfterWritingOriginal(ObjectNode original) {
        BundleRequest document = read(DOCUMENT);
        Map<Integer, ObjectNode> stored = new HashMap<>();
        for (BundleRequest.Entry entry : document.entries()) {
            stored.put(stored.size(), entryResponse("201 Created", entry.type() + "/a/_history/1"));
        }
        Vertx vertx = Vertx.vertx();
        try {
            StoreExecutor store = new StoreExecutor(
                    vertx,
                    "hospital-a",
                    driver.consortium().member("hospital-a").database());
            return new DocumentOriginalWriter(store, request -> Future.succeededFuture(original))
                    .write(document, stored)
                    .await()
                    .get(0)
                    .findValuesAsText("diagnostics");
        } finally {
            vertx.close().await();
        }
    }

    private static ObjectNode entryResponse(String status, String location) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.putObject("response").put("status", status).put("location", location);
        return entry;
    }

    /** Imports a document, and returns the names of its stored resources. */
    private List<String> store(String document) {
        List<String> names = driver.plan(read(document)).writes().values().stream()
                .map(write -> write.entry().name())
                .toList();
        assertThat(driver.send(read(document)))
                .allMatch(result -> result.equals("written") || result.startsWith("200 label-contained"));
        return names;
    }

    private BundleRequest guardedOriginal(List<String> names) {
        BundleRequest original = BundleRequest.read(
                driver.sender("hospital-a"),
                read(DOCUMENT).document().orElseThrow().originalBundle(names));
        return driver.consortium()
                .member("hospital-a")
                .read(session -> new DocumentOriginalGuard(new ResourceRepository(session)).apply(original));
    }

    private static Stream<String> labels(BundleRequest request) {
        return request.entries().stream()
                .map(entry -> ConfidentialityCodes.ofResource(FhirJsonCodec.read(entry.body()))
                        .orElse(""));
    }
}
