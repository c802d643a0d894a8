package health.countersign.gateway.cda;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The narrative of one section, divided into rows. It finds the row of an entry through an index. */
final class SectionNarrative {
    /** A longer text describes several entries. */
    private static final int MAX_ROW_LENGTH = 2_000;

    /** A word that is in more rows does not identify an entry. */
    private static final int MAX_CANDIDATES = 50;

    private static final int MIN_NAME_LENGTH = 3;
    private static final Pattern WORD_END = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern HEADING = Pattern.compile("(?:(active|current)|(resolved|inactive|discontinued)|\\w+)"
            + " (?:\\w+ )?(?:concerns|problems|conditions|diagnoses|medications|prescriptions|allergies):?");
    /** Matches a line that may be a heading in other words, such as "Medications at discharge" or "Continue:". */
    private static final Pattern OTHER_HEADING = Pattern.compile(":$|^(active|current|ongoing|continue|new)\\b"
            + "|\\b(concerns|problems|conditions|diagnoses|medications|prescriptions|allergies|list)\\b");

    private static final Set<String> CONTAINERS = Set.of("text", "table", "tbody", "list");

    private final CdaElement text;
    private final NavigableMap<Integer, NarrativeRow> rowsByOffset = new TreeMap<>();
    private final Map<String, List<IndexedRow>> rowsByWord = new HashMap<>();
    private final String content;
    private final boolean absence;

    /** A row with the results of its analysis, because each entry of the section may look at it. */
    private record IndexedRow(NarrativeRow row, String normalized, Set<String> phrases, NarrativeRow.Wording wording) {}

    SectionNarrative(CdaElement section) {
        text = section.first("text");
        NarrativeRow.Wording heading = NarrativeRow.Wording.SILENT;
        NavigableSet<Integer> blockEnds = text.children().stream()
                .filter(block -> CONTAINERS.contains(block.name()))
                .map(block -> block.start() + block.length())
                .collect(Collectors.toCollection(TreeSet::new));
        int offset = text.start();
        int headingOffset = offset;
        for (String line : text.lines().split("\n", -1)) {
            Integer blockEnd = blockEnds.higher(headingOffset);
            if (heading == NarrativeRow.Wording.ENDED
                    && ((blockEnd != null && blockEnd <= offset) || mayBeHeading(line))) {
                // A heading ends only the entries of its own table or list.
                heading = NarrativeRow.Wording.SILENT;
            }
            Matcher matcher = HEADING.matcher(NarrativeRow.normalize(line));
            if (matcher.matches()) {
                heading = headingOf(matcher);
                headingOffset = offset + line.length() - 1;
            } else if (!line.isBlank() && line.length() <= MAX_ROW_LENGTH) {
                index(offset, new NarrativeRow(line, heading));
            }
            offset += line.length() + 1;
        }
        content = withoutHeaders(text);
        absence = AbsenceWording.matches(content);
    }

    private static boolean mayBeHeading(String line) {
        return !line.strip().contains("\t")
                && OTHER_HEADING.matcher(NarrativeRow.normalize(line)).find();
    }

    private static NarrativeRow.Wording headingOf(Matcher heading) {
        if (heading.group(1) != null) {
            return NarrativeRow.Wording.CURRENT;
        }
        return heading.group(2) != null ? NarrativeRow.Wording.ENDED : NarrativeRow.Wording.SILENT;
    }

    private void index(int offset, NarrativeRow row) {
        rowsByOffset.put(offset, row);
        IndexedRow indexed = new IndexedRow(
                row, NarrativeRow.normalize(row.text()), row.phrases().collect(Collectors.toSet()), row.wording());
        words(row.text())
                .distinct()
                .forEach(word -> rowsByWord
                        .computeIfAbsent(word, key -> new ArrayList<>())
                        .add(indexed));
    }

    private static String withoutHeaders(CdaElement text) {
        String all = text.lines();
        StringBuilder kept = new StringBuilder();
        int from = 0;
        for (CdaElement header :
                text.subtree().filter(SectionNarrative::isHeader).toList()) {
            int start = header.start() - text.start();
            if (start >= from) {
                kept.append(all, from, start);
                from = start + header.length();
            }
        }
        return kept.append(all, from, all.length()).toString();
    }

    private static boolean isHeader(CdaElement element) {
        return element.name().equals("thead")
                || (element.name().equals("caption") && element.parent().name().equals("table"))
                || (element.name().equals("tr") && !element.first("td").exists());
    }

    /** Returns the text on one line, without the captions and column headers of tables. */
    String content() {
        return content.lines()
                .map(line -> Stream.of(line.split("\t", -1))
                        .map(String::strip)
                        .filter(cell -> !cell.isEmpty())
                        .collect(Collectors.joining(", ")))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Returns whether the narrative states only that there is nothing to list, or that nothing is known. */
    boolean statesOnlyAbsence() {
        return absence;
    }

    /** Returns the row that contains an element of this narrative. */
    Optional<NarrativeRow> rowOf(CdaElement target) {
        if (CONTAINERS.contains(target.name()) || target.ancestors().noneMatch(text::equals)) {
            return Optional.empty();
        }
        Optional<Map.Entry<Integer, NarrativeRow>> line = Optional.ofNullable(rowsByOffset.floorEntry(target.start()))
                .filter(row ->
                        target.start() <= row.getKey() + row.getValue().text().length());
        NarrativeRow.Wording heading = line.map(row -> row.getValue().heading()).orElse(NarrativeRow.Wording.SILENT);
        // A list item can have several lines.
        return Stream.concat(Stream.of(target), target.ancestors())
                .filter(outer -> outer.name().equals("tr") || outer.name().equals("item"))
                .findFirst()
                .filter(row -> row.length() <= MAX_ROW_LENGTH)
                .map(row -> new NarrativeRow(row.lines(), heading))
                .or(() -> line.map(Map.Entry::getValue));
    }

    /**
     * Returns the row that has a code or a name. Rows that disagree about the status are told apart by the year.
     *
     * @param year the year in which the entry began, or an empty string
     */
    Optional<NarrativeRow> find(String name, String year) {
        String wanted = NarrativeRow.normalize(name);
        List<IndexedRow> rows = words(wanted)
                .map(word -> rowsByWord.getOrDefault(word, List.of()))
                .min(Comparator.comparingInt(List::size))
                .filter(candidates -> candidates.size() <= MAX_CANDIDATES && wanted.length() >= MIN_NAME_LENGTH)
                .orElse(List.of())
                .stream()
                .filter(row -> row.normalized().contains(wanted))
                .toList();
        rows = narrow(rows, row -> row.phrases().contains(wanted));
        rows = narrow(rows, row -> row.normalized().contains(year));
        return rows.stream().map(IndexedRow::wording).distinct().count() == 1
                ? Optional.of(rows.get(0).row())
                : Optional.empty();
    }

    private static List<IndexedRow> narrow(List<IndexedRow> rows, Predicate<IndexedRow> preferred) {
        List<IndexedRow> fewer =
                rows.size() > 1 ? rows.stream().filter(preferred).toList() : rows;
        return fewer.isEmpty() ? rows : fewer;
    }

    private static Stream<String> words(String text) {
        return WORD_END.splitAsStream(text.toLowerCase(Locale.ROOT)).filter(word -> !word.isEmpty());
    }
}
