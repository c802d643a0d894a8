package health.countersign.app.command.option;

import health.countersign.consortium.amendment.ConsortiumHistory;
import health.countersign.consortium.founding.AgreementFormatter;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Role;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats the response of {@code /v1/consortium/status} as text. All times are based on the service's clock. */
public record ConsortiumStatusFormatter(JsonObject status) {
    private static final Duration EXPIRY_WARNING = Duration.ofDays(30);

    /** Returns a line for each member, with the age of its keys. */
    public List<String> members(ConsortiumHistory history) {
        return history.latest().document().organizations().stream()
                .map(member -> "  %-16s %s (%s); keys in use since version %d%s"
                        .formatted(
                                member.id(),
                                AgreementFormatter.oneLine(member.name()),
                                member.roles().stream()
                                        .sorted()
                                        .map(Role::value)
                                        .collect(Collectors.joining(", ")),
                                history.keysSince(member),
                                age(member.id())))
                .toList();
    }

    private String age(OrganizationId id) {
        return list("members").stream()
                .filter(member -> member.getString("id").equals(id.value()) && member.containsKey("keysSince"))
                .map(member -> ", %s old".formatted(formatDuration(now() - member.getLong("keysSince"))))
                .collect(Collectors.joining());
    }

    /** Returns lines that show which version of the consortium document is in force on each lane. */
    public List<String> lanes() {
        Map<Long, List<String>> lanes = new TreeMap<>(Comparator.reverseOrder());
        list("lanes")
                .forEach(lane -> lanes.computeIfAbsent(lane.getLong("version"), version -> new ArrayList<>())
                        .add(lane.getLong("lane").toString()));
        return lanes.entrySet().stream()
                .map(each -> lanes.size() == 1
                        ? "All lanes are at version " + each.getKey()
                        : "Lanes at version %d: %s".formatted(each.getKey(), String.join(", ", each.getValue())))
                .toList();
    }

    /** Returns a line for each member, with the time of its last activity. */
    public List<String> activity() {
        return list("members").stream()
                .map(member -> "  %-16s %s".formatted(member.getString("id"), activity(member)))
                .toList();
    }

    private String activity(JsonObject member) {
        if (member.containsKey("silentSince")) {
            long since = member.getLong("silentSince");
            return "SILENT since %s, for %s".formatted(time(since), formatDuration(now() - since));
        }
        return member.containsKey("lastHeard")
                ? "last seen %s ago".formatted(formatDuration(now() - member.getLong("lastHeard")))
                : "not seen yet";
    }

    /**
     * Returns printable lines about the pending changes and consortium amendments. The lines name the organizations
     * whose response is still missing.
     */
    public List<String> waiting() {
        List<String> lines = new ArrayList<>();
        for (JsonObject each : list("waiting")) {
            JsonArray awaited = each.getJsonArray("awaiting");
            lines.add("  %s in section %s, waiting for %s; the oldest has been waiting for %s"
                    .formatted(
                            count(each.getLong("changes"), "change"),
                            each.getString("section"),
                            awaited.isEmpty() ? "batch signatures and the ledger" : names(awaited),
                            formatDuration(now() - each.getLong("since"))));
        }
        for (JsonObject each : list("pending")) {
            lines.add("  an amendment, waiting for "
                    + (each.getBoolean("counts")
                            ? "batch signatures and the ledger"
                            : names(each.getJsonArray("missing"))));
        }
        return lines.isEmpty() ? List.of("  nothing") : lines;
    }

    /** Returns a line for each certificate of the service, with its expiry time. */
    public List<String> certificates() {
        List<String> lines = new ArrayList<>();
        for (JsonObject each : list("certificates")) {
            long left = each.getLong("ends") - now();
            lines.add("  %-16s %s %s %s%s"
                    .formatted(
                            each.getString("use"),
                            each.getString("subject"),
                            left < 0 ? "ENDED" : "ends",
                            time(each.getLong("ends")),
                            left < 0 ? "" : ", in " + formatDuration(left)));
        }
        return lines.isEmpty() ? List.of("  none") : lines;
    }

    /** Returns a line for each unavailable dependency of the service. */
    public List<String> outages() {
        return status.getJsonArray("outages", new JsonArray()).stream()
                .map(outage -> "  " + outage)
                .toList();
    }

    /** Returns a line about the data that the service lacks, or empty if it reports none. */
    public Optional<String> missingData() {
        return Optional.ofNullable(status.getJsonObject("missing"))
                .filter(missing -> missing.getLong("changes") + missing.getLong("files") > 0)
                .map(missing -> "  %s. Run 'countersign missing-data' to list the cards.".formatted(missing(missing)));
    }

    /** Describes the numbers of missing changes and files, of one card or of all cards. */
    public static String missing(JsonObject counts) {
        long acknowledged = counts.getLong("acknowledged");
        String state =
                acknowledged < counts.getLong("changes") + counts.getLong("files") ? "recovering" : "acknowledged";
        return "%s: %s and %s%s"
                .formatted(
                        counts.getLong("overdue") > 0 ? "OVERDUE" : state,
                        count(counts.getLong("changes"), "change"),
                        count(counts.getLong("files"), "file"),
                        counts.getLong("lostFiles") > 0
                                ? " (%s lost)".formatted(count(counts.getLong("lostFiles"), "file"))
                                : "");
    }

    /**
     * Returns whether the status needs attention: data is overdue, a dependency is unavailable, a member is
     * unresponsive, or a certificate expires within 30 days.
     */
    public boolean needsAttention() {
        return status.getJsonObject("missing", new JsonObject()).getLong("overdue", 0L) > 0
                || !outages().isEmpty()
                || list("members").stream().anyMatch(member -> member.containsKey("silentSince"))
                || list("certificates").stream()
                        .anyMatch(each -> each.getLong("ends") - now() < EXPIRY_WARNING.toMillis());
    }

    private long now() {
        return status.getLong("at");
    }

    private List<JsonObject> list(String name) {
        return objects(status.getJsonArray(name));
    }

    public static List<JsonObject> objects(JsonArray list) {
        return IntStream.range(0, list.size()).mapToObj(list::getJsonObject).toList();
    }

    public static String names(JsonArray ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }

    private static String formatDuration(long millis) {
        Duration span = Duration.ofMillis(Math.max(0, millis));
        if (span.toDays() >= 2) {
            return count(span.toDays(), "day");
        }
        if (span.toHours() >= 2) {
            return count(span.toHours(), "hour");
        }
        return span.toMinutes() >= 2 ? count(span.toMinutes(), "minute") : count(span.toSeconds(), "second");
    }
}
