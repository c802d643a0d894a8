package health.countersign.fhir.identity;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.codec.language.DoubleMetaphone;

/**
 * Derives the keys under which a Patient is indexed for duplicate detection. Only Patients that share a key are
 * compared. Each Patient gets several keys, so that a duplicate is still found if one field is wrong. The keys must
 * stay in the organization's own database, because they contain patient data.
 */
public final class PatientBlockingKeyBuilder {
    private static final DoubleMetaphone METAPHONE = new DoubleMetaphone();

    private PatientBlockingKeyBuilder() {}

    /**
     * Returns the keys under which a Patient is indexed for the duplicate search. The result is empty if all of the
     * Patient's values are placeholders, such as the name Unknown.
     */
    public static SortedSet<String> of(NormalizedPatientProfile patient) {
        Set<String> given = phoneticCodes(patient.givenNames());
        Set<String> family = phoneticCodes(patient.familyNames());
        Set<String> names = new TreeSet<>(given);
        names.addAll(family);
        SortedSet<String> keys = new TreeSet<>();
        patient.identifiers().forEach(identifier -> keys.add("identifier " + identifier.key()));
        patient.phones().forEach(phone -> keys.add("phone " + phone));
        given.forEach(first -> family.forEach(last -> keys.add(namePair(first, last))));
        patient.postalCodes().forEach(code -> names.forEach(name -> keys.add("postal " + code + " " + name)));
        patient.birthDate().ifPresent(date -> {
            keys.add("born " + date);
            // Also add a key that combines the birth date with each name, because a common date such as January 1
            // matches too many patients on its own.
            names.forEach(name -> keys.add("born " + date + " " + name));
            // In a large store, even that combination can be too common. The full name makes it selective again.
            given.forEach(first -> family.forEach(last -> keys.add("born " + date + " " + namePair(first, last))));
        });
        return keys;
    }

    /**
     * Returns the index key for a first name and a last name. Senders sometimes swap the two names, so the key lists
     * them in alphabetical order.
     */
    private static String namePair(String one, String other) {
        return one.compareTo(other) <= 0 ? "name " + one + " " + other : namePair(other, one);
    }

    /**
     * Returns the phonetic code of each word. A word in a non-Latin script has no phonetic code and is returned
     * unchanged.
     */
    private static Set<String> phoneticCodes(Set<String> words) {
        return words.stream()
                .map(word -> {
                    String sound = METAPHONE.doubleMetaphone(word);
                    return sound == null || sound.isEmpty() ? word : sound;
                })
                .collect(Collectors.toSet());
    }
}
