package health.countersign.app.consortium;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.app.console.CommandFailure;
import health.countersign.consortium.founding.AgreementFileReader;
import health.countersign.consortium.founding.AgreementFormatter;
import health.countersign.consortium.founding.FoundingException;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.consortium.keys.PlannedFoundingMember;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Role;
import health.countersign.domain.Section;
import health.countersign.domain.SharingTerm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgreementFileTest {
    private static final String AGREEMENT = """
            {"id": "valley", "lanes": 2, "ledger": "embedded", "seal": "2 of (lab, ward, desk)",
             "founders": [
               {"id": "ward", "name": "Ward", "roles": ["medical"]},
               {"id": "lab", "name": "Lab", "roles": ["medical"]},
               {"id": "desk", "name": "Desk", "roles": ["billing"]}],
             "sections": {
               "identity": {"writers": ["medical"], "readers": ["medical", "billing"], "policy": "any(role:medical)"}}}
            """;

    @TempDir
    private Path directory;

    @Test
    void parsesFoundersAndTerms() throws Exception {
        FoundingTerms agreement = AgreementFileReader.read(write(AGREEMENT));

        assertThat(agreement.id()).isEqualTo("valley");
        assertThat(agreement.lanes()).isEqualTo(2);
        assertThat(agreement.founders()).hasSize(3);
        assertThat(agreement.sections().get(Section.IDENTITY).policy().text()).isEqualTo("any(role:medical)");
        assertThat(agreement.sealPolicy().text()).isEqualTo("2 of (lab, ward, desk)");
    }

    @Test
    void needsOnlyWhatDiffersFromTheDefaults() throws Exception {
        List<PlannedFoundingMember> members = FoundingTerms.localExample().founders();
        FoundingTerms defaults = FoundingTerms.withDefaults("valley", members, "valley-1");
        Path file = write("""
                {"id": "valley", "sharing": "consent",
                 "sections": {"medical": {"policy": "all(role:medical)"}, "insurance": null}}""");

        FoundingTerms terms = AgreementFileReader.read(file, members, id -> id + "-1");

        assertThat(terms.sharing()).contains(SharingTerm.CONSENT);
        assertThat(terms.sections())
                .doesNotContainKey(Section.INSURANCE)
                .containsEntry(Section.CONSENT, defaults.sections().get(Section.CONSENT));
        assertThat(terms.sections().get(Section.MEDICAL).policy().text()).isEqualTo("all(role:medical)");
        assertThat(terms.sections().get(Section.MEDICAL).readers()).containsExactly(Role.MEDICAL);
        assertThat(AgreementFileReader.read(write("{\"id\": \"valley\"}"), members, id -> id + "-1"))
                .isEqualTo(defaults);
    }

    @Test
    void emptyPartnersStillShareAllCardsWithAllMembers() throws Exception {
        Path file = write(AGREEMENT.replace("\"lanes\"", "\"partners\": {}, \"lanes\""));

        assertThat(AgreementFileReader.read(file).sharing()).isEmpty();
    }

    @Test
    void errorForUnknownSharingTermListsTheChoices() throws Exception {
        Path file = write(AGREEMENT.replace("\"lanes\"", "\"sharing\": \"all\", \"lanes\""));

        assertThatThrownBy(() -> AgreementFileReader.read(file)).hasMessageContainingAll("/sharing", "'treatment'");
    }

    @Test
    void errorIncludesFileAndJsonPointer() throws Exception {
        Path file = write(AGREEMENT.replace("any(role:medical)", "any(role:medical"));

        assertThatThrownBy(() -> AgreementFileReader.read(file))
                .isInstanceOf(FoundingException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("/sections/identity/policy");
    }

    @Test
    void errorIncludesJsonPointerOnlyOnce() throws Exception {
        Path file = write(AGREEMENT.replace("\"lanes\": 2", "\"lanes\": true"));

        assertThatThrownBy(() -> AgreementFileReader.read(file))
                .satisfies(failure -> assertThat(failure.getMessage()).containsOnlyOnce("/lanes"));
    }

    @Test
    void rejectsUnknownField() throws Exception {
        Path file = write(AGREEMENT.replace("\"lanes\": 2", "\"lanes\": 2, \"lane\": 3"));

        assertThatThrownBy(() -> AgreementFileReader.read(file)).isInstanceOf(FoundingException.class);
    }

    @Test
    void rejectsUnsatisfiablePolicy() throws Exception {
        FoundingTerms agreement = AgreementFileReader.read(write(AGREEMENT.replace("2 of (lab", "4 of (lab")));
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));

        assertThatThrownBy(() -> ConsortiumSettingsWriter.openOrCreate(files, agreement))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("4 of (lab, ward, desk)");
        assertThat(files.consortium()).doesNotExist();
    }

    @Test
    void errorForTooLargeThresholdIncludesLimit() throws Exception {
        Path file = write(AGREEMENT.replace("2 of (lab", "65 of (lab"));

        assertThatThrownBy(() -> AgreementFileReader.read(file)).hasMessageContainingAll("/seal", "between 1 and 64");
    }

    @Test
    void partnersAreSignedAndTheSealPolicyMayBeLeftOut() throws Exception {
        FoundingTerms agreement = AgreementFileReader.read(write(AGREEMENT.replace(
                "\"seal\": \"2 of (lab, ward, desk)\"",
                "\"partners\": {\"ward\": [\"lab\", \"desk\"], \"lab\": [\"ward\"]}")));

        ConsortiumDocument document = ConsortiumSettingsWriter.openOrCreate(
                        new ConsortiumDirectoryLayout(directory.resolve("data")), agreement)
                .consortium()
                .document();

        assertThat(document.sealPolicy().text()).isEqualTo("2 of (desk, lab, ward)");
        assertThat(AgreementFormatter.partners(document)).anyMatch(line -> line.matches(" +ward +desk, lab"));
    }

    @Test
    void partnersThatAreRefusedLeaveNothingBehind() throws Exception {
        FoundingTerms agreement = AgreementFileReader.read(
                write(AGREEMENT.replace("\"lanes\"", "\"partners\": {\"ward\": [\"lab\"]}, \"lanes\"")));
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory.resolve("data"));

        assertThatThrownBy(() -> ConsortiumSettingsWriter.openOrCreate(files, agreement))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("lab would be unable to create cards");
        assertThat(files.directory()).isEmptyDirectory();
    }

    private Path write(String text) throws Exception {
        return Files.writeString(directory.resolve("agreement.json"), text);
    }
}
