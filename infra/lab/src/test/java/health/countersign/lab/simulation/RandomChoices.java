package health.countersign.lab.simulation;

import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** The seeded source of all choices in a run. */
record RandomChoices(Random random) {

    static final List<String> CODES = List.of("99214", "93000", "36415");

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    <T> T oneOf(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /** Returns an amount from 1 to {@code max} cents. */
    long upTo(long max) {
        return 1L + random.nextInt(Math.toIntExact(max));
    }

    /** Returns the whole amount in half of the cases, and otherwise a part of it. */
    long allOrPartOf(long amount) {
        return random.nextBoolean() ? amount : upTo(amount);
    }

    List<Claim.Service> services() {
        return CODES.stream()
                .limit(upTo(CODES.size()))
                .map(code -> new Claim.Service(code, 2_000 + upTo(40_000)))
                .toList();
    }

    Person person(String key, Payer primaryPayer, Payer secondaryPayer) {
        LocalDate birthDate = LocalDate.of(1940, 1, 1).plusDays(upTo(20_000));
        return new Person(key, name(), name(), birthDate, primaryPayer, secondaryPayer);
    }

    private String name() {
        return random.ints(7, 'A', 'Z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    }
}
