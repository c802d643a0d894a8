package health.countersign.app.submit;

import static health.countersign.app.submit.IdScopeResolver.ADDRESS;
import static health.countersign.app.submit.IdScopeResolver.UUID_PREFIX;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.app.spill.ScratchSpace;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves references across all files (FHIR R4, section 2.36.4.1). An ambiguous reference stays unresolved. */
final class CrossFileReferenceResolver {
    private static final Pattern VERSION = Pattern.compile("/_history/[A-Za-z0-9.-]{1,64}$");
    private static final long UNKNOWN = -1;
    private static final long AMBIGUOUS = -2;

    private final IdScopeResolver scopes;
    private final ResourceGraph graph;
    private final MappedHashTable resources;
    private final MappedLongArray repeated;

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
        this.names = space.newTable();
        this.serverNumbers = space.newTable();
        this.servers = space.newTable();
    }

    /** Returns the resources of all entries, with their references resolved. */
    static ResourceGraph resolve(ScratchSpace space, EntryStore entries) {
        CrossFileReferenceResolver resolver = new CrossFileReferenceResolver(space, entries);
        entries.scan("collecting references", (entry, number) -> resolver.collectReferences(entry));
        entries.scan("indexing resources", resolver::add);
        entries.scan("resolving references", resolver::link);
        ExportedResourceVersionMerger.merge(space, resolver.graph);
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
        String scope = scopes.of(entry);
        String uuid = IdScopeResolver.uuidUrl(entry);
        String key = uuid.isEmpty() ? scope + "/" + entry.name() : uuid + " " + entry.type();
        long resource = resources.putIfAbsent(key, number);
        if (!graph.addVersion(resource, number)) {
            repeated.mark(number);
        }
        Stream.concat(Stream.of(entry.name(), UUID_PREFIX + entry.id()), entry.searches().stream())
                .forEach(name -> {
                    register(scope + "/" + name, resource);
                    register("in " + entry.file() + "/" + name, resource);
                });
        Stream.concat(Stream.of(entry.fullUrl(), uuid), entry.searches().stream())
                .filter(name -> !name.isEmpty())
                .forEach(name -> register(name, resource));
        if (SourceEntry.isUuid(entry.id())) {
            register(entry.name(), resource);
        }
    }

    private void register(String name, long resource) {
        names.update(name, known -> {
            if (known == UNKNOWN) {
                return resource;
            }
            return known == 0 || known == resource ? known : AMBIGUOUS;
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
            candidates(from, scope, text).stream()
                    .map(names::get)
                    .filter(target -> target != UNKNOWN)
                    .findFirst()
                    .filter(target -> target != AMBIGUOUS && target != resource)
                    .ifPresent(target -> targets.put(text, target));
        }
        graph.setTargets(resource, targets);
    }

    /** Returns the names under which the target of a reference may be registered, in order of precedence. */
    private List<String> candidates(SourceEntry from, String scope, String reference) {
        String text = VERSION.matcher(reference).replaceFirst("");
        String plain = text.contains("?identifier=") ? URLDecoder.decode(text, StandardCharsets.UTF_8) : text;
        Matcher address = ADDRESS.matcher(text);
        boolean atServer = scope.startsWith("http");
        List<String> candidates = new ArrayList<>(List.of(scope + "/" + plain));
        if (!atServer) {
            candidates.add("in " + from.file() + "/" + plain);
        }
        candidates.add(plain);
        String local = address.matches() ? address.group(2) : text;
        if ((address.matches() || atServer) && servers.get(from.file() + " " + local) != AMBIGUOUS) {
            candidates.add((atServer ? from.file() : scope) + "/" + local);
        }
        return candidates;
    }
}
