package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.PROVIDERS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.CommandResult;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.RouteAccessTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Sends each {@link RouteProbe} for each of its ids, as every caller that the route admits, and exports packs. */
final class RouteSearch {
    private static final Pattern LOGGED_ROUTES = Pattern.compile("routes=\"([^\"]+)\"");

    private final CanaryConsortium consortium;
    private final KnownIds ids;
    private final Findings findings;
    private final ResponseSearch responses;
    private final Map<String, List<Reader>> readers = new ConcurrentHashMap<>();
    private final Map<RouteProbe, Integer> lowestStatus = new ConcurrentHashMap<>();

    RouteSearch(CanaryConsortium consortium, KnownIds ids, AttachmentKeys attachments, Findings findings) {
        this.consortium = consortium;
        this.ids = ids;
        this.findings = findings;
        this.responses = new ResponseSearch(findings, attachments);
    }

    /** Returns tasks that can run concurrently. */
    List<Runnable> tasks() {
        List<Runnable> tasks = new ArrayList<>();
        for (RouteProbe probe : RouteProbe.all()) {
            MEMBERS.forEach(member -> tasks.add(() -> probe(probe, member)));
        }
        for (Map<String, String> card : ids.list("card")) {
            Stream.of(HOSPITAL, CLINIC).forEach(member -> tasks.add(() -> searchPack(member, card.get("card"))));
        }
        return tasks;
    }

    private void probe(RouteProbe probe, OrganizationId member) {
        for (Map<String, String> item : ids.list(probe.ids())) {
            if (item.getOrDefault("owner", member.value()).equals(member.value())) {
                for (Reader reader : readers(probe.route(), member, item)) {
                    lowestStatus.merge(probe, responses.search(reader, probe, item), Math::min);
                }
            }
        }
    }

    private List<Reader> readers(RouteAccessTable.Row route, OrganizationId member, Map<String, String> item) {
        if (route.service() != RouteAccessTable.Service.ORGANIZATION) {
            boolean isGateway = route.service() == RouteAccessTable.Service.GATEWAY;
            return List.of(Reader.staff(
                    member, isGateway ? consortium.staffAtGateway(member) : consortium.staffAtNotification(member)));
        }
        if (route.listed().isEmpty()) {
            return List.of(Reader.exporter(consortium, member));
        }
        List<Reader> all = new ArrayList<>();
        // The search of its storage shows whether a payer or an office has a medical entry that it could serve.
        if (PROVIDERS.contains(member) || !"medical".equals(item.get("section"))) {
            all.add(Reader.staff(member, consortium.staff(member)));
        }
        if (route.listed().contains(RouteAccessTable.Token.PEER) && !member.equals(AUTHOR)) {
            // The author has every entry. The other hospital has the earlier versions that the clinic must not get.
            all.addAll(readers.computeIfAbsent(
                    member.value(),
                    key -> (member.equals(CLINIC) ? Stream.of(AUTHOR, HOSPITAL) : Stream.of(AUTHOR))
                            .map(called -> Reader.peer(consortium, member, called))
                            .toList()));
        }
        String patient = item.getOrDefault("patient", "");
        if (route.listed().contains(RouteAccessTable.Token.PATIENT)
                && PROVIDERS.contains(member)
                && !patient.isEmpty()) {
            List<Reader> family =
                    readers.computeIfAbsent(member + patient, key -> Reader.family(consortium, member, patient));
            // Single entries are numerous. The patient's and the relative's rights show in the responses for whole
            // cards.
            all.addAll(item.containsKey("section") ? family.subList(0, 1) : family);
        }
        return List.copyOf(all);
    }

    private void searchPack(OrganizationId member, String card) {
        if (consortium.staff(member).send("GET", "/v1/cards/" + card, "").statusCode() != 200) {
            return;
        }
        Path pack = consortium.scratchFile(".zip");
        CommandResult result = CommandResult.runIn(
                consortium.files(), "export", "--as", member.value(), "--card", card, "--out", pack.toString());
        assertThat(pack)
                .as("the pack of %s at %s: %s", card, member, result.text())
                .exists();
        try (ZipFile zip = new ZipFile(pack.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                findings.search(
                        member,
                        Exposure.HISTORY,
                        "pack",
                        zip.getInputStream(entry).readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a line for each probe that never got a successful response, and for each API route that a running program
     * has logged and {@code routes.txt} lacks.
     */
    List<String> gaps() throws IOException {
        Set<String> covered = RouteProbe.coveredRoutes().stream()
                .map(route -> route.substring(route.indexOf(' ') + 1))
                .collect(Collectors.toSet());
        List<String> served = LOGGED_ROUTES
                .matcher(Files.readString(consortium.files().log(), ISO_8859_1))
                .results()
                .flatMap(line -> Stream.of(line.group(1).replace("%24", "$").split(", ", -1)))
                .filter(route -> route.matches("[A-Z]+ /(v1|fhir).*"))
                .distinct()
                .toList();
        assertThat(served).as("the routes in the log").contains("GET /v1/cards", "GET /v1/claims", "GET /v1/events");
        return Stream.concat(
                        served.stream()
                                .filter(route -> !covered.contains(route))
                                .map(route -> route + " is not covered"),
                        RouteProbe.all().stream()
                                .filter(probe -> lowestStatus.getOrDefault(probe, 0) / 100 != 2)
                                .map(probe ->
                                        probe + " never succeeded; its lowest status was " + lowestStatus.get(probe)))
                .toList();
    }
}
