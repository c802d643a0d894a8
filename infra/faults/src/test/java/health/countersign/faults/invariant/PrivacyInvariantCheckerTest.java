package health.countersign.faults.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import health.countersign.faults.invariant.LedgerLane.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the privacy checks on a card with two parties. A third organization, the clinic, can read the card for a while
 * through patient consent.
 */
class PrivacyInvariantCheckerTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String GROUP = "'group':['one','two'],'commitment':";

    @TempDir
    Path folder;

    private final List<Change> ledger = new ArrayList<>();
    private final List<String> views = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    @BeforeEach
    void grantAndRevokeConsent() throws IOException {
        commit("before", "'section':'medical'");
        commit("given", "'section':'consent','readers':['clinic']");
        commit("ended", "'section':'consent','readers':['clinic']");
        commit("after", "'section':'medical'");
    }

    @Test
    void aFormerReaderKeepsWhatItHasRead() throws IOException {
        shows("ward", "text-before text-after", "");
        shows("clinic", "text-before", "");
        shows("insurer", "", "");
        receives("clinic", "ended");
        receives("lab", "after");

        assertThat(invariants()).isEmpty();
    }

    @Test
    void detectsEntryShownAfterConsentEnded() throws IOException {
        shows("clinic", "text-before text-after", "");

        assertThat(invariants()).containsExactly("I12");
    }

    @Test
    void detectsEntryShownToNonReader() throws IOException {
        shows("insurer", "text-before", "");

        assertThat(invariants()).containsExactly("I12");
    }

    @Test
    void anEventAfterTheEndOfAConsentIsFound() throws IOException {
        receives("clinic", "after");

        assertThat(invariants()).containsExactly("I12");
    }

    @Test
    void detectsAuthorMissingItsOwnEntry() throws IOException {
        shows("ward", "text-before", "");

        assertThat(invariants()).containsExactly("I4");
    }

    @Test
    void acceptsErasureWithAllReceipts() throws IOException {
        erase("medical", false);
        shows("ward", "", "clinic lab ward");
        shows("clinic", "", "clinic lab ward");
        receives("clinic", "erasure");

        assertThat(invariants()).isEmpty();
    }

    @Test
    void detectsEntryShownAfterErasure() throws IOException {
        erase("medical", false);
        shows("clinic", "text-before", "clinic lab ward");

        assertThat(invariants()).containsExactly("I13");
    }

    @Test
    void onlyTheErasureOfACardErasesOtherSections() throws IOException {
        erase("consent", false);
        shows("clinic", "text-before", "clinic lab ward");
        assertThat(invariants()).isEmpty();

        erase("identity", true);
        assertThat(invariants()).containsExactly("I13");
    }

    @Test
    void aMissingReceiptIsFound() throws IOException {
        erase("medical", false);
        shows("ward", "", "lab ward");

        assertThat(invariants()).containsExactly("I14");
    }

    @Test
    void detectsPartiallyCommittedGroup() throws IOException {
        commit("first", GROUP + "'one'");
        assertThat(invariants()).containsExactly("I15");

        commit("second", GROUP + "'two'");
        assertThat(invariants()).isEmpty();

        Change second = ledger.remove(ledger.size() - 1);
        ledger.add(new Change(second.id(), "a later one", second.header(), second.approvals()));
        assertThat(invariants()).containsOnly("I15");
    }

    private void erase(String section, boolean card) throws IOException {
        commit("erasure", "'section':'%s','erasure':{'card':%s,'others':['clinic']}".formatted(section, card));
    }

    private void commit(String id, String fields) throws IOException {
        String header = "{'card':'c','author':'ward','parties':['lab','ward'],%s}".formatted(fields);
        String approvals = id.equals("erasure") ? "[['clinic'],['lab']]" : "[['lab']]";
        ledger.add(new Change(id, "t", JSON.readTree(json(header)), JSON.readTree(json(approvals))));
    }

    private void shows(String organization, String texts, String receipts) {
        String signed = Stream.of(receipts.split(" "))
                .map("{'organization':'%s'}"::formatted)
                .collect(Collectors.joining(","));
        String history = ledger.stream()
                .map(change -> "{'change':'%s','erasure':{'receipts':[%s]}}".formatted(change.id(), signed))
                .collect(Collectors.joining(","));
        views.add("{'organization':'%s','card':'c','now':'%s','history':{'changes':[%s]}}"
                .formatted(organization, texts, history));
    }

    private void receives(String organization, String change) {
        events.add("{'organization':'%s','what':'committed','change':'%s'}".formatted(organization, change));
    }

    private List<String> invariants() throws IOException {
        Files.createDirectories(folder.resolve("streams"));
        write("streams/0.jsonl", events);
        write("sights.jsonl", views);
        write(
                "written.jsonl",
                List.of("{'change':'before','text':'text-before'}", "{'change':'after','text':'text-after'}"));
        return PrivacyInvariantChecker.check(folder, ledger).stream()
                .map(Violation::invariant)
                .toList();
    }

    private void write(String name, List<String> lines) throws IOException {
        Files.write(
                folder.resolve(name),
                lines.stream().map(PrivacyInvariantCheckerTest::json).toList());
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
