package health.countersign.accounts.authorization;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds one patient's history from JavaScript-style literals, in which {@code ~} starts a PAS extension's URL. */
abstract class AuthorizationTestBase {
    static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    static final String PAYER = "insurer";
    static final String MRI = "72148";
    static final String CPT = "http://www.ama-assn.org/go/cpt";
    static final String CANCELED =
            "extension:[{url:'~extension-certificationType',valueCodeableConcept:{coding:[{code:'3'}]}}]";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    final List<AuthorizationEntry> entries = new ArrayList<>();
    Instant now = START;

    /** Adds a resource. A field replaces an earlier one with the same name. */
    void add(String author, String type, String id, String defaults, String... fields) {
        String common = "resourceType:'%s',id:'%s',status:'active',created:'%s',".formatted(type, id, now);
        String text = object(common + defaults, fields)
                .replace("~", "http://hl7.org/fhir/us/davinci-pas/StructureDefinition/");
        entries.add(AuthorizationEntry.of(assertDoesNotThrow(() -> MAPPER.readTree(text)), author, now, true));
    }

    void request(String id, String... fields) {
        String marker = concept(AuthorizationResources.MARKER_SYSTEM, AuthorizationResources.MARKER_CODE);
        String defaults = "use:'preauthorization',insurer:{identifier:{value:'%s'}},supportingInfo:[{category:%s}],%s";
        add("hospital", "Claim", id, defaults.formatted(PAYER, marker, items(item(1, MRI, 1))), fields);
    }

    /** Adds a decision, and returns its id. */
    String decide(String request, String... fields) {
        String id = "d" + entries.size();
        String defaults = "use:'preauthorization',outcome:'complete',preAuthRef:'A-1',request:{reference:'Claim/%s'}";
        add(PAYER, "ClaimResponse", id, defaults.formatted(request), fields);
        return id;
    }

    AuthorizationBook book() {
        return new AuthorizationBook(entries, DeadlinePolicy.DEFAULT);
    }

    static Instant day(int days) {
        return START.plus(Duration.ofDays(days));
    }

    static String item(int sequence, String code, int quantity, String... fields) {
        return object(
                "sequence:%d,productOrService:%s,quantity:{value:%d},net:{value:100}"
                        .formatted(sequence, concept(CPT, code), quantity),
                fields);
    }

    static String decided(int sequence, String... fields) {
        return object("itemSequence:" + sequence, fields);
    }

    static String items(String... items) {
        return "item:[" + String.join(",", items) + "]";
    }

    static String action(String code) {
        return "adjudication:[{extension:[{url:'~extension-reviewAction',extension:["
                + "{url:'~extension-reviewActionCode',valueCodeableConcept:" + concept("", code) + "}]}]}]";
    }

    static String prior(String id) {
        return "related:[{relationship:{coding:[{code:'prior'}]},claim:{reference:'Claim/" + id + "'}}]";
    }

    static String concept(String system, String code) {
        return "{coding:[{system:'%s',code:'%s'}]}".formatted(system, code);
    }

    private static String object(String defaults, String... fields) {
        return Stream.concat(Stream.of(defaults), Stream.of(fields)).collect(Collectors.joining(",", "{", "}"));
    }
}
