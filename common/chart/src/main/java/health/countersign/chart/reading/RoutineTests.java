package health.countersign.chart.reading;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes measurements, tests and notes that nearly every patient has. That a patient had one of them reveals
 * nothing, so restricting one result does not restrict the next.
 */
final class RoutineTests {
    private static final String METABOLIC_PANELS = "24320-4 24321-2 24322-0 24323-8 24326-1 24362-6 51990-0 2951-2"
            + " 2947-0 2823-3 6298-4 2075-0 2069-3 2028-9 20565-8 1963-8 3094-0 6299-2 2160-0 38483-4 33914-3 62238-1"
            + " 98979-8 2345-7 2339-0 17861-6 49765-1 19123-9 2777-1 33037-3 2885-2 1751-7 10834-0 1975-2 6768-6 1742-6"
            + " 1920-8";
    private static final String BLOOD_COUNTS = "58410-2 57021-8 6690-2 26464-8 789-8 718-7 30313-1 4544-3 20570-8"
            + " 787-2 785-6 786-4 788-0 21000-5 777-3 26515-7 32207-3 32623-1";
    private static final String OTHER_TESTS = "57698-3 24331-1 2093-3 2571-8 2085-9 13457-7 18262-6 4548-4 3016-3"
            + " 5902-2 6301-6 1988-5 24356-8 24357-6 72166-2 72514-3";
    private static final String NOTES = "34109-9 34117-2 51847-2 11506-3 11488-4 18842-5 11502-2 48767-8 8251-1";

    /** The LOINC codes, as {@code system|code}. */
    private static final Set<String> CODES = Stream.of(METABOLIC_PANELS, BLOOD_COUNTS, OTHER_TESTS, NOTES)
            .flatMap(codes -> Stream.of(codes.split(" ", -1)))
            .map(code -> Codings.LOINC + "|" + code)
            .collect(Collectors.toUnmodifiableSet());

    private static final Pattern NAME = Pattern.compile("((systolic |diastolic )?blood pressure|bp|pulse|heart rate"
            + "|respiratory rate|(body )?(weight|height|temperature)|bmi|sodium|potassium|chloride|creatinine|glucose"
            + "|calcium|ha?emoglobin|ha?ematocrit|platelets|wbc|cbc|bmp|cmp"
            + "|((progress|clinical|lab|laboratory) )?(note|comment|report|result|test|observation)s?)");

    private RoutineTests() {}

    static boolean includes(FactIdentity test, Reading reading) {
        return reading.group() == Group.VITAL_SIGNS
                || test.codes().stream().anyMatch(CODES::contains)
                || (test.codes().stream().noneMatch(FactIdentity::isPublic)
                        && NAME.matcher(test.name()).matches());
    }
}
