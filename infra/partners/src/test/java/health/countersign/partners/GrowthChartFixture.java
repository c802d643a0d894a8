package health.countersign.partners;

import ca.uhn.fhir.rest.client.api.IGenericClient;
import health.countersign.processes.Eventually;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import org.hl7.fhir.r4.model.Bundle;
import org.hl7.fhir.r4.model.Bundle.BundleType;
import org.hl7.fhir.r4.model.Bundle.HTTPVerb;
import org.hl7.fhir.r4.model.CodeableConcept;
import org.hl7.fhir.r4.model.Coding;
import org.hl7.fhir.r4.model.DateTimeType;
import org.hl7.fhir.r4.model.Encounter;
import org.hl7.fhir.r4.model.Encounter.EncounterStatus;
import org.hl7.fhir.r4.model.HumanName;
import org.hl7.fhir.r4.model.IdType;
import org.hl7.fhir.r4.model.Observation;
import org.hl7.fhir.r4.model.Observation.ObservationStatus;
import org.hl7.fhir.r4.model.Patient;
import org.hl7.fhir.r4.model.Period;
import org.hl7.fhir.r4.model.Quantity;
import org.hl7.fhir.r4.model.Reference;
import org.hl7.fhir.r4.model.Resource;

/** The records of a child who was weighed and measured at four visits, sent as one batch Bundle. */
final class GrowthChartFixture {
    /** The LOINC codes that the SMART growth chart app searches for. */
    static final List<String> GROWTH =
            List.of("3141-9", "8302-2", "8287-5", "39156-5", "18185-9", "37362-1", "11884-4", "8306-3", "3137-7");

    private static final String LOINC = "http://loinc.org";
    private static final String HEART_RATE = "8867-4";
    private static final int VISITS = 4;

    private final Bundle batch = new Bundle().setType(BundleType.BATCH);

    /** Sends the records and returns the patient's id. */
    static String create(IGenericClient client) {
        GrowthChartFixture fixture = new GrowthChartFixture();
        String patient = fixture.add(new Patient().addName(name("Growing")));
        for (int visit = 1; visit <= VISITS; visit++) {
            fixture.addVisit(patient, "2024-0" + visit + "-15");
        }
        // On a busy machine, entries can still be pending (202) when the write times out. Resending waits for them.
        Bundle response = Eventually.until(
                () -> client.transaction().withBundle(fixture.batch).execute(), GrowthChartFixture::isCommitted);
        return new IdType(response.getEntryFirstRep().getResponse().getLocation()).getIdPart();
    }

    private static boolean isCommitted(Bundle response) {
        return response.getEntry().stream()
                .allMatch(entry -> entry.getResponse().getStatus().matches("20[01].*"));
    }

    static HumanName name(String family) {
        return new HumanName().setFamily(family).addGiven("Only");
    }

    /** Adds a visit with nine growth measurements, and a heart rate at 00:30 Paris summer time. */
    private void addVisit(String patient, String day) {
        Encounter encounter = new Encounter()
                .setStatus(EncounterStatus.FINISHED)
                .setClass_(new Coding("http://terminology.hl7.org/CodeSystem/v3-ActCode", "AMB", "ambulatory"))
                .setSubject(new Reference(patient))
                .setPeriod(new Period().setStartElement(new DateTimeType(day)));
        String visit = add(encounter);
        GROWTH.forEach(code -> add(observation(patient, visit, code, day + "T09:00:00Z")));
        add(observation(patient, visit, HEART_RATE, day + "T00:30:00+02:00"));
    }

    private static Observation observation(String patient, String visit, String code, String time) {
        return new Observation()
                .setStatus(ObservationStatus.FINAL)
                .setCode(new CodeableConcept(new Coding(LOINC, code, null)))
                .setSubject(new Reference(patient))
                .setEncounter(new Reference(visit))
                .setEffective(new DateTimeType(time))
                .setValue(new Quantity().setValue(new BigDecimal("12.50")));
    }

    private String add(Resource resource) {
        String url = "urn:uuid:" + UUID.randomUUID();
        batch.addEntry()
                .setFullUrl(url)
                .setResource(resource)
                .getRequest()
                .setMethod(HTTPVerb.POST)
                .setUrl(resource.fhirType());
        return url;
    }
}
