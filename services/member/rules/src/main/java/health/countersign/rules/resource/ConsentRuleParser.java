package health.countersign.rules.resource;

import static health.countersign.rules.resource.ConsentVocabulary.SHARING_ACTIONS;
import static health.countersign.rules.resource.ConsentVocabulary.SHARING_PURPOSES;
import static health.countersign.rules.resource.ConsentVocabulary.codes;
import static health.countersign.rules.resource.ConsentVocabulary.hasAny;
import static health.countersign.rules.resource.ConsentVocabulary.items;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.SharingRestriction;
import health.countersign.rules.resource.ConsentVocabulary.Topic;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the policy and the provisions of one Consent to {@link ConsentRule}s. Where a provision cannot be enforced
 * exactly, a denial is widened and an exception is dropped.
 */
final class ConsentRuleParser {
    private static final String TYPE = "type";
    private static final String ACTOR = "actor";
    private static final String ACTION = "action";
    private static final String PERIOD = "period";
    private static final String PURPOSE = "purpose";
    private static final String PROVISION = "provision";
    private static final String PERMIT = "permit";
    private static final String TREAT = "TREAT";

    /** The elements that leave a provision valid for all data. */
    private static final Set<String> WHOLE_RECORD_ELEMENTS =
            Set.of("id", "extension", TYPE, ACTOR, ACTION, PERIOD, PURPOSE, PROVISION);

    private static final Set<String> RECIPIENT_ROLES = Set.of("IRCP", "PRCP");

    /** The roles of actors that select data: its custodian, author or informant. */
    private static final Set<String> SOURCE_ROLES = Set.of("CST", "AUT", "INF");

    private final JsonNode consent;
    private final Set<String> members;
    private final Topic topic;
    private final boolean hasUnknownModifier;

    /**
     * The terms that a provision inherits from the provisions around it.
     *
     * @param denied the purposes of the enclosing denial, or empty if no denial encloses the provision
     * @param partial whether an enclosing provision limits a nested exception to some data or purposes
     */
    private record Context(
            JsonNode actors,
            JsonNode purposes,
            Instant from,
            Instant until,
            Optional<JsonNode> denied,
            boolean partial) {
        static final Context ROOT = new Context(
                MissingNode.getInstance(),
                MissingNode.getInstance(),
                SharingRestriction.NO_START,
                SharingRestriction.NO_END,
                Optional.empty(),
                false);
    }

    /** @param members the ids of the consortium's present and former members */
    ConsentRuleParser(JsonNode consent, Set<String> members) {
        this.consent = consent;
        this.members = members;
        this.topic = ConsentVocabulary.topic(consent);
        this.hasUnknownModifier = consent.has("implicitRules") || consent.findValue("modifierExtension") != null;
    }

    List<ConsentRule> parse() {
        List<JsonNode> roots =
                items(consent.path(PROVISION)).isEmpty() ? List.of(object()) : items(consent.path(PROVISION));
        return roots.stream().map(this::parseRoot).toList();
    }

    private ConsentRule parseRoot(JsonNode root) {
        if (deniesByPolicy(root)) {
            return parse(denialAround(root), Context.ROOT);
        }
        boolean hasUnstatedRestriction =
                !root.has(TYPE) && ConsentVocabulary.announcesRestriction(consent) && !containsDenial(root);
        return hasUnstatedRestriction
                ? parse(denialAround(root), Context.ROOT).asStricter()
                : parse(root, Context.ROOT);
    }

    /** Returns whether the policy denies everything. A root provision of the type deny narrows such a policy. */
    private boolean deniesByPolicy(JsonNode root) {
        return ConsentVocabulary.optsOut(consent)
                ? !isExplicitDenial(root)
                : !root.has(TYPE) && ConsentVocabulary.citesDenyingPolicy(consent);
    }

    /** States the denial of a policy as a provision. The period of the root provision is that of the whole Consent. */
    private JsonNode denialAround(JsonNode root) {
        ObjectNode denial = object().put(TYPE, "deny").set(PROVISION, root);
        List<String> terms = root.has(TYPE) || ConsentVocabulary.optsOutWithExceptions(consent)
                ? List.of(PERIOD)
                : List.of(PERIOD, PURPOSE, ACTION);
        terms.stream().filter(root::has).forEach(name -> denial.set(name, root.get(name)));
        return denial;
    }

    private ConsentRule parse(JsonNode provision, Context outer) {
        boolean denies = isExplicitDenial(provision) || (outer.denied.isEmpty() && isImplicitDenial(provision));
        Optional<ConsentPeriod> period = ConsentPeriod.of(provision.path(PERIOD))
                .filter(ConsentPeriod::isOrdered)
                .map(ConsentPeriod::inMillis);
        JsonNode purposes = inherit(provision, PURPOSE, outer.purposes);
        Context own = new Context(
                inherit(provision, ACTOR, outer.actors),
                purposes,
                Collections.max(
                        List.of(outer.from, period.map(ConsentPeriod::from).orElse(outer.from))),
                Collections.min(
                        List.of(outer.until, period.map(ConsentPeriod::until).orElse(outer.until))),
                denies ? Optional.of(purposes) : outer.denied,
                !denies && (outer.partial || period.isEmpty() || !isWholeException(provision, outer)));
        List<ConsentRule> nested = items(provision.path(PROVISION)).stream()
                .map(each -> parse(each, own))
                .toList();
        if (denies) {
            Set<String> recipients = concernsSharing(provision, own) ? deniedRecipients(own.actors) : Set.of();
            boolean stricter = !recipients.isEmpty() && (period.isEmpty() || !isExactDenial(provision, own));
            return new ConsentRule(true, recipients, own.from, own.until, stricter, nested);
        }
        boolean permits = provision.path(TYPE).asText().equals(PERMIT);
        Set<String> excepted = permits && !own.partial ? exceptedRecipients(provision, own) : Set.of();
        boolean isDropped = outer.denied.isPresent() && excepted.isEmpty() && (permits || selectsAnything(provision));
        return new ConsentRule(false, excepted, own.from, own.until, isDropped, nested);
    }

    private static boolean isExplicitDenial(JsonNode provision) {
        return provision.has(TYPE) && !provision.path(TYPE).asText().equals(PERMIT);
    }

    /**
     * Returns whether a provision without a type is an exception to an opt-in. FHIR R4 defines the root provision that
     * way, and its examples notThem, notThis and notAuthor rely on it.
     */
    private boolean isImplicitDenial(JsonNode provision) {
        return !provision.has(TYPE)
                && !provision.has(PROVISION)
                && selectsAnything(provision)
                && (ConsentVocabulary.optsIn(consent)
                        || consent.at("/provision/type").asText().equals(PERMIT));
    }

    private boolean containsDenial(JsonNode provision) {
        return isExplicitDenial(provision)
                || isImplicitDenial(provision)
                || items(provision.path(PROVISION)).stream().anyMatch(this::containsDenial);
    }

    private static boolean selectsAnything(JsonNode provision) {
        return Stream.of(ACTOR, "securityLabel", "class", "code", "dataPeriod", "data")
                .anyMatch(provision::has);
    }

    private boolean concernsSharing(JsonNode denial, Context terms) {
        List<JsonNode> actions = items(denial.path(ACTION));
        boolean onlyCorrections = !actions.isEmpty()
                && actions.stream().allMatch(action -> codes(action).equals(List.of("correct")));
        if (onlyCorrections || !ConsentVocabulary.includesUsedPurpose(terms.purposes)) {
            return false;
        }
        boolean namesSharingAction = hasAny(denial.path(ACTION), SHARING_ACTIONS);
        return switch (topic) {
            case SHARING -> true;
            case RESEARCH -> hasAny(denial.path(PURPOSE), SHARING_PURPOSES);
            case ADVANCE_DIRECTIVE -> namesSharingAction;
            case TREATMENT ->
                namesSharingAction
                        || items(denial.path(ACTOR)).stream()
                                .anyMatch(actor -> hasAny(actor.path("role"), RECIPIENT_ROLES));
        };
    }

    /** Returns the recipients that a denial names, and adds all organizations if any recipient is unknown. */
    private Set<String> deniedRecipients(JsonNode actors) {
        List<Optional<String>> named = items(actors).stream()
                .filter(actor -> !hasAny(actor.path("role"), SOURCE_ROLES))
                .map(this::deniedRecipient)
                .toList();
        Set<String> denied = named.stream().flatMap(Optional::stream).collect(Collectors.toCollection(HashSet::new));
        if (named.isEmpty() || named.contains(Optional.empty()) || hasUnknownModifier) {
            denied.addAll(allOrganizations());
        }
        return denied;
    }

    private boolean isExactDenial(JsonNode denial, Context terms) {
        return denial.has(TYPE)
                && coversWholeRecord(denial)
                && items(terms.actors).stream()
                        .allMatch(actor -> deniedRecipient(actor).isPresent())
                && (items(terms.purposes).isEmpty() || codes(terms.purposes).containsAll(SHARING_PURPOSES));
    }

    /** Like a plain permit, an exception for treatment covers the whole record. */
    private boolean isWholeException(JsonNode provision, Context outer) {
        JsonNode denied = outer.denied.orElse(MissingNode.getInstance());
        boolean coversPurposes = !provision.has(PURPOSE)
                || (codes(provision.path(PURPOSE)).contains(TREAT)
                        && (items(denied).isEmpty() || codes(denied).contains(TREAT)));
        return coversPurposes
                && coversWholeRecord(provision)
                && items(provision.path(ACTOR)).stream().allMatch(StandardConsentForm::isRecipient);
    }

    /** An exception that names no recipient only interrupts a denial for a period. */
    private Set<String> exceptedRecipients(JsonNode exception, Context terms) {
        boolean interrupts =
                exception.has(PERIOD) && !exception.has(PURPOSE) && !exception.equals(consent.path(PROVISION));
        if (!exception.has(ACTOR) && !interrupts) {
            return Set.of();
        }
        return items(terms.actors).isEmpty()
                ? allOrganizations()
                : items(terms.actors).stream()
                        .flatMap(actor -> recipient(actor).stream())
                        .collect(Collectors.toSet());
    }

    private boolean coversWholeRecord(JsonNode provision) {
        return !hasUnknownModifier
                && provision.properties().stream().allMatch(field -> WHOLE_RECORD_ELEMENTS.contains(field.getKey()))
                && (!provision.has(ACTION) || hasAny(provision.path(ACTION), SHARING_ACTIONS));
    }

    /** Returns the member or the guardian that an actor names as a recipient. */
    private Optional<String> recipient(JsonNode actor) {
        String system = actor.at("/reference/identifier/system").asText();
        String value = actor.at("/reference/identifier/value").asText();
        if (system.equals(GuardianConsent.SYSTEM)) {
            return Optional.of(ConsentRule.GUARDIAN + value);
        }
        return Optional.of(value)
                .filter(id ->
                        isRecipient(actor) && MemberReferenceResolver.isMemberSystem(system) && members.contains(id));
    }

    /** A site can be refused, but it cannot be an exception to a refusal that applies to its host. */
    private Optional<String> deniedRecipient(JsonNode actor) {
        return Site.identifiedBy(actor.at("/reference/identifier"))
                .filter(_ -> isRecipient(actor))
                .map(site -> ConsentRule.SITE + site)
                .or(() -> recipient(actor));
    }

    private static boolean isRecipient(JsonNode actor) {
        return !actor.has("role") || hasAny(actor.path("role"), RECIPIENT_ROLES);
    }

    private Set<String> allOrganizations() {
        return Stream.concat(members.stream(), Stream.of(ConsentRule.LATER_MEMBERS))
                .collect(Collectors.toSet());
    }

    private static JsonNode inherit(JsonNode provision, String name, JsonNode inherited) {
        return items(provision.path(name)).isEmpty() ? inherited : provision.path(name);
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
