package health.countersign.gateway.hl7v2;

import static health.countersign.gateway.cda.ExampleDocuments.document;
import static health.countersign.gateway.cda.ExampleDocuments.problem;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.ConfidentialityCodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a document's original gets the labels of its entries in advance, and that the sender is told. */
class InheritedLabelDeliveryTest extends CdaDeliveryTestBase {
    private static final String HIV = problem("", "86406008", "HIV");
    private static final String LABEL = "/meta/security/0/code";

    @ParameterizedTest
    @ValueSource(strings = {"", "?registration=new"})
    void originalIsFirstWrittenWithTheLabelThatItsEntriesWillInherit(String query) {
        respond("/$check-erased", "{'meta':{'security':[{'code':'V'}]}}");

        send(document("", HIV), query);

        assertThat(stored("DocumentReference", LABEL)).containsExactly("V");
    }

    @Test
    void originalGetsTheLabelOfAStoredEntryThatItRepeats() {
        deliver(document("", HIV));
        fixture.service
                .of("P1", "Condition")
                .forEach(entry -> entry.set("meta", ConfidentialityCodes.labeledMeta(entry, "R")));

        deliver(document("", "<title>Problems</title>" + HIV));

        assertThat(stored("DocumentReference", LABEL)).containsExactly("", "R");
    }

    @Test
    void senderIsToldThatTheWholeDocumentIsWithheld() {
        JsonNode report = send(document("<confidentialityCode code='R'/>", HIV));

        assertThat(report.path("attention").toString()).contains("whole document", "withheld");
    }

    @Test
    void statusReportsTheWarningsOfTheServiceWithoutTheFact() {
        String warned = "{'response':{'status':'201','outcome':{'issue':[{'diagnostics':'%1$s',"
                + "'details':{'coding':[{'code':'%1$s'}]}}]}}}";
        respond(
                "/fhir",
                "{'resourceType':'Bundle','entry':[%s,%s]}"
                        .formatted(warned.formatted("label-inherited"), warned.formatted("original-restricted")));

        JsonNode report = send(document("", HIV));

        assertThat(report.path("warnings").toString())
                .contains("repeat a restricted fact", "original-restricted")
                .doesNotContain("HIV");
    }

    private void respond(String path, String json) {
        fixture.service.interceptor.set(context -> {
            if (context.request().path().endsWith(path)) {
                context.response().end(json.replace('\'', '"'));
            } else {
                context.next();
            }
        });
    }
}
