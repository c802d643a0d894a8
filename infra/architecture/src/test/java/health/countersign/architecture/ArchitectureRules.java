package health.countersign.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.onlyHaveDependenciesWhere;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import health.countersign.platform.operations.WallClock;
import io.vertx.core.AbstractVerticle;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The architecture rules for the modules, each with its reason. */
final class ArchitectureRules {
    static final String ROOT_PACKAGE = "health.countersign.";

    private static final String COMMON = "domain json network fhir accounts chart platform ledger";
    private static final String MEMBER = COMMON + " rules consortium store member";
    /** The modules under {@code infra}, which serve only evaluation and testing. */
    private static final String[] LABORATORY = {
        "processes", "postgres", "embedded", "bigchaindb", "kafka", "lab", "faults"
    };

    /** The modules that each module may depend on. */
    private static final Map<String, String> ALLOWED_DEPENDENCIES = Map.ofEntries(
            entry("domain", ""),
            entry("json", ""),
            entry("network", ""),
            entry("fhir", ""),
            entry("accounts", "fhir"),
            entry("chart", "fhir accounts"),
            entry("hapi", "fhir"),
            entry("ledger", "domain json network"),
            entry("platform", "domain json network"),
            entry("rules", "domain fhir accounts chart"),
            entry("consortium", "domain json ledger platform"),
            entry("store", "domain json network fhir accounts platform rules consortium"),
            entry("member", COMMON + " rules consortium store"),
            entry("restapi", MEMBER),
            entry("fhirapi", MEMBER + " hapi"),
            entry("clinical", MEMBER + " fhirapi"),
            entry("claims", MEMBER + " restapi fhirapi"),
            entry("page", "domain platform member"),
            entry("server", MEMBER + " claims clinical page restapi fhirapi"),
            entry("medical", COMMON + " rules server"),
            entry("billing", COMMON + " rules server"),
            entry("insurance", COMMON + " rules server"),
            entry("validator", COMMON),
            entry("notification", COMMON),
            entry("gateway", "domain json network fhir accounts chart platform"),
            entry("embedded", "domain json ledger"),
            entry("kafka", "domain json platform"));

    @ArchTest
    static final ArchRule MODULE_DEPENDENCIES = classes()
            .should(onlyHaveDependenciesWhere(
                    describe("the origin module is allowed to depend on the target module", ArchitectureRules::mayUse)))
            .because("services communicate only through the event log, and a module must be understandable"
                    + " without reading the modules that use it");

    @ArchTest
    static final ArchRule PRODUCT_IS_SELF_CONTAINED = noClasses()
            .that(areOutside(LABORATORY))
            .should()
            .dependOnClassesThat(resideInAnyPackage(in(LABORATORY)))
            .because("the product that organizations install must not contain attack code or stand-ins for"
                    + " the broker and the ledger");

    @ArchTest
    static final ArchRule DOMAIN_IS_PURE = classes()
            .that()
            .resideInAPackage(in("domain"))
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "javax.crypto..", in("domain"))
            .because("domain decisions must be identical on every machine, regardless of the libraries"
                    + " installed there");

    @ArchTest
    static final ArchRule JSON_IS_SMALL = classes()
            .that()
            .resideInAPackage(in("json"))
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "com.fasterxml.jackson.core..", in("json"))
            .because("the strict JSON parser protects every endpoint, so it must stay small enough to review in full");

    @ArchTest
    static final ArchRule CLIENT_IS_LIGHT = classes()
            .that()
            .resideInAPackage(in("client"))
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "io.vertx.core..",
                    "io.vertx.ext.web.client..",
                    "io.vertx.uritemplate..",
                    "com.fasterxml.jackson..",
                    in("client"))
            .because("partners embed the client in their own applications and inherit all of its dependencies");

    @ArchTest
    static final ArchRule NO_CYCLES = slices().matching(ROOT_PACKAGE + "(**)")
            .should()
            .beFreeOfCycles()
            .because("packages that depend on each other are effectively one package");

    @ArchTest
    static final ArchRule REPORTS_ARE_APART_FROM_UPDATES = CompositeArchRule.of(
                    independent("member.readmodel", "member.report"))
            .and(independent("member.report", "member.readmodel"))
            .because("the read model must not depend on who asks, and rendering a response must not change it");

    @ArchTest
    static final ArchRule KAFKA_CLIENT_IS_CONFINED = confinedTo(
            Set.of("platform", "validator", "embedded", "kafka", "app", "lab", "faults"),
            "org.apache.kafka.clients..",
            "io.vertx.kafka..",
            "services use the event log abstraction instead of Kafka, so that topic guarantees are"
                    + " defined once, in platform");

    @ArchTest
    static final ArchRule STREAMS_IS_CONFINED = confinedTo(
            Set.of("validator"),
            "org.apache.kafka.streams..",
            "org.rocksdb.RocksDBConfigSetter..",
            "only the validator needs state that stays exactly in sync with its input");

    @ArchTest
    static final ArchRule BROKER_IS_CONFINED = confinedTo(
            Set.of("embedded", "kafka"),
            "kafka..",
            "org.apache.kafka.(metadata|server|raft|storage)..",
            "in a distributed deployment the broker is an external process, so no code may rely on an"
                    + " embedded broker");

    @ArchTest
    static final ArchRule BIGCHAINDB_IS_CONFINED = confinedTo(
            Set.of("ledger"),
            "com.bigchaindb..",
            "net.i2p.crypto..",
            "the BigchainDB driver is old and lenient, so one strict adapter wraps it and all other code"
                    + " uses Ledger");

    @ArchTest
    static final ArchRule JDBC_IS_CONFINED = confinedTo(
            Set.of("store", "gateway.journal"),
            "java.sql..",
            "com.zaxxer.hikari..",
            "only the code that rebuilds a read model or encrypts a journal may access the corresponding tables");

    @ArchTest
    static final ArchRule HAPI_IS_CONFINED = confinedTo(
            Set.of("hapi"),
            "ca.uhn..",
            "org.hl7..",
            "HAPI is large and slow to start, so programs that do not enable it must be able to run without it");

    @ArchTest
    static final ArchRule ONE_CLOCK = noClasses()
            .that(areOutside("platform"))
            .and(areNotMain())
            .should()
            .accessTargetWhere(calls("the call reads the system clock", ArchitectureRules::readsTheClock))
            .because("only deadlines may depend on time, and tests must be able to control the clock");

    @ArchTest
    static final ArchRule ACCESS_DECISIONS_RECEIVE_THE_TIME = noClasses()
            .that()
            .resideInAnyPackage(Stream.of(
                            "rules",
                            "member",
                            "restapi",
                            "fhirapi",
                            "claims",
                            "clinical",
                            "store.entry",
                            "store.receivable",
                            "store.ledger",
                            "store.proposal",
                            "platform.auth",
                            "notification.stream",
                            "notification.webhook")
                    .map(name -> ROOT_PACKAGE + name + "..")
                    .toArray(String[]::new))
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(WallClock.class)
            .because("all access decisions for one request must use one instant, which is Caller.requestTime");

    @ArchTest
    static final ArchRule ONE_ENVIRONMENT = noClasses()
            .that(areOutside("platform", "processes"))
            .and(areNotMain())
            .should()
            .accessTargetWhere(calls("the call reads environment variables", call -> is(call, System.class, "getenv")))
            .because("settings are read, validated and printed in one place, which reports all errors at once");

    @ArchTest
    static final ArchRule HTTP_CLIENTS_USE_THE_PROXY = classes()
            .that(areOutside(LABORATORY))
            .and(areOutside("client"))
            .and(describe("create a Vert.x HTTP client", ArchitectureRules::createsHttpClient))
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName(ROOT_PACKAGE + "network.OutboundProxy")
            .because("Vert.x has no default proxy, so such a client would ignore the setting network.proxy");

    @ArchTest
    static final ArchRule NO_SLEEP = noClasses()
            .should()
            .accessTargetWhere(calls("the call is Thread.sleep", call -> is(call, Thread.class, "sleep")))
            .because("sleeping guesses at timing; wait for the actual condition or set a timer");

    @ArchTest
    static final ArchRule NO_BLOCKING = noClasses()
            .that(areOutside("app", "lab", "faults", "embedded", "processes", "bigchaindb", "kafka", "postgres"))
            .and(areNotMain())
            .and(mustNotBlock())
            .should()
            .accessTargetWhere(calls("the call blocks on a future", ArchitectureRules::blocks))
            .because("a blocked event loop stalls all cards of an organization, not just the card being processed");

    @ArchTest
    static final ArchRule NO_ABSTRACT_VERTICLE = noClasses()
            .should()
            .beAssignableTo(AbstractVerticle.class)
            .because("VerticleBase.start returns a future, whereas AbstractVerticle.start takes a promise"
                    + " that is easy to leave uncompleted");

    @ArchTest
    static final ArchRule NO_VAGUE_NAMES = noClasses()
            .should()
            .haveNameMatching(".*[a-z](Impl|Utils?|Helper|Manager|DTO|Dto)(\\$.*)?")
            .orShould()
            .haveNameMatching(".*[.$](Abstract[A-Z].*|Service|Handler)")
            .because("such names do not describe what the class does");

    @ArchTest
    static final ArchRule NO_STANDARD_STREAMS = noClasses()
            .that(areOutside("app", "lab"))
            .and(areNotMain())
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err")
            .because("services must write structured logs without patient data; only the CLI prints to the console");

    private ArchitectureRules() {}

    /** Returns the package names of the modules under {@code infra}, which serve only evaluation and testing. */
    static Stream<String> laboratory() {
        return Arrays.stream(LABORATORY).map(module -> ROOT_PACKAGE + module);
    }

    private static boolean mayUse(Dependency dependency) {
        String from = module(dependency.getOriginClass());
        String to = module(dependency.getTargetClass());
        boolean restricted = ALLOWED_DEPENDENCIES.containsKey(from)
                && (ALLOWED_DEPENDENCIES.containsKey(to)
                        || Set.of("app", "lab", "faults").contains(to));
        return !restricted
                || from.equals(to)
                || List.of(ALLOWED_DEPENDENCIES.get(from).split(" ", -1)).contains(to);
    }

    private static String module(JavaClass type) {
        String name = type.getPackageName();
        return name.startsWith(ROOT_PACKAGE)
                ? name.substring(ROOT_PACKAGE.length()).split("\\.", 2)[0]
                : "";
    }

    /**
     * Creates a rule that restricts the use of certain types to the given modules. The restricted types are those that
     * match either of the two package patterns.
     */
    private static ArchRule confinedTo(Set<String> modules, String types, String moreTypes, String reason) {
        return noClasses()
                .that(areOutside(modules.toArray(String[]::new)))
                .should()
                .dependOnClassesThat(resideInAnyPackage(types, moreTypes))
                .because(reason);
    }

    private static ArchRule independent(String origin, String target) {
        return noClasses()
                .that()
                .resideInAPackage(in(origin))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(in(target))
                .allowEmptyShould(true);
    }

    private static boolean readsTheClock(JavaAccess<?> call) {
        String owner = call.getTargetOwner().getPackageName();
        boolean now = owner.equals("java.time")
                && call.getTarget().getName().equals("now")
                && call.getTarget().getFullName().endsWith("now()");
        return now
                || is(call, System.class, "currentTimeMillis")
                || is(call, InstantSource.class, "system")
                || is(call, Clock.class, "systemUTC")
                || is(call, Clock.class, "systemDefaultZone");
    }

    private static boolean createsHttpClient(JavaClass type) {
        return type.getMethodCallsFromSelf().stream()
                .map(call -> call.getTarget().getFullName())
                .anyMatch(name -> name.matches(
                        "io\\.vertx\\..*\\.(createHttpClient|createWebSocketClient|WebClient\\.create)\\(.*"));
    }

    private static boolean blocks(JavaAccess<?> call) {
        String name = call.getTarget().getName();
        boolean future = call.getTargetOwner().isAssignableTo(Future.class);
        boolean vertx = call.getTargetOwner().isAssignableTo(io.vertx.core.Future.class);
        return (future && (name.equals("get") || name.equals("join"))) || (vertx && name.equals("await"));
    }

    private static boolean is(JavaAccess<?> call, Class<?> owner, String method) {
        return call.getTargetOwner().isEquivalentTo(owner)
                && call.getTarget().getName().equals(method);
    }

    private static DescribedPredicate<JavaAccess<?>> calls(String description, Predicate<JavaAccess<?>> test) {
        return describe(description, test);
    }

    private static DescribedPredicate<JavaClass> areOutside(String... modules) {
        return DescribedPredicate.not(resideInAnyPackage(in(modules))).as("are outside %s", String.join(", ", modules));
    }

    private static DescribedPredicate<JavaClass> areNotMain() {
        Set<String> mainSupport = Set.of(ROOT_PACKAGE + "embedded.EmbeddedProgramRunner");
        return describe(
                "are not main classes",
                type -> !type.getSimpleName().endsWith("Main") && !mainSupport.contains(type.getName()));
    }

    /**
     * Matches the classes that must not make blocking calls, which is every class except four. The exceptions are
     * {@code Database}, {@code VaultConnection} and two classes that run on Kafka's threads. These four may block,
     * because their blocking code never runs on an event loop.
     */
    private static DescribedPredicate<JavaClass> mustNotBlock() {
        Set<String> blocking = Set.of(
                ROOT_PACKAGE + "platform.log.EventConsumer$RebalanceListener",
                ROOT_PACKAGE + "validator.stream.LocalStateFreshnessCheck",
                ROOT_PACKAGE + "consortium.vault.VaultConnection",
                ROOT_PACKAGE + "store.Database");
        return describe("must not block", type -> !blocking.contains(type.getName()));
    }

    static String[] in(String... modules) {
        return Arrays.stream(modules).map(ArchitectureRules::in).toArray(String[]::new);
    }

    static String in(String module) {
        return ROOT_PACKAGE + module + "..";
    }
}
