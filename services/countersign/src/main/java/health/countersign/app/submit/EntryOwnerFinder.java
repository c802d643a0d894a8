package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.fhir.identity.PatientUpdatePolicy;
import java.util.List;

/** Determines the patient to whom an entry of the input files belongs, before the entries are grouped. */
final class EntryOwnerFinder {
    private static final long SEVERAL = -1;

    private final ResourceGraph graph;
    private final TargetFinder targets;
    private final MappedHashTable patientsByBundle;
    private final MappedHashTable patientsByIdentifier;

    /** For each Patient, the Patient that represents the person. */
    private final MappedLongArray people;

    EntryOwnerFinder(ScratchSpace space, ResourceGraph graph, TargetFinder targets) {
        this.graph = graph;
        this.targets = targets;
        this.patientsByBundle = space.newTable();
        this.patientsByIdentifier = space.newTable();
        this.people = space.newArray();
    }

    void addPatient(SourceEntry entry, long patient) {
        patientsByBundle.update(bundle(entry), known -> known == 0 || known == patient ? patient : SEVERAL);
    }

    /**
     * Returns a key that is equal for the entries of one patient, or an empty list if the patient is unknown. An entry
     * that refers to no patient belongs to the only Patient of its Bundle. Add all Patients before calling this method.
     */
    List<String> ownerOf(SourceEntry entry) {
        boolean hasSubject = !entry.subjects().isEmpty();
        List<String> resolved = (hasSubject ? entry.subjects() : entry.references())
                .stream()
                        .flatMapToLong(reference -> targets.find(entry, reference).stream())
                        .filter(target ->
                                hasSubject || graph.latestHeader(target).isPatient())
                        .mapToObj(this::personKey)
                        .distinct()
                        .sorted()
                        .toList();
        if (!resolved.isEmpty()) {
            return resolved;
        }
        if (hasSubject) {
            return entry.subjects().stream().sorted().toList();
        }
        long patient = patientsByBundle.get(bundle(entry));
        return patient > 0 ? List.of(personKey(patient)) : List.of();
    }

    /** Two exports can give the Patient of one person different ids. */
    private String personKey(long patient) {
        if (!people.isSet(patient)) {
            SourceEntry header = graph.latestHeader(patient);
            List<Long> candidates = header.searches().stream()
                    .filter(search -> header.isPatient())
                    .map(search -> patientsByIdentifier.putIfAbsent(search, patient))
                    .filter(other -> other != patient)
                    .distinct()
                    .toList();
            people.set(
                    patient,
                    candidates.stream()
                            .filter(other -> PatientUpdatePolicy.isSameExportedPatient(
                                    graph.readLatest(other), graph.readLatest(patient)))
                            .map(people::get)
                            .findFirst()
                            .orElse(patient));
        }
        return "#" + people.get(patient);
    }

    private static String bundle(SourceEntry entry) {
        return entry.bundle() + " of " + entry.file();
    }
}
