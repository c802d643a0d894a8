package health.countersign.lab.signin;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A patient or member of staff who can be chosen at sign-in.
 *
 * @param reference the relative reference to the person's FHIR resource; empty for the user of this machine
 * @param birthDate the date of birth, or an empty string
 */
record Person(Optional<String> reference, String name, String birthDate) {
    /** Returns the user of this machine, who acts as staff and has no FHIR resource. */
    static Person localUser() {
        return new Person(Optional.empty(), System.getProperty("user.name"), "");
    }

    /** Returns a guardian for trying apps. The RelatedPerson that it names is not stored. */
    static Person guardian() {
        return new Person(Optional.of("RelatedPerson/guardian"), "Guardian", "");
    }

    /** Reads a Patient or Practitioner. A person without a current name is shown by reference. */
    static Person of(JsonObject resource) {
        String reference = resource.getString("resourceType") + "/" + resource.getString("id");
        String name = resource.getJsonArray("name", JsonArray.of()).stream()
                .map(JsonObject.class::cast)
                .filter(each -> !List.of("old", "maiden").contains(each.getString("use", "")))
                .map(Person::format)
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse(reference);
        return new Person(Optional.of(reference), name, resource.getString("birthDate", ""));
    }

    private static String format(JsonObject name) {
        String parts = Stream.concat(
                        name.getJsonArray("given", JsonArray.of()).stream(), Stream.of(name.getValue("family")))
                .filter(Objects::nonNull)
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
        return name.getString("text", parts);
    }

    /** Returns the subject of the person's tokens, which is the ID of the FHIR resource if there is one. */
    String subject() {
        return reference.map(text -> text.substring(text.indexOf('/') + 1)).orElse(name);
    }
}
