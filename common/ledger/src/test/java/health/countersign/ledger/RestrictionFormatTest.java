package health.countersign.ledger;

import static health.countersign.ledger.TestEpoch.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Amendment;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Header;
import health.countersign.domain.MalformedException;
import health.countersign.json.JsonLimits;
import health.countersign.json.StrictJson;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the encoding of version 3 headers and version 2 amendments. */
class RestrictionFormatTest {
    private static final RestrictedLaneFixture CHANGES = new RestrictedLaneFixture(LedgerConsortiumFixture.card(1));
    private static final Header RESTRICTED = CHANGES.restricted().header();
    private static final Header EXCLUSION = CHANGES.exclusion().header();
    private static final Amendment HIDING = SECOND.amend().hidingWithheld().agreed();

    @Test
    void newFieldsSurviveARoundTrip() {
        assertThat(Header.of(RESTRICTED.tree())).isEqualTo(RESTRICTED);
        assertThat(Header.of(EXCLUSION.tree())).isEqualTo(EXCLUSION);
        assertThat(Amendment.of(HIDING.tree())).isEqualTo(HIDING);
        assertThat(HIDING.tree()).containsEntry("v", 2L).containsEntry("withheld", "hidden");
        assertThat(HIDING.fingerprint()).isNotEqualTo(SECOND.amend().agreed().fingerprint());
    }

    @Test
    void encodingWithoutNewFieldsIsUnchanged() {
        Header withReaders =
                CHANGES.change(Map.of("v", 2L, "readers", List.of("pharmacy"))).header();

        assertThat(withReaders.tree()).containsEntry("v", 2L).doesNotContainKeys("audience", "restrictions");
        assertThat(SECOND.amendment().tree())
                .containsEntry("v", 1L)
                .containsOnlyKeys("v", "document", "ledger", "forms", "contacts", "signatures");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            "v":3;                   "v":2
            "v":3;                   "v":4
            "level":"V";             "level":"N"
            "level":"V";             "level":"V","more":1
            ["clinic","hospital-a"]; ["clinic"]
            ["clinic","hospital-a"]; ["hospital-a","clinic"]
            "key":";                 "key":"0
            "section":"medical";     "section":"identity"
            "v":3;                   "v":3,"restrictions":[]
            "v":3;                   "v":3,"erasure":{"card":false,"others":[]}
            """)
    void rejectsMalformedAudience(String valid, String invalid) {
        Object tree = edit(RESTRICTED.tree(), valid, invalid);

        assertThatThrownBy(() -> Header.of(tree)).isInstanceOf(MalformedException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            "v":3;               "v":1
            "from":0;            "from":-1
            "from":0;            "from":253402300800000
            253402300800000;     253402300800001
            "touch":"c;          "touch":"d
            ["hospital-b"];      ["hospital-b","hospital-b"]
            "section":"consent"; "section":"medical"
            """)
    void rejectsMalformedRestriction(String valid, String invalid) {
        Object tree = edit(EXCLUSION.tree(), valid, invalid);

        assertThatThrownBy(() -> Header.of(tree)).isInstanceOf(MalformedException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            "withheld":"hidden";       "withheld":"announced"
            "v":2,"withheld":"hidden"; "v":2
            "v":2,"withheld":"hidden"; "v":1,"withheld":"hidden"
            """)
    void rejectsMalformedAmendment(String valid, String invalid) {
        Object tree = edit(HIDING.tree(), valid, invalid);

        assertThatThrownBy(() -> Amendment.of(tree)).isInstanceOf(MalformedException.class);
    }

    private static Object edit(Map<String, Object> tree, String valid, String invalid) {
        String text = CanonicalJson.text(tree);
        assertThat(text).contains(valid);
        return StrictJson.read(text.replace(valid, invalid).getBytes(UTF_8), JsonLimits.BODY);
    }
}
