package health.countersign.app.submit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.app.records.SourceEntry;
import health.countersign.billing.BillingRules;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Digest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.insurance.InsuranceRules;
import health.countersign.medical.MedicalRules;
import health.countersign.processes.SampleDataLocator;
import health.countersign.rules.CardEntry;
import health.countersign.rules.InMemoryCardView;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewVerdict;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.rules.resource.ResourceSectionTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Replays complete patient records through the rules of all five organizations, and checks that no legitimate entry is
 * refused.
 */
class ReplayTest {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final OrganizationId BILLING = new OrganizationId("billing-office");
    private static final OrganizationId INSURER = new OrganizationId("insurer");
    private static final Set<Section> ALL = EnumSet.allOf(Section.class);
    private static final Set<Section> NOT_MEDICAL = EnumSet.complementOf(EnumSet.of(Section.MEDICAL));

    private final Map<String, Long> remarks = new TreeMap<>();
    private final List<String> refusals = new ArrayList<>();

    @Test
    void noBundledEntryIsRefusedByAnyOrganization() throws IOException {
        for (List<SourceEntry> bundle : TestRecords.bundled()) {
            replay(bundle);
        }

        assertThat(refusals).isEmpty();
        assertThat(remarks.keySet()).containsExactly("answer-pays-more", "outside-visit");
    }

    @Test
    void noSampleEntryIsRefusedByAnyOrganization() throws IOException {
        replay(TestRecords.read(SampleDataLocator.folder("synthea")));

        assertThat(refusals).isEmpty();
        assertThat(remarks).containsEntry("answer-pays-more", 9L * 5).containsEntry("outside-visit", 72L * 3);
    }

    private void replay(List<SourceEntry> entries) {
        Collection<List<SourceResourceHistory>> groups = TestRecords.parts(entries);
        assertThat(groups.stream()
                        .flatMap(List::stream)
                        .map(SourceResourceHistory::latest)
                        .distinct())
                .hasSize(entries.size());
        groups.forEach(this::replayPerson);
    }

    /**
     * Runs one patient's entries through the review rules, each as its own change. An entry is reviewed after the
     * entries that it references.
     */
    private void replayPerson(List<SourceResourceHistory> items) {
        CardId card = CardId.random();
        Map<String, InMemoryCardView> states = new LinkedHashMap<>();
        ruleSets().keySet().forEach(reviewer -> states.put(reviewer, new InMemoryCardView(sections(reviewer))));
        Map<String, DisclosedEntryFields> committed = new HashMap<>();
        for (SourceResourceHistory item : items) {
            JsonNode resource = FhirJsonCodec.read(item.latest().body().array());
            CardEntry entry = CardEntry.proposed(
                    resource, ResourceSectionTable.r4().sectionOf(item.latest().type()));
            ChangeId id = id(card, items.indexOf(item));
            ProposedChange change = change(card, entry, committed);
            if (entry.section() == Section.MEDICAL) {
                committed.put(
                        "urn:uuid:" + item.latest().id(),
                        CitableEntryFields.of(resource).cite(id));
            }
            ruleSets().forEach((reviewer, rules) -> {
                InMemoryCardView state = states.get(reviewer);
                if (state.canRead(entry.section())) {
                    collectFindings(reviewer, entry.name(), rules.review(change, state));
                }
                state.apply(id, change.entries());
            });
        }
    }

    private void collectFindings(String reviewer, String entry, ReviewVerdict verdict) {
        verdict.remarks().forEach(remark -> remarks.merge(remark.code(), 1L, Long::sum));
        verdict.refusals().forEach(refusal -> refusals.add(reviewer + " " + refusal + " " + entry));
    }

    private static ProposedChange change(CardId card, CardEntry entry, Map<String, DisclosedEntryFields> committed) {
        List<DisclosedEntryFields> citations = RequiredCitationFinder.requiredBy(entry.resource())
                .flatMap(found ->
                        Stream.ofNullable(committed.get(found.reference().text())))
                .distinct()
                .toList();
        OrganizationId author = switch (entry.section()) {
            case BILLING -> BILLING;
            case INSURANCE -> INSURER;
            case IDENTITY, MEDICAL, CONSENT -> HOSPITAL;
        };
        ProposedChange bare = new ProposedChange(
                card, entry.section(), author, "", List.of(entry), Map.of(), citations, Optional.empty());
        Map<String, Optional<ChangeId>> touches = Stream.concat(
                        Stream.of(entry.name()), UniquenessKeyBuilder.of(entry, bare).stream())
                .collect(Collectors.toMap(Function.identity(), name -> Optional.empty(), (one, two) -> one));
        return new ProposedChange(
                card, entry.section(), author, "", List.of(entry), touches, citations, Optional.empty());
    }

    private static ChangeId id(CardId card, int number) {
        return new ChangeId(Digest.of((card + "/" + number).getBytes(UTF_8)).hex());
    }

    private static Map<String, RuleSet> ruleSets() {
        RuleSettings settings = RuleSettings.defaults();
        Map<String, RuleSet> ruleSets = new LinkedHashMap<>();
        ruleSets.put(HOSPITAL.value(), MedicalRules.ruleSet(settings));
        ruleSets.put("hospital-b", MedicalRules.ruleSet(settings));
        ruleSets.put("clinic", MedicalRules.ruleSet(settings));
        ruleSets.put(BILLING.value(), BillingRules.ruleSet(settings));
        ruleSets.put(INSURER.value(), InsuranceRules.ruleSet(settings));
        return ruleSets;
    }

    private static Set<Section> sections(String reviewer) {
        return reviewer.equals("billing-office") || reviewer.equals("insurer") ? NOT_MEDICAL : ALL;
    }
}
