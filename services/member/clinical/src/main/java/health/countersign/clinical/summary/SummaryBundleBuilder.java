package health.countersign.clinical.summary;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import health.countersign.chart.reading.PatientFacts;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.clinical.record.RecordSubject;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.RestrictedAudience;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.fhirapi.search.FhirReader;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.ledger.CommittedChangeTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Assembles an International Patient Summary, a FHIR document, from the linked cards of one person. */
final class SummaryBundleBuilder {
    private static final List<String> LEVELS = List.of("N", "R", "V");

    private final MedicalRecordReader record;
    private final boolean includesRestricted;
    private final Instant now;
    private final Set<OrganizationId> members = new LinkedHashSet<>();
    private final Map<ChangeId, Optional<RestrictedAudience>> audiences = new HashMap<>();

    SummaryBundleBuilder(MedicalRecordReader record, boolean includesRestricted, Instant now) {
        this.record = record;
        this.includesRestricted = includesRestricted;
        this.now = now.truncatedTo(ChronoUnit.MILLIS);
    }

    FhirReader.Page build() {
        List<SearchWarning> warnings = record.warnings(SummarySection.allSourceTypes());
        RecordSubject subject = RecordSubject.of(record, warnings);
        CurrentResourceVersion patient = subject.mostComplete().orElseThrow(Problems::notFound);
        ReadingContext context = subject.context(now);
        List<SectionContent> sections =
                new SummarySectionSelector(record, this::isAllowed, context, subject.isOnePerson()).select();
        SummaryEntrySet entries = new SummaryEntrySet(record, patient, this::isAllowed);
        sections.forEach(section -> section.entries().forEach(entries::add));
        List<RenderedResource> signed = entries.render();

        String id = UUID.randomUUID().toString();
        SummaryCompositionBuilder composition = new SummaryCompositionBuilder(
                id,
                now,
                SummaryEntrySet.nameOf(patient),
                addMember(record.access().caller().organization()),
                remarks(context, subject.patients(), warnings));
        composition.confidentiality(confidentiality(signed));
        sections.forEach(composition::add);

        ObjectNode bundle = JsonNodeFactory.instance
                .objectNode()
                .put("resourceType", "Bundle")
                .put("id", id);
        bundle.putObject("identifier").put("system", "urn:ietf:rfc:3986").put("value", "urn:uuid:" + id);
        bundle.put("type", "document").put("timestamp", now.toString());
        addGenerated(bundle, composition.build());
        signed.forEach(entry -> addEntry(bundle, entry.path()).putRawValue("resource", new RawValue(entry.json())));
        signed.stream()
                .collect(Collectors.groupingBy(RenderedResource::version, LinkedHashMap::new, Collectors.toList()))
                .forEach((change, targets) -> addGenerated(bundle, provenance(change, targets)));
        members.forEach(member -> addGenerated(bundle, record.member(member)));
        return new FhirReader.Page(bundle, record.cards(), "$summary", warnings);
    }

    private boolean isAllowed(CurrentResourceVersion entry) {
        return record.access().allows(entry)
                && (includesRestricted
                        || audience(record.resources().change(entry)).isEmpty());
    }

    private Optional<RestrictedAudience> audience(ChangeId change) {
        return audiences.computeIfAbsent(
                change,
                id -> new CommittedChangeTable(record.resources().session())
                        .find(id)
                        .flatMap(committed -> committed.evidence().header().audience()));
    }

    private String confidentiality(List<RenderedResource> signed) {
        return signed.stream()
                .flatMap(entry -> audience(entry.version()).stream())
                .map(audience -> audience.level().code())
                .max(Comparator.comparingInt(LEVELS::indexOf))
                .orElse("N");
    }

    private List<String> remarks(
            ReadingContext context, List<CurrentResourceVersion> patients, List<SearchWarning> warnings) {
        PatientFacts facts = new PatientFacts(context.patient(), context);
        List<String> remarks = new ArrayList<>();
        remarks.add(facts.name() + (facts.birthDate().isEmpty() ? "" : ", born " + facts.birthDate()));
        patients.forEach(each -> remarks.add(new PatientFacts(record.resources().tree(each), context).death()));
        warnings.forEach(warning -> remarks.add(warning.text()));
        remarks.add("The server of "
                + record.nameOf(Participant.of(record.access().caller().organization()))
                + " assembled this summary from the shared record. No clinician has reviewed the selection.");
        if (!includesRestricted) {
            remarks.add("Restricted entries, if there are any, were not requested.");
        }
        return remarks.stream().filter(remark -> !remark.isEmpty()).distinct().toList();
    }

    /** Returns the Provenance of a change, with only the targets that are in the summary. */
    private ObjectNode provenance(ChangeId change, List<RenderedResource> targets) {
        ObjectNode provenance =
                (ObjectNode) FhirJsonCodec.read(record.provenance(change).json().getBytes(UTF_8));
        ArrayNode references = provenance.putArray("target");
        targets.forEach(target -> references.addObject().put("reference", target.path()));
        for (JsonNode agent : provenance.path("agent")) {
            OrganizationId member =
                    new OrganizationId(agent.at("/who/identifier/value").asText());
            agent.withObjectProperty("who").put("reference", addMember(member));
        }
        return provenance;
    }

    /** Registers a member for inclusion in the Bundle, and returns the reference to its Organization. */
    private String addMember(OrganizationId member) {
        members.add(member);
        return "Organization/" + CardId.directoryOf(member);
    }

    private void addGenerated(ObjectNode bundle, ObjectNode resource) {
        addEntry(
                        bundle,
                        resource.get("resourceType").asText() + "/"
                                + resource.get("id").asText())
                .set("resource", resource);
    }

    private ObjectNode addEntry(ObjectNode bundle, String path) {
        return bundle.withArray("entry").addObject().put("fullUrl", record.baseUrl() + "/" + path);
    }
}
