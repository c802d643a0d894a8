package health.countersign.domain;

import java.util.Locale;
import java.util.Optional;

/**
 * The term of a consortium under which a card's parties follow the patient. Her plans join when she presents their
 * coverage, and providers that register her get her record. Without this term, partner lists decide.
 */
public enum SharingTerm {
    /** A provider that registers a known patient is admitted automatically if the match is certain. */
    TREATMENT,

    /** A person must also attest the patient's consent to each admission. */
    CONSENT;

    /** The word for the absence of this term, in a terms file and on the command line. */
    public static final String PARTNERS = "partners";

    public static SharingTerm of(String wire) {
        return JsonTrees.byWireName(values(), SharingTerm::wire, wire, "sharing term");
    }

    /** Parses the name of a term, or {@value #PARTNERS} for none. */
    public static Optional<SharingTerm> ofChoice(String choice) {
        return choice.equals(PARTNERS) ? Optional.empty() : Optional.of(of(choice));
    }

    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }
}
