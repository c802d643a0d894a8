package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import health.countersign.app.command.CommandResult;
import health.countersign.app.proof.CliPackVerifier;
import health.countersign.app.proof.IndependentVerifier;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.CanaryScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Authorizes ordinary care, care with a labeled note, and care whose diagnosis is labeled afterward. The markers are
 * the evidence, the request's identifier and the authorization number of each.
 */
record AuthorizationScenario(CanaryPatient patient) implements Scenario {
    private static final String LABELED_LATER = "F11.20";
    private static final String ORDINARY = "M54.5";

    @Override
    public void share() {
        patient.register(MEMBERS);
        AuthorizationClient client = new AuthorizationClient(patient);
        client.authorize(
                ordinary("request"), ORDINARY, client.largeNote(evidence("evidence-file")), ordinary("number"));
        patient.put(patient.entry("Condition", "{code: ?}", AuthorizationClient.diagnosis(LABELED_LATER)));
        client.authorize(
                confidential("late-request").text(),
                LABELED_LATER,
                client.note(evidence("late-evidence")),
                confidential("late-number").text());
        patient.awaitShownToGuardian("late-request", "late-number");
    }

    @Override
    public void protect() {
        AuthorizationClient client = new AuthorizationClient(patient);
        client.authorize(
                confidential("confidential-request").text(),
                ORDINARY,
                CanaryPatient.labeled(client.note(evidence("confidential-evidence"))),
                confidential("confidential-number")
                        .require(Set.of(Exposure.FEED), AUTHOR)
                        .text());
        patient.put(CanaryPatient.labeled(patient.search("Condition").get(0)));
        patient.awaitHiddenFromGuardian("late-request", "late-number");
        patient.awaitDelivery(HOSPITAL, CLINIC);
        assertThatCode(this::checkPacks).doesNotThrowAnyException();
    }

    /** Checks that a pack has the evidence only on request, and that both verifiers accept that pack. */
    private void checkPacks() throws IOException, InterruptedException {
        Path complete = export(INSURER, "--restricted");
        assertThat(evidenceIn(complete)).hasSize(3);
        assertThat(evidenceIn(export(INSURER))).isEmpty();
        assertThat(evidenceIn(export(OFFICE, "--restricted"))).isEmpty();
        Path trusted = patient.consortium().files().consortium();
        assertThat(IndependentVerifier.check(complete, trusted).lines())
                .contains("verified")
                .isEqualTo(CliPackVerifier.run(complete, trusted).lines());
    }

    private Path export(OrganizationId member, String... options) {
        Path pack = patient.consortium().scratchFile(".zip");
        Stream<String> command =
                Stream.of("export", "--as", member.value(), "--card", patient.card(), "--out", pack.toString());
        CommandResult.runIn(
                        patient.consortium().files(),
                        Stream.concat(command, Stream.of(options)).toArray(String[]::new))
                .ok();
        return pack;
    }

    private Set<String> evidenceIn(Path pack) throws IOException {
        CanaryScanner scanner = new CanaryScanner(Stream.of("evidence-file", "late-evidence", "confidential-evidence")
                .map(patient::word)
                .toList());
        Set<String> found = new HashSet<>();
        try (ZipFile zip = new ZipFile(pack.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                found.addAll(scanner.findAll(zip.getInputStream(entry).readAllBytes()));
            }
        }
        return found;
    }

    private String evidence(String name) {
        return patient.marker(name)
                .readBy(AUTHOR, INSURER)
                .require(EnumSet.of(Exposure.CURRENT, Exposure.FEED), INSURER)
                .text();
    }

    private String ordinary(String name) {
        return patient.marker(name)
                .readBy(AUTHOR, OFFICE, INSURER)
                .require(EnumSet.of(Exposure.CURRENT, Exposure.GUARDIAN), AUTHOR)
                .text();
    }

    private Marker confidential(String name) {
        return patient.marker(name).readBy(AUTHOR, OFFICE, INSURER);
    }
}
