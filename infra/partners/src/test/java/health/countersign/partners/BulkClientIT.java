package health.countersign.partners;

import static health.countersign.processes.Eventually.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ca.uhn.fhir.rest.client.api.IGenericClient;
import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.processes.LongRunning;
import health.countersign.processes.SampleDataLocator;
import health.countersign.processes.ThirdPartyScriptRunner;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import org.hl7.fhir.instance.model.api.IIdType;
import org.hl7.fhir.r4.model.DocumentReference;
import org.hl7.fhir.r4.model.Enumerations.DocumentReferenceStatus;
import org.hl7.fhir.r4.model.Group;
import org.hl7.fhir.r4.model.HumanName;
import org.hl7.fhir.r4.model.Patient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Imports SMART's Bulk Data sample at one hospital, and exports it at another with the smart-fetch client. */
@ExtendWith(ProxiedConsortiumExtension.class)
@LongRunning
class BulkClientIT {
    /** The types of the sample that smart-fetch does not request. */
    private static final Set<String> PROVIDERS = Set.of("Location", "Organization", "Practitioner", "PractitionerRole");

    private final ProxiedConsortiumFixture organizations;

    @TempDir
    private Path directory;

    BulkClientIT(ProxiedConsortiumFixture organizations) {
        this.organizations = organizations;
    }

    @Test
    void stockClientReceivesEachResourceOnce() throws IOException {
        Path sample = SampleDataLocator.folder("bulk");
        List<String> expected = paths(read(sample)).stream()
                .filter(path -> !PROVIDERS.contains(path.substring(0, path.indexOf('/'))))
                .toList();
        List<String> patients =
                expected.stream().filter(path -> path.startsWith("Patient/")).toList();
        assertThat(organizations.runCommand("submit", sample.toString())).isZero();
        RawFhirClient hospital = new RawFhirClient(organizations, "hospital-b");
        expected.forEach(path -> until(() -> hospital.get("/" + path).statusCode() == 200));
        Group group = new Group().setType(Group.GroupType.PERSON).setActual(true);
        patients.forEach(patient -> group.addMember().getEntity().setReference(patient));
        String id = HapiClientFactory.client(organizations, "hospital-b")
                .create()
                .resource(group)
                .execute()
                .getId()
                .getIdPart();

        assertThat(fetch("hospital-b", "--group", id)).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(fetch("hospital-b")).containsAll(expected).doesNotHaveDuplicates();
        assertThat(fetch("insurer")).containsAll(patients).allMatch(path -> path.startsWith("Patient/"));
    }

    @Test
    void largeAttachmentIsExportedInline() throws IOException {
        IGenericClient client = HapiClientFactory.client(organizations, "hospital-a");
        Patient patient = new Patient().addName(new HumanName().setFamily("Ottersgill"));
        IIdType id = client.create().resource(patient).execute().getId().toUnqualifiedVersionless();
        byte[] letter = "0123456789".repeat(100_000).getBytes(UTF_8);
        DocumentReference document = new DocumentReference().setStatus(DocumentReferenceStatus.CURRENT);
        document.getSubject().setReferenceElement(id);
        document.addContent().getAttachment().setContentType("text/plain").setData(letter);
        client.create().resource(document).execute();

        assertThat(download("hospital-a", "--type", "DocumentReference"))
                .filteredOn(
                        resource -> resource.at("/subject/reference").asText().equals(id.getValue()))
                .map(resource -> resource.at("/content/0/attachment/data").asText())
                .containsExactly(Base64.getEncoder().encodeToString(letter));
    }

    /** Runs smart-fetch, and returns the type and id of each downloaded resource. */
    private List<String> fetch(String organization, String... options) throws IOException {
        return paths(download(organization, options));
    }

    private List<JsonNode> download(String organization, String... options) throws IOException {
        Path folder = Files.createTempDirectory(directory, organization);
        String token = organizations.token(organization, Set.of("system/*.rs"));
        ThirdPartyScriptRunner.python("bulk")
                .run(
                        "fetch.py",
                        Stream.concat(
                                        Stream.of(organizations.url(organization), token, folder.toString()),
                                        Stream.of(options))
                                .toArray(String[]::new));
        return read(folder);
    }

    private static List<JsonNode> read(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("[A-Z].*\\.ndjson"))
                    .flatMap(file -> Uncheck.get(() -> Files.readAllLines(file)).stream())
                    .map(line -> FhirJsonCodec.read(line.getBytes(UTF_8)))
                    .toList();
        }
    }

    private static List<String> paths(List<JsonNode> resources) {
        return resources.stream()
                .map(resource -> resource.path("resourceType").asText() + "/"
                        + resource.path("id").asText())
                .toList();
    }
}
