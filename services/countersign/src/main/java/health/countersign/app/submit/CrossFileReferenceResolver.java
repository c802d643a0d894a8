package health.countersign.app.submit;

import static health.countersign.app.submit.IdScopeResolver.ADDRESS;
import static health.countersign.app.submit.IdScopeResolver.UUID_PREFIX;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedListTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.ScratchSpace;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves references across all files (FHIR R4, section 2.36.4.1). An entry of the same Bundle takes precedence,
 * because different files can use one address for different resources. An ambiguous reference stays unresolved.
 */
final class CrossFileReferenceResolver {
    private static final Pattern VERSION = Pattern.compile("/_history/[A-Za-z0-9.-]{1,64}$");
    private static final long UNKNOWN = -1;
    private static final long AMBIGUOUS = -2;

    /** The name belongs to different Patients or Medications, so that the server must not choose one either. */
    private static final long CONFLICTING = -3;

    /** The types that are matched first, because the comparison of other resources depends on them. */
    private static final Set<String> REFERENCED_TYPES = Set.of("Medication", "Practitioner", "Organization");

    private static final long FIRST_ROUND = 0;
    private static final long SECOND_ROUND = 1;

    private final IdScopeResolver scopes;
    private final ResourceGraph graph;
    private final MappedHashTable resources;
    private final MappedLongArray repeated;
    private final EntryOwnerFinder owners;
    private final RepeatedEntryMatcher matcher;

    /** The entries whose address an earlier entry has. They are matched after all Patients are known. */
    private final MappedListTable postponed;

    /** The resource for each name. Only names that a reference may look up are stored, which is a small share. */
    private final MappedHashTable names;

    private final MappedHashTable serverNumbers;
    private final MappedHashTable servers;
    private long serversRecorded;

    private CrossFileReferenceResolver(ScratchSpace space, EntryStore entries) {
        this.scopes = IdScopeResolver.create(space, entries);
        this.graph = new ResourceGraph(space, entries, scopes);
        this.resources = space.newTable();
        this.repeated = space.newArray();
        this.owners = new EntryOwnerFinder(space, graph, this::findTarget);
        this.matcher = new RepeatedEntryMatcher(space, graph, owners, this::findTarget);
        this.postponed = space.newLists();
        this.names = space.newTable();
        this.serverNumbers = space.newTable();
        this.servers = space.newTable();
    }

    /** Returns the resources of all entries, with their references resolved. */
    static ResourceGraph resolve(ScratchSpace space, EntryStore entries) {
        CrossFileReferenceResolver resolver = new CrossFileReferenceResolver(space, entries);
        entries.scan("collecting references", (entry, number) -> resolver.collectReferences(entry));
        entries.scan("indexing resources", resolver::add);
        resolver.addPostponed(FIRST_ROUND);
        resolver.addPostponed(SECOND_ROUND);
        entries.scan("resolving references", resolver::link);
        ExportedResourceVersionMerger.merge(space, resolver.graph, resolver.owners);
        return resolver.graph;
    }

    private void collectReferences(SourceEntry entry) {
        String scope = scopes.of(entry);
        entry.references().forEach(text -> recordServer(entry, text));
        for (String text : referencesOf(entry)) {
            candidates(entry, scope, text).forEach(name -> names.putIfAbsent(name, UNKNOWN));
        }
    }

    private static Set<String> referencesOf(SourceEntry entry) {
        Set<String> texts = new LinkedHashSet<>(entry.references());
        texts.addAll(entry.subjects());
        return texts;
    }

    private void add(SourceEntry entry, long number) {
        long first = resources.putIfAbsent(address(entry), number);
        if (first == number || entry.isPatient()) {
            add(entry, number, first);
        } else {
            postponed.add(REFERENCED_TYPES.contains(entry.type()) ? FIRST_ROUND : SECOND_ROUND, number);
        }
    }

    private void addPostponed(long round) {
        postponed.stream(round).forEach(number -> {
            SourceEntry entry = graph.entries().header(number);
            add(entry, number, resources.get(address(entry)));
        });
    }

    private String address(SourceEntry entry) {
        String uuid = IdScopeResolver.uuidUrl(entry);
        return uuid.isEmpty()
                ? scopes.of(entry) + "/" + entry.name() + (entry.id().isEmpty() ? " " + entry.fullUrl() : "")
                : uuid + " " + entry.type();
    }

    /** @param first the first entry with the same address */
    private void add(SourceEntry entry, long number, long first) {
        long resource = first == number ? number : matcher.match(first, entry, number);
        if (!graph.addVersion(resource, number)) {
            repeated.mark(number);
        }
        if (entry.isPatient()) {
            owners.addPatient(entry, resource);
        }
        long onConflict = resource != first && (entry.isPatient() || entry.isMedication()) ? CONFLICTING : AMBIGUOUS;
        namesOf(entry).forEach(name -> register(name, resource, name.contains("?") ? AMBIGUOUS : onConflict));
    }

    private List<String> namesOf(SourceEntry entry) {
        String scope = scopes.of(entry);
        List<String> found = new ArrayList<>(entry.searches());
        Stream.concat(Stream.of(entry.name(), UUID_PREFIX + entry.id()), entry.searches().stream())
                .forEach(name -> found.addAll(List.of(scope + "/" + name, inFile(entry, name))));
        Stream.of(entry.fullUrl(), IdScopeResolver.uuidUrl(entry))
                .filter(url -> !url.isEmpty())
                .distinct()
                .forEach(url -> found.addAll(List.of(url, inFile(entry, url))));
        if (SourceEntry.isUuid(entry.id())) {
            found.add(entry.name());
        }
        if (!entry.standalone()) {
            found.addAll(List.of(inBundle(entry, scope, entry.fullUrl()), inBundle(entry, scope, entry.name())));
        }
        return found;
    }

    private static String inFile(SourceEntry entry, String name) {
        return "in " + entry.file() + "/" + name;
    }

    /** A relative name includes the scope, because one Bundle can have entries from several servers. */
    private static String inBundle(SourceEntry entry, String scope, String name) {
        return entry.bundle() + " of " + entry.file() + " " + (name.contains(":") ? name : scope + "/" + name);
    }

    private void register(String name, long resource, long onConflict) {
        names.update(name, known -> {
            if (known == UNKNOWN) {
                return resource;
            }
            return known == 0 || known == resource ? known : Math.min(known, onConflict);
        });
    }

    /**
     * Records which FHIR server a referenced resource came from, because the resource itself might not say. An absolute
     * reference contains the server's URL. For a relative reference, the URL is taken from the {@code fullUrl} of the
     * referencing entry.
     */
    private void recordServer(SourceEntry from, String text) {
        Matcher address = ADDRESS.matcher(text);
        Matcher own = ADDRESS.matcher(from.fullUrl());
        if (address.matches()) {
            recordServer(from.file() + " " + address.group(2), address.group(1));
        } else if (own.matches()) {
            recordServer(from.file() + " " + text, own.group(1));
        }
    }

    private void recordServer(String name, String url) {
        serversRecorded++;
        long server = serverNumbers.putIfAbsent(url, serversRecorded);
        servers.update(name, known -> known == 0 || known == server ? server : AMBIGUOUS);
    }

    private void link(SourceEntry from, long number) {
        Set<String> texts = referencesOf(from);
        if (repeated.isSet(number) || texts.isEmpty()) {
            return;
        }
        long resource = graph.resourceOf(number);
        String scope = scopes.of(from);
        Map<String, Long> targets = graph.targets(resource);
        for (String text : texts) {
            long target = lookUp(from, scope, text);
            if (target == CONFLICTING) {
                graph.markAmbiguous(number);
            } else if (target > 0 && target != resource) {
                targets.put(text, target);
            }
        }
        graph.setTargets(resource, targets);
    }

    private OptionalLong findTarget(SourceEntry from, String reference) {
        long target = lookUp(from, scopes.of(from), reference);
        return target > 0 ? OptionalLong.of(target) : OptionalLong.empty();
    }

    /** Returns the resource that a reference points to, or one of the negative constants. */
    private long lookUp(SourceEntry from, String scope, String reference) {
        return candidates(from, scope, reference).stream()
                .mapToLong(names::get)
                .filter(target -> target != UNKNOWN)
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** Returns the names under which the target of a reference may be registered, in order of precedence. */
    private List<String> candidates(SourceEntry from, String scope, String reference) {
        String text = VERSION.matcher(reference).replaceFirst("");
        String plain = text.contains("?identifier=") ? URLDecoder.decode(text, StandardCharsets.UTF_8) : text;
        Matcher address = ADDRESS.matcher(text);
        boolean atServer = scope.startsWith("http");
        List<String> candidates = new ArrayList<>();
        if (!from.standalone()) {
            candidates.add(inBundle(from, scope, plain));
        }
        candidates.add(scope + "/" + plain);
        if (!atServer) {
            candidates.add(inFile(from, plain));
        }
        candidates.add(plain);
        String local = address.matches() ? address.group(2) : text;
        if ((address.matches() || atServer) && servers.get(from.file() + " " + local) != AMBIGUOUS) {
            candidates.add((atServer ? from.file() : scope) + "/" + local);
        }
        return candidates;
    }
}
