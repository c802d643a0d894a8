package health.countersign.chart.substance;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Reads the ingredients of RxNorm's concepts from RXNCONSO.RRF and RXNREL.RRF. */
final class RxNormReader {
    private static final int MAX_CONCEPTS = 1_000_000;
    private static final int MAX_RELATIONS = 3_000_000;
    /** The longest path to an ingredient leads from a pack through a product, a combination and a salt. */
    private static final int MAX_PATH_LENGTH = 6;

    private static final int CONCEPT_COLUMNS = 18;
    private static final int CONCEPT_ID = 0;
    private static final int CONCEPT_SOURCE = 11;
    private static final int TERM_TYPE = 12;
    private static final int TERM = 14;

    private static final int RELATION_COLUMNS = 16;
    /** A row states the relation that its second concept has to its first. */
    private static final int OBJECT_ID = 0;

    private static final int SUBJECT_ID = 4;
    private static final int RELATION = 7;
    private static final int RELATION_SOURCE = 10;

    /** Ingredients, precise ingredients and brands. The names of products are composed of these. */
    private static final Set<String> NAME_TYPES = Set.of("IN", "PIN", "BN");

    private static final Set<String> TOWARD_INGREDIENT = Set.of(
            "has_ingredient", "has_ingredients", "has_part", "consists_of", "tradename_of", "contains", "form_of");

    private final Map<String, Concept> concepts = new HashMap<>();
    private final Map<String, List<Concept>> byName = new HashMap<>();
    private int relationCount;

    /** The ingredients by {@code rxnorm|code}, and by the key of a name. */
    record Content(Map<String, List<Ingredient>> byCode, Map<String, List<Ingredient>> byName) {}

    private static final class Concept {
        private final List<Concept> parts = new ArrayList<>();
        private List<Ingredient> ingredients = List.of();
        private boolean isIngredient;
    }

    private RxNormReader() {}

    /**
     * Reads the files of a directory.
     *
     * @param classify returns the substances for the name of an ingredient
     */
    static Content read(Path directory, Function<String, List<Ingredient>> classify) {
        Path folder = Files.isDirectory(directory.resolve("rrf")) ? directory.resolve("rrf") : directory;
        RrfFile names = new RrfFile(folder.resolve("RXNCONSO.RRF"), CONCEPT_COLUMNS);
        RrfFile relations = new RrfFile(folder.resolve("RXNREL.RRF"), RELATION_COLUMNS);
        RxNormReader reader = new RxNormReader();
        names.forEachRow(row -> reader.addConcept(row, classify, names));
        if (reader.concepts.values().stream().noneMatch(concept -> concept.isIngredient)) {
            throw names.invalid("has no ingredient of the source RXNORM");
        }
        relations.forEachRow(row -> reader.addRelation(row, relations));
        if (reader.relationCount == 0) {
            throw relations.invalid("has no ingredient relation between the concepts of RXNCONSO.RRF");
        }
        return reader.resolve();
    }

    private void addConcept(String[] row, Function<String, List<Ingredient>> classify, RrfFile file) {
        if (!row[CONCEPT_SOURCE].equals("RXNORM")) {
            return;
        }
        Concept concept = concepts.computeIfAbsent(row[CONCEPT_ID], id -> new Concept());
        if (row[TERM_TYPE].equals("IN")) {
            concept.isIngredient = true;
            concept.ingredients = classify.apply(row[TERM]);
        }
        if (NAME_TYPES.contains(row[TERM_TYPE])) {
            byName.computeIfAbsent(Spelling.keyOf(row[TERM]), key -> new ArrayList<>())
                    .add(concept);
        }
        if (Math.max(concepts.size(), byName.size()) > MAX_CONCEPTS) {
            throw file.invalid("has more than " + MAX_CONCEPTS + " concepts");
        }
    }

    private void addRelation(String[] row, RrfFile file) {
        Concept subject = concepts.get(row[SUBJECT_ID]);
        Concept object = concepts.get(row[OBJECT_ID]);
        boolean isWanted = row[RELATION_SOURCE].equals("RXNORM") && TOWARD_INGREDIENT.contains(row[RELATION]);
        if (!isWanted || subject == null || object == null || subject.isIngredient) {
            return;
        }
        subject.parts.add(object);
        relationCount++;
        if (relationCount > MAX_RELATIONS) {
            throw file.invalid("has more than " + MAX_RELATIONS + " ingredient relations");
        }
    }

    /** Passes the ingredients along the relations in rounds, which a cycle cannot prolong. */
    private Content resolve() {
        for (int round = 0; round < MAX_PATH_LENGTH; round++) {
            concepts.values().stream()
                    .filter(concept -> !concept.isIngredient)
                    .forEach(concept -> concept.ingredients = ingredientsOf(concept.parts));
        }
        Content content = new Content(new HashMap<>(), new HashMap<>());
        concepts.forEach((id, concept) -> content.byCode().put("rxnorm|" + id, concept.ingredients));
        byName.forEach((key, named) -> content.byName().put(key, ingredientsOf(named)));
        return content;
    }

    private static List<Ingredient> ingredientsOf(List<Concept> parts) {
        return parts.size() == 1
                ? parts.get(0).ingredients
                : parts.stream()
                        .flatMap(part -> part.ingredients.stream())
                        .distinct()
                        .toList();
    }
}
