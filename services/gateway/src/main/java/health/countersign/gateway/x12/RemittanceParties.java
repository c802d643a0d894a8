package health.countersign.gateway.x12;

import health.countersign.accounts.claim.Payer;
import health.countersign.gateway.x12.syntax.AsciiTransliterator;
import health.countersign.gateway.x12.syntax.Loop;
import health.countersign.gateway.x12.syntax.Segment;
import java.util.ArrayList;
import java.util.List;

/**
 * The payer and the payee of an 835 (loops 1000A and 1000B).
 *
 * @param stated the heading of the payer's own 835, which may be empty. Its segments are preferred, and never cut.
 */
record RemittanceParties(Loop stated, Payer payer, String payeeName, String npi) {
    private static final int MAX_NAME = 60;
    private static final int MAX_ADDRESS_LINE = 55;
    private static final int MAX_CITY = 30;
    private static final int STATE_LENGTH = 2;
    private static final int MAX_POSTAL_CODE = 15;
    private static final int MAX_REFERENCE = 50;
    private static final int MAX_PHONE = 256;

    List<Segment> segments(X12Settings settings, TextLimiter limiter) {
        if (stated.first("N1").exists()) {
            return stated.split("N1").stream()
                    .flatMap(party -> party.only("N1", "N3", "N4", "REF", "PER", "RDM").stream())
                    .toList();
        }
        X12Settings.PayerSettings known = settings.payer(payer.id());
        String name = limiter.fit(payer.name(), MAX_NAME, "the payer's name");
        List<Segment> segments = new ArrayList<>(List.of(Segment.of("N1", "PR", name)));
        segments.addAll(address(
                known.address().or(() -> PayerAddress.of(payer.reference())).orElse(PayerAddress.UNKNOWN), limiter));
        if (!payer.id().isEmpty()) {
            segments.add(Segment.of("REF", "2U", limiter.fit(payer.id(), MAX_REFERENCE, "the payer id")));
        }
        String phone = limiter.fit(known.phone().orElse(""), MAX_PHONE, "the payer's phone number");
        segments.add(Segment.of("PER", "BL", name, phone.isEmpty() ? "" : "TE", phone));
        segments.add(Segment.of("N1", "PE", limiter.fit(payeeName, MAX_NAME, "the payee's name"), "XX", npi));
        return List.copyOf(segments);
    }

    private static List<Segment> address(PayerAddress address, TextLimiter limiter) {
        String street = AsciiTransliterator.apply(address.street());
        String first = ElementParser.shorten(street, MAX_ADDRESS_LINE);
        String second = street.substring(first.length()).strip();
        return List.of(
                Segment.of("N3", first, limiter.fit(second, MAX_ADDRESS_LINE, "line 2 of the payer's address")),
                Segment.of(
                        "N4",
                        limiter.fit(address.city(), MAX_CITY, "the city in the payer's address"),
                        limiter.fitOrOmit(address.state(), STATE_LENGTH, "the state in the payer's address"),
                        limiter.fit(address.postalCode(), MAX_POSTAL_CODE, "the postal code in the payer's address")));
    }
}
