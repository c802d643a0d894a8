package health.countersign.lab.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** A patient, who has one card, or two if both hospitals have registered her. */
final class Person {

    /** A hospital's registration of the person, with the id of its FHIR Patient. */
    record Card(String id, String recordNumber, String patient) {}

    final String key;
    final String family;
    final String given;
    final LocalDate birthDate;
    final Payer primaryPayer;
    final Payer secondaryPayer;
    final List<Card> cards = new ArrayList<>();
    boolean isLinked;

    Person(String key, String family, String given, LocalDate birthDate, Payer primaryPayer, Payer secondaryPayer) {
        this.key = key;
        this.family = family;
        this.given = given;
        this.birthDate = birthDate;
        this.primaryPayer = primaryPayer;
        this.secondaryPayer = secondaryPayer;
    }

    String memberId(Payer payer) {
        return "W" + payer.id + key;
    }

    /** Returns NM103 to NM109 for the person as a member of a plan. */
    String x12Name(Payer payer) {
        return "%s*%s****MI*%s".formatted(family, given, memberId(payer));
    }

    @Override
    public String toString() {
        return key;
    }
}
