package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.Authorization;
import health.countersign.accounts.authorization.AuthorizationEntry;
import health.countersign.accounts.authorization.PasExtension;
import health.countersign.fhir.value.FhirJson;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import health.countersign.platform.http.Problems;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the authorizations of a patient that an inquiry asks about. */
final class InquiryMatcher {
    private static final FieldPath CODES = FieldPath.of("productOrService.coding.code");

    private final JsonNode items;
    private final List<Identifier> provider;

    InquiryMatcher(PasBundle inquiry, RequestSource source) {
        this.items = inquiry.claim().path("item");
        this.provider = source.provider().keys();
        if (provider.isEmpty()) {
            throw Problems.malformed(
                    "Claim.provider of an inquiry must have an NPI. Include the provider in the Bundle.");
        }
    }

    boolean matches(Authorization authorization) {
        Set<String> numbers = new HashSet<>(authorization.numbers());
        Stream.concat(authorization.requests().stream(), authorization.decisions().stream())
                .flatMap(entry -> entry.resource().path("item").valueStream())
                .forEach(item -> numbers.addAll(numbersOf(item)));
        NavigableSet<String> codes = authorization.items().stream()
                .flatMap(item -> CODES.all(item.requested()))
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(TreeSet::new));
        return authorization.requests().stream()
                        .map(AuthorizationEntry::resource)
                        .anyMatch(this::hasProvider)
                && (items.isEmpty() || items.valueStream().anyMatch(item -> matchesItem(item, numbers, codes)));
    }

    private boolean hasProvider(JsonNode request) {
        return Stream.of(
                        RequestSource.ofStored(request).provider().keys(),
                        Identifier.at(request, "provider.identifier"),
                        Identifier.at(request, "careTeam.provider.identifier"))
                .flatMap(List::stream)
                .anyMatch(identifier -> provider.stream().anyMatch(identifier::matches));
    }

    private static boolean matchesItem(JsonNode item, Set<String> numbers, NavigableSet<String> codes) {
        if (!numbersOf(item).isEmpty()) {
            return numbersOf(item).stream().anyMatch(numbers::contains);
        }
        List<String> wanted = CODES.all(item)
                .map(JsonNode::asText)
                .filter(code -> !code.equals("not-applicable"))
                .toList();
        JsonNode rangeEnd =
                FhirJson.extension(item, PasExtension.CODE_RANGE_END.url()).at("/valueCodeableConcept/coding/0/code");
        return wanted.isEmpty()
                || wanted.stream()
                        .anyMatch(first -> Optional.ofNullable(codes.ceiling(first))
                                .filter(code -> code.compareTo(rangeEnd.asText(first)) <= 0)
                                .isPresent());
    }

    private static List<String> numbersOf(JsonNode item) {
        return Stream.of(PasExtension.AUTHORIZATION_NUMBER.url(), Extensions.pas("administrationReferenceNumber"))
                .map(url -> Extensions.text(item, url))
                .filter(number -> !number.isEmpty())
                .toList();
    }
}
