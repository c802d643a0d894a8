package health.countersign.fhirapi.bulk;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.bulk.ExportJobTable.ExportedCard;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardResourceScanner;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Produces one NDJSON file of a job in chunks. Each chunk comes from a new snapshot and a new access check, so an
 * erasure or a restriction also affects a download that is in progress.
 */
final class ExportFileReader {
    /** The resource type of the error file. */
    static final String OUTCOMES = "OperationOutcome";

    private static final int MAX_CARDS = 200;
    private static final int MAX_RESOURCES = 500;

    /** The number of characters after which a chunk takes no further resource. */
    private static final int MAX_LENGTH = 512 * 1024;

    /** Matches a line break and its indentation. JSON strings cannot contain a raw line break. */
    private static final Pattern LINE_BREAK = Pattern.compile("[\\r\\n]\\s*");

    private final ExportJob job;
    private final ExportPlan plan;
    private final String type;
    private final StringBuilder lines = new StringBuilder();

    /** The id of the last card that has been read completely. */
    private String lastCard = "";

    /** The card that was being read when the previous chunk became full, and the last entry read from it. */
    private Optional<CardId> partialCard = Optional.empty();

    private String lastEntry = "";
    private int examined;

    /**
     * A part of a file.
     *
     * @param unaudited the cards in this chunk that the audit log does not list for the job yet
     */
    record Chunk(Bytes ndjson, Set<CardId> unaudited, boolean isLast) {}

    ExportFileReader(ExportJob job, ExportPlan plan, String type) {
        this.job = job;
        this.plan = plan;
        this.type = type;
        if (type.equals(OUTCOMES)) {
            job.kickOff().warnings().ifPresent(this::addLine);
            plan.warnings().ifPresent(this::addLine);
        }
    }

    /** Reads the next chunk, which can be empty. Throws a 404 problem if the job has been deleted. */
    Chunk next(SqlSession session, ExportClient client) {
        ExportJobTable jobs = new ExportJobTable(session);
        if (!jobs.exists(job.id())) {
            throw ExportService.unknownJob();
        }
        ExportSelection selection = new ExportSelection(session, client, job);
        List<ExportedCard> cards = jobs.cards(job.id(), lastCard, MAX_CARDS);
        Set<CardId> unaudited = new LinkedHashSet<>();
        examined = 0;
        for (int i = 0; i < cards.size() && !isFull(); i++) {
            ExportedCard card = cards.get(i);
            int before = lines.length();
            if (read(selection, card)) {
                lastCard = card.card().value();
            }
            if (lines.length() > before && !card.audited() && !card.card().isDirectory()) {
                unaudited.add(card.card());
            }
        }
        Bytes ndjson = Bytes.of(lines.toString().getBytes(StandardCharsets.UTF_8));
        lines.setLength(0);
        return new Chunk(ndjson, unaudited, cards.isEmpty());
    }

    private boolean isFull() {
        return examined >= MAX_RESOURCES || lines.length() >= MAX_LENGTH;
    }

    /** Adds the lines of a card until the chunk is full, and returns whether the card has been read completely. */
    private boolean read(ExportSelection selection, ExportedCard card) {
        if (selection.isTreatmentOnly(card.card())) {
            return true;
        }
        if (type.equals(OUTCOMES)) {
            card.warnings().ifPresent(outcome -> addWarnings(selection.access(), card.card(), outcome));
            return true;
        }
        if (!partialCard.equals(Optional.of(card.card()))) {
            partialCard = Optional.of(card.card());
            lastEntry = "";
        }
        SqlSession session = selection.access().session();
        FhirResourceRenderer renderer = new FhirResourceRenderer(new ResourceRepository(session), selection.access());
        for (CurrentResourceVersion resource : new CardResourceScanner(session)
                .changedSince(card.card(), card.since(), type, lastEntry, MAX_RESOURCES - examined)) {
            examined++;
            lastEntry = resource.id();
            if (isWanted(selection, resource)) {
                addLine(renderer.render(resource).json());
            }
            if (isFull()) {
                return false;
            }
        }
        return true;
    }

    private boolean isWanted(ExportSelection selection, CurrentResourceVersion resource) {
        return (selection.request().isSystemLevel()
                        || !resource.isInDirectory()
                        || plan.providers().contains(resource.globalReference()))
                && selection.includes(resource);
    }

    /** Adds a card's warnings, and names its patient if the caller may read the Patient. */
    private void addWarnings(ResourceAccessPolicy access, CardId card, String outcome) {
        addLine(new LinkedCardFinder(access.session())
                .patient(card)
                .filter(access::allows)
                .map(patient -> ExportWarnings.about(patient, outcome))
                .orElse(outcome));
    }

    private void addLine(String json) {
        lines.append(LINE_BREAK.matcher(json).replaceAll("")).append('\n');
    }
}
