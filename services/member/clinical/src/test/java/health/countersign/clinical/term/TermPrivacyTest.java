package health.countersign.clinical.term;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that suggestions disclose nothing about a single patient, and reach only the staff who write. */
@Tag("campaign")
class TermPrivacyTest extends TermsFixture {
    private static final String CODE = "86406008";
    private static final String HIV = "'code':" + concept(SNOMED, CODE, "HIV infection");
    private static final String RESTRICTED = "'meta':{'security':[{'code':'R'}]},";
    private static final String IN_ERROR = "'verificationStatus':{'coding':[{'code':'entered-in-error'}]},";

    @Test
    void textOfOnePatientIsNeverSuggested() {
        String typed = "'code':" + concept(SNOMED, CODE, "HIV from her husband");
        patientBornOn("1964-04-17", condition("first", typed), condition("second", typed));
        patientBornOn("1964-04-17", condition("duplicate", typed));
        patient(condition("c", HIV));
        patients(2, condition("text", "'code':{'text':'HIV, says the neighbor'}"));

        assertThat(problems("hiv")).isEmpty();
        assertThat(problems(CODE)).isEmpty();
    }

    @Test
    void linkedCardsCountAsOnePatient() {
        Content.Entry person = entry("Patient", "p1", "'name':[{'family':'Varnholt','given':['Ilse']}]");
        List<CardId> cards = List.of(consortium.openCard(A, person), consortium.openCard(A, person));
        for (int index = 0; index < 2; index++) {
            String links = """
                    'link':[{'other':{'reference':'Patient/p1'},'type':'seealso'},
                    {'other':{'reference':'Patient/%s'},'type':'seealso'}]""";
            String other = FhirIdAndSearchIndex.globalId(cards.get(1 - index), "Patient", "p1");
            write(cards.get(index), entry("Patient", "link", links.formatted(other)));
            write(cards.get(index), condition("c", HIV));
        }

        assertThat(problems("hiv")).isEmpty();
    }

    @Test
    void restrictedAndMistakenEntriesNeitherAppearNorChangeTheOrder() {
        patients(2, problem("1", "Hip pain"), problem("2", "Hives"));
        String hives = "'code':" + concept(SNOMED, "2", "Hives");
        patients(2, condition("c", RESTRICTED + HIV), condition("d", RESTRICTED + hives));
        patients(2, condition("c", IN_ERROR + HIV), condition("d", IN_ERROR + hives));

        assertThat(problems("hi")).containsExactly("1 Hip pain", "2 Hives");
        assertThat(suggest(B, "problem", "hi")).containsExactly("1 Hip pain", "2 Hives");
    }

    @Test
    void laterLabelRemovesATermAtOnce() {
        assertRemovedAt(List.of(A, B), card -> write(card, condition("c", RESTRICTED + HIV)));
    }

    @Test
    void correctionRemovesATermAtOnce() {
        assertRemovedAt(List.of(A), card -> write(card, condition("c", IN_ERROR + HIV)));
    }

    @Test
    void erasureRemovesATermAtOnce() {
        assertRemovedAt(List.of(A), card -> ErasureFixture.erase(consortium, card, Section.MEDICAL));
    }

    @Test
    void optOutRemovesATermAtOnce() {
        assertRemovedAt(List.of(B), card -> write(card, RestrictionFixtures.optOut("active")));
    }

    @Test
    void cardThatIsReadOnlyByConsentDoesNotCount() {
        patient(condition("c", HIV));
        CardId card = CardId.random();
        Parties parties = Parties.of(List.of(new OrganizationId("clinic"), new OrganizationId(A)));
        consortium.write(A, InMemoryConsortium.opening(card, parties, InMemoryConsortium.patient()));
        write(card, InMemoryConsortium.consent("active", B));
        write(card, condition("c", HIV));

        long stored = consortium.member(B).read(session -> new ResourceRepository(session).count("Condition"));
        assertThat(stored).isEqualTo(2);
        assertThat(problems("hiv")).hasSize(1);
        assertThat(suggest(B, "problem", "hiv")).isEmpty();
    }

    @Test
    void requiresPermissionToSearchAndCreateAllEntriesOfTheKind() {
        String body = "{'kind':'problem','text':'hiv'}";
        List<String> insufficient = List.of(
                "cards:read",
                "cards:write",
                "patient/*.cruds",
                "user/Observation.cruds",
                "user/Condition.c user/Condition.rs?category=problem-list-item");

        assertThat(insufficient)
                .map(scopes -> post(A, scopes, body).statusCode())
                .containsOnly(403);
        assertThat(post("insurer", STAFF, body).statusCode()).isEqualTo(403);
        assertThat(post(A, "user/Condition.cs", body).statusCode()).isEqualTo(200);
    }

    /** The clock stands still, so the term must vanish without a new index. */
    private void assertRemovedAt(List<String> organizations, Consumer<CardId> change) {
        CardId card = patients(2, condition("c", HIV));
        organizations.forEach(
                each -> assertThat(suggest(each, "problem", "hiv")).hasSize(1));

        change.accept(card);

        organizations.forEach(
                each -> assertThat(suggest(each, "problem", "hiv")).isEmpty());
    }
}
