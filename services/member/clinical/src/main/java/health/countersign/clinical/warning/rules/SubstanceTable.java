package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.texts;

import health.countersign.chart.reading.DrugName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The built-in table of substances and drug classes, which {@code substances.properties} holds. */
final class SubstanceTable {
    /** A word needs this many letters besides its stem, so that "April" is not an ACE inhibitor. */
    private static final int MIN_LETTERS_BESIDES_STEM = 2;

    private final Properties file = DataFiles.readProperties("substances.properties");
    private final Map<String, List<Ingredient>> byNameOrCode = new HashMap<>();
    private final Map<String, List<DrugClass>> byAtcGroup = new LinkedHashMap<>();
    private final Map<String, List<DrugClass>> bySuffix = new LinkedHashMap<>();
    private final Map<String, List<DrugClass>> byPrefix = new LinkedHashMap<>();
    private final Map<String, List<Ingredient>> partners = new HashMap<>();
    private final List<String> salts = texts(list("salts"), Spelling::keyOf);
    private final Set<String> vaccineComponents = Set.copyOf(texts(list("vaccineComponents"), Spelling::keyOf));
    private final Set<String> fillers = new HashSet<>(salts);

    SubstanceTable() {
        file.stringPropertyNames().stream()
                .filter(key -> key.endsWith(".names"))
                .sorted()
                .forEach(key -> addClass(key.substring(0, key.lastIndexOf('.'))));
        addStems("drugs.stems", List.of());
        addAll("drugs", Ingredient.Kind.DRUG, List.of());
        addAll("minerals", Ingredient.Kind.MINERAL, List.of());
        addAll("fluids", Ingredient.Kind.FLUID, List.of());
        addAll("vaccines", Ingredient.Kind.VACCINE, List.of());
        addAll("others", Ingredient.Kind.OTHER, List.of());
        for (String combination : list("combinations")) {
            List<String> sides = DataFiles.split(combination, ">");
            put(sides.get(0), findAll(sides.get(1)));
        }
        list("partners").forEach(this::addPartners);
        Stream.concat(list("fillers").stream(), DrugName.qualifiers().stream())
                .forEach(word -> fillers.add(Spelling.keyOf(word)));
    }

    /** Returns the ingredients of a listed code or of the key of a listed name, or an empty list. */
    List<Ingredient> find(String key) {
        return byNameOrCode.getOrDefault(key, List.of());
    }

    /** Returns the substances and classes with which an ingredient, or its class, is sold in fixed combinations. */
    List<Ingredient> partnersOf(Ingredient ingredient) {
        return Stream.concat(
                        Stream.of(ingredient.key()),
                        ingredient.classes().stream().map(DrugClass::key))
                .flatMap(key -> partners.getOrDefault(key, List.of()).stream())
                .toList();
    }

    /** Returns whether a word, given as its key, names no substance. Minerals are fillers too. */
    boolean isFiller(String key) {
        return fillers.contains(key);
    }

    boolean isVaccineComponent(Ingredient ingredient) {
        return vaccineComponents.contains(ingredient.key());
    }

    /** Returns the key of a word without an ending that German appends, as in "Metoprololsuccinat". */
    String withoutCompound(String key) {
        return Stream.concat(salts.stream(), Stream.of("allergi"))
                .filter(ending -> hasSuffix(key, ending))
                .map(ending -> Spelling.fold(key.substring(0, key.length() - ending.length())))
                .min(Comparator.comparingInt(String::length))
                .orElse(key);
    }

    Optional<Ingredient> findBySuffix(String key, String word) {
        return firstMatch(bySuffix, stem -> hasSuffix(key, stem), key, word);
    }

    Optional<Ingredient> findByPrefix(String key, String word) {
        return firstMatch(
                byPrefix,
                stem -> key.startsWith(stem) && key.length() >= stem.length() + MIN_LETTERS_BESIDES_STEM,
                key,
                word);
    }

    /** Returns an unnamed member of the class to which a code, such as {@code atc|J01CA04}, belongs. */
    Optional<Ingredient> findByAtcGroup(String code) {
        return firstMatch(byAtcGroup, code::startsWith, code, code.replace("atc|", "ATC "));
    }

    private static Optional<Ingredient> firstMatch(
            Map<String, List<DrugClass>> classes, Predicate<String> matches, String key, String name) {
        return classes.keySet().stream()
                .filter(matches)
                .findFirst()
                .map(match -> new Ingredient(key, name, Ingredient.Kind.DRUG, classes.get(match)));
    }

    private static boolean hasSuffix(String key, String suffix) {
        return key.endsWith(suffix) && key.length() >= suffix.length() + MIN_LETTERS_BESIDES_STEM;
    }

    private void addPartners(String entry) {
        List<String> sides = DataFiles.split(entry, ">");
        for (Ingredient one : findAll(sides.get(0))) {
            for (Ingredient other : findAll(sides.get(1))) {
                partners.computeIfAbsent(one.key(), any -> new ArrayList<>()).add(other);
                partners.computeIfAbsent(other.key(), any -> new ArrayList<>()).add(one);
            }
        }
    }

    /** Returns the ingredients of names that "+" separates. A name can also be known by its stem. */
    private List<Ingredient> findAll(String names) {
        return DataFiles.split(names, "+").stream()
                .flatMap(name -> {
                    String key = Spelling.keyOf(name);
                    return find(key).isEmpty()
                            ? Stream.of(findBySuffix(key, name).orElseThrow())
                            : find(key).stream();
                })
                .toList();
    }

    private void addClass(String id) {
        DrugClass own = classOf(id);
        List<DrugClass> classes = Stream.concat(
                        Stream.of(own), list(id + ".family").stream().map(family -> classOf("class." + family)))
                .toList();
        put(
                file.getProperty(id + ".names"),
                List.of(new Ingredient(own.key(), own.name(), Ingredient.Kind.CLASS, classes)));
        list(id + ".atc").forEach(group -> byAtcGroup.put("atc|" + group, classes));
        addStems(id + ".stems", classes);
        addAll(id + ".members", Ingredient.Kind.DRUG, classes);
    }

    /** A class without ATC groups of its own only joins other classes. */
    private DrugClass classOf(String id) {
        return new DrugClass(firstName(file.getProperty(id + ".names")), !file.containsKey(id + ".atc"));
    }

    private void addStems(String property, List<DrugClass> classes) {
        list(property).forEach(stem -> (stem.startsWith("-") ? bySuffix : byPrefix).put(Spelling.keyOf(stem), classes));
    }

    private void addAll(String property, Ingredient.Kind kind, List<DrugClass> classes) {
        for (String entry : list(property)) {
            String name = firstName(entry);
            put(entry, List.of(new Ingredient(Spelling.keyOf(name), name, kind, classes)));
        }
    }

    private void put(String entry, List<Ingredient> ingredients) {
        DataFiles.split(entry, "=")
                .forEach(name -> byNameOrCode.put(name.contains("|") ? name : Spelling.keyOf(name), ingredients));
    }

    private static String firstName(String entry) {
        return DataFiles.split(entry, "=").get(0);
    }

    private List<String> list(String property) {
        return DataFiles.split(file.getProperty(property, ""), ",");
    }
}
