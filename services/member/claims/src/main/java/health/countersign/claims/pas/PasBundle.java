package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import health.countersign.accounts.claim.Payer;
import health.countersign.domain.MalformedException;
import health.countersign.member.submit.RawJsonSplitter;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.FhirJsonCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A PAS Request Bundle or Inquiry Request Bundle, which resolves the references between its resources. */
final class PasBundle {
    private static final int MAX_ENTRIES = 5_000;
    private static final Entry MISSING = new Entry("", MissingNode.getInstance());

    private final byte[] bytes;
    private final JsonNode tree;
    private final Entry claim;
    private final Map<String, List<Entry>> byAddress = new HashMap<>();

    /**
     * A resource of the Bundle.
     *
     * @param fullUrl empty if the entry has none, or if the resource is contained in the Claim
     */
    record Entry(String fullUrl, JsonNode resource) {
        String type() {
            return resource.path("resourceType").asText();
        }

        String id() {
            return resource.path("id").asText();
        }
    }

    private PasBundle(byte[] bytes, JsonNode tree) {
        this.bytes = bytes;
        this.tree = tree;
        List<Entry> entries = readEntries(tree);
        this.claim = selectClaim(entries);
        for (Entry entry : entries) {
            Stream.of(entry.fullUrl(), entry.type() + "/" + entry.id(), "urn:uuid:" + entry.id())
                    .filter(address -> !address.isEmpty())
                    .distinct()
                    .forEach(address -> index(address, entry));
        }
        claim.resource()
                .path("contained")
                .forEach(each -> index("#" + each.path("id").asText(), new Entry("", each)));
    }

    /**
     * Parses a Bundle, or a Parameters resource with one Bundle. Only the Claim is validated, because the other
     * resources reach the payer unchanged.
     *
     * @throws ProblemException with status 400, 413 or 422 if the body is not an acceptable request
     */
    public static PasBundle parse(byte[] body) {
        // Jackson would also accept UTF-16 and UTF-32, but the bytes are later served as UTF-8.
        if (IntStream.range(0, Math.min(4, body.length)).anyMatch(index -> body[index] == 0)) {
            throw Problems.malformed("The request body must be JSON in UTF-8, not in UTF-16 or UTF-32.");
        }
        try {
            JsonNode tree = FhirJsonCodec.readExact(body);
            PasBundle bundle = tree.path("resourceType").asText().equals("Parameters")
                    ? unwrap(body, tree.path("parameter"))
                    : new PasBundle(body, tree);
            PasClaimValidator.validate(bundle.claim());
            return bundle;
        } catch (MalformedException e) {
            throw Problems.malformed("The request body is not valid JSON: " + e.getMessage() + ".");
        }
    }

    private static PasBundle unwrap(byte[] body, JsonNode parameters) {
        if (parameters.size() != 1 || !parameters.path(0).path("resource").isObject()) {
            throw Problems.malformed("The Parameters resource must have one parameter, 'resource', with the Bundle.");
        }
        byte[] parameter = RawJsonSplitter.elements(RawJsonSplitter.fields(body).get("parameter"))
                .get(0);
        return new PasBundle(RawJsonSplitter.fields(parameter).get("resource"), parameters.at("/0/resource"));
    }

    private static List<Entry> readEntries(JsonNode bundle) {
        if (!bundle.path("resourceType").asText().equals("Bundle")
                || !bundle.path("type").asText().equals("collection")) {
            throw Problems.malformed("Send a Bundle of type 'collection' whose first entry is the Claim.");
        }
        if (bundle.path("entry").size() > MAX_ENTRIES) {
            throw Problems.tooLarge("A Bundle can have at most " + MAX_ENTRIES + " entries.");
        }
        List<Entry> entries = new ArrayList<>();
        for (JsonNode entry : bundle.path("entry")) {
            if (!entry.at("/resource/resourceType").isTextual()) {
                throw Problems.malformed(
                        "Bundle.entry[" + entries.size() + "] must have a resource with a resourceType.");
            }
            entries.add(new Entry(entry.path("fullUrl").asText(""), entry.get("resource")));
        }
        return entries;
    }

    private static Entry selectClaim(List<Entry> entries) {
        List<Entry> claims =
                entries.stream().filter(entry -> entry.type().equals("Claim")).toList();
        if (claims.isEmpty()) {
            throw Problems.malformed("The Bundle has no Claim. Its first entry must be the Claim.");
        }
        if (claims.size() > 1 && !claims.get(0).resource().has("related")) {
            throw Problems.malformed("The Bundle has several Claims, and the first one does not update another."
                    + " Send one Bundle for each request, with the newest Claim first.");
        }
        return claims.get(0);
    }

    private void index(String address, Entry entry) {
        List<Entry> known = byAddress.computeIfAbsent(address, key -> new ArrayList<>());
        if (known.isEmpty() || !known.get(0).resource().equals(entry.resource())) {
            known.add(entry);
        }
    }

    /** Returns the bytes of the Bundle as they were sent. The caller must not modify them. */
    byte[] bytes() {
        return bytes;
    }

    JsonNode tree() {
        return tree;
    }

    Entry claimEntry() {
        return claim;
    }

    JsonNode claim() {
        return claim.resource();
    }

    JsonNode patient() {
        return resolve(claim().path("patient")).resource();
    }

    /** Returns the reference to the Coverage under which the services are requested. */
    JsonNode coverageReference() {
        return Payer.focalInsurance(claim()).path("coverage");
    }

    JsonNode coverage() {
        return resolve(coverageReference()).resource();
    }

    /** Returns the reference to the insurer. Early versions of PAS name the insurer only in the Coverage. */
    JsonNode insurerReference() {
        return claim().has("insurer") ? claim().get("insurer") : coverage().at("/payor/0");
    }

    /** Returns the target of a Reference. Its resource is a missing node if the Bundle does not have the target. */
    Entry resolve(JsonNode reference) {
        String address = reference.path("reference").asText().split("/_history/", 2)[0];
        String server = claim.fullUrl().substring(0, claim.fullUrl().lastIndexOf("/Claim/") + 1);
        List<Entry> found = byAddress.getOrDefault(server + address, byAddress.getOrDefault(address, List.of(MISSING)));
        if (found.size() > 1) {
            throw Problems.malformed(
                    "The reference '%.200s' matches several different entries of the Bundle.".formatted(address));
        }
        return found.get(0);
    }

    /** Returns whether another Bundle differs only in formatting, or in its own id, identifier and timestamp. */
    boolean hasSameContent(JsonNode other) {
        return Stream.of("/entry", "/meta/security")
                .allMatch(pointer -> tree.at(pointer).equals(other.at(pointer)));
    }
}
