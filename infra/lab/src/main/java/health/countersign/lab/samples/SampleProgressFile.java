package health.countersign.lab.samples;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file {@code samples.json}, which records the samples that a consortium has received. A later run skips them, so
 * that it neither moves their dates nor overwrites a user's edits.
 */
public final class SampleProgressFile {
    private static final int VERSION = 1;

    private final Path path;
    private final LocalDate day;
    private final JsonObject steps;
    private final JsonObject cards;

    private SampleProgressFile(Path path, LocalDate day, JsonObject steps, JsonObject cards) {
        this.path = path;
        this.day = day;
        this.steps = steps;
        this.cards = cards;
    }

    /**
     * Reads the file of a consortium's directory. A missing file means that no sample has been written.
     *
     * @throws CommandFailure if the file is unreadable, or has an unknown format
     */
    public static SampleProgressFile read(ConsortiumDirectoryLayout files) {
        Path path = files.directory().resolve("samples.json");
        if (Files.notExists(path)) {
            return new SampleProgressFile(
                    path, LocalDate.now(ZoneId.systemDefault()), new JsonObject(), new JsonObject());
        }
        try {
            JsonObject json = new JsonObject(Files.readString(path));
            if (json.getInteger("v", 0) != VERSION) {
                throw new IOException("expected format version " + VERSION);
            }
            return new SampleProgressFile(
                    path,
                    LocalDate.parse(json.getString("day", "")),
                    json.getJsonObject("steps", new JsonObject()),
                    json.getJsonObject("cards", new JsonObject()));
        } catch (IOException | DecodeException | DateTimeParseException | ClassCastException damaged) {
            throw CommandFailure.unreachable(
                    "cannot read the list of sample patients in " + path + "; delete the file and start again",
                    damaged);
        }
    }

    /** Returns the patients that the start page lists, if their records have been written completely. */
    public List<SamplePatient> patients() {
        return completedSamples()
                .filter(sample -> !sample.isForDemonstrations())
                .map(sample -> sample.toPatient(cards.getString(sample.key())))
                .toList();
    }

    /** Returns the patient of the start page's demonstrations, if the record has been written completely. */
    public Optional<DemonstrationPatient> demonstrationPatient() {
        return completedSamples()
                .filter(SampleTemplate::isForDemonstrations)
                .map(sample -> sample.toDemonstrationPatient(cards.getString(sample.key())))
                .findFirst();
    }

    private Stream<SampleTemplate> completedSamples() {
        return cards.isEmpty()
                ? Stream.empty()
                : templates().stream()
                        .filter(sample ->
                                completedSteps(sample) >= sample.steps().size());
    }

    /** Returns all samples, with dates relative to the day of the first run. */
    List<SampleTemplate> templates() {
        return SampleTemplate.all(day);
    }

    int completedSteps(SampleTemplate sample) {
        return steps.getInteger(sample.key(), 0);
    }

    /** Records a completed step. The card of a patient's first step is the card that the start page opens. */
    void completeStep(SampleTemplate sample, Optional<String> card) throws IOException {
        steps.put(sample.key(), completedSteps(sample) + 1);
        card.ifPresent(id -> cards.getMap().putIfAbsent(sample.key(), id));
        JsonObject json = JsonObject.of("v", VERSION, "day", day.toString(), "steps", steps, "cards", cards);
        Path temporary = Files.writeString(path.resolveSibling("samples.json.new"), json.encodePrettily());
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
