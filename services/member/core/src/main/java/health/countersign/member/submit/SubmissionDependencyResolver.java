package health.countersign.member.submit;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.card.StoredCardView;
import health.countersign.member.identity.LocalMember;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.CardEntry;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.ErasureTable;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Resolves the dependencies of a submission. These are the existing versions that the submission replaces, and the
 * changes that must be committed before it or together with it.
 */
record SubmissionDependencyResolver(LocalMember self, SqlSession session, StoredCardView card, Submission submission) {

    /**
     * Returns the submission's facts: one-time business events, such as paying a claim. Some are derived from the
     * entries, and the caller may name others.
     */
    SortedSet<String> facts() {
        SortedSet<String> facts = new TreeSet<>(submission.facts());
        submission.resources().forEach(resource -> facts.addAll(UniquenessKeyBuilder.of(resource, this::typeOf)));
        return facts;
    }

    /** Returns the header of the change from which the submission cites an entry. */
    Optional<Header> citedHeader(FhirReference entry) {
        return submission.citations().stream()
                .filter(citation -> Submission.shows(citation, entry))
                .findFirst()
                .flatMap(citation -> RestrictedEntryAccess.findHeader(session, citation.change()));
    }

    private Optional<String> typeOf(FhirReference reference) {
        return reference
                .type()
                .or(() -> findInSubmission(reference).map(Content.Entry::type))
                .or(() -> citedType(reference))
                .or(() -> card.find(reference).map(CardEntry::type));
    }

    private Optional<String> citedType(FhirReference reference) {
        return submission.citations().stream()
                .flatMap(citation -> citation.opened().stream()
                        .filter(leaf -> leaf.field() == DisclosableField.ID)
                        .filter(leaf -> citation.value(leaf.entry(), DisclosableField.ID)
                                .equals(Optional.of(reference.id())))
                        .map(leaf -> citation.value(leaf.entry(), DisclosableField.TYPE))
                        .flatMap(Optional::stream))
                .findFirst();
    }

    /**
     * Returns the changes that the submission must list as its dependencies. They include:
     *
     * <ul>
     *   <li>Changes that the caller names, or that the submission cites as proof. They are listed even if they are
     *       already committed, because a reviewer's ledger node may not have them yet.
     *   <li>Uncommitted changes that wrote a resource that the submission references. Once such a change is committed,
     *       it need not be listed, because reviewers get referenced resources from Kafka and not from the ledger.
     * </ul>
     *
     * @param complete whether to fail if a referenced resource is missing; applies only to sections that this
     *     organization can read
     * @throws DependencyPendingException if {@code complete} is true and a referenced resource is missing
     */
    Set<ChangeId> requires(boolean complete) {
        Set<ChangeId> needed = new HashSet<>();
        List<List<FoundReference>> references = referencesToCard();
        card.prefetch(references.stream()
                .flatMap(List::stream)
                .map(found -> found.reference().id()));
        for (int i = 0; i < references.size(); i++) {
            String pointer = "/entries/" + i;
            String type = submission.entries().get(i).type();
            references.get(i).stream()
                    .filter(found ->
                            card.stored(found.reference()).isPresent() || !card.isWithheld(found.reference(), type))
                    .forEach(found -> require(found, pointer, needed, complete));
        }
        needed.removeIf(new CommittedChangeTable(session)::isCommitted);
        needed.addAll(submission.requires());
        new ErasureTable(session).of(submission.card()).forEach(erasure -> needed.add(erasure.change()));
        submission.citations().forEach(citation -> needed.add(citation.change()));
        return needed;
    }

    /**
     * Returns the organizations that may read the change because a FHIR Consent permits it. The list is sorted and
     * excludes the card's parties.
     *
     * @param requires the changes on which this change depends. This method extends the set with the changes that wrote
     *     the applicable Consents.
     */
    List<OrganizationId> readers(Epoch epoch, Parties parties, Instant now, Set<ChangeId> requires) {
        ConsentAccessEvaluator consents = new ConsentAccessEvaluator(self, session, submission.card());
        Map<OrganizationId, ChangeId> permitted = consents.permitted(now, submission.names());
        SortedSet<OrganizationId> readers = new TreeSet<>(permitted.keySet());
        readers.addAll(consents.grantedBy(submission.resources(), now));
        readers.removeIf(
                reader -> epoch.isParty(parties, reader) || !epoch.members().contains(reader));
        submission.resources().stream()
                .flatMap(resource -> RestrictingConsent.of(resource, epoch).stream())
                .forEach(restriction -> readers.removeIf(reader -> restriction.appliesTo(reader, now)));
        readers.stream().filter(permitted::containsKey).map(permitted::get).forEach(requires::add);
        return List.copyOf(readers);
    }

    /**
     * Returns the audience of a restricted change, in ascending order: this organization, and the recipients of the
     * change that the patient has named.
     *
     * @param requires the change's dependencies; this method adds the change that stored each applicable Consent
     */
    List<Organization> audience(
            Epoch epoch, Parties addressees, Confidentiality level, Instant now, Set<ChangeId> requires) {
        Map<OrganizationId, ChangeId> named =
                new ConsentAccessEvaluator(self, session, submission.card()).named(level, now);
        List<OrganizationId> members = epoch.readers(submission.section(), addressees).stream()
                .filter(reader -> reader.equals(self.id()) || named.containsKey(reader))
                .toList();
        members.stream().filter(named::containsKey).map(named::get).forEach(requires::add);
        return members.stream()
                .flatMap(member -> epoch.document().organization(member).stream())
                .toList();
    }

    /** Returns, for each entry, its local references whose targets are not in the submission. */
    private List<List<FoundReference>> referencesToCard() {
        Map<FhirReference, Boolean> isOutside = new HashMap<>();
        return submission.resources().stream()
                .map(resource -> FoundReference.in(resource)
                        .filter(found -> isOutside.computeIfAbsent(
                                found.reference(),
                                target -> target.isLocal()
                                        && findInSubmission(target).isEmpty()))
                        .toList())
                .toList();
    }

    private void require(FoundReference found, String pointer, Set<ChangeId> needed, boolean complete) {
        Optional<EntryVersion> target = card.stored(found.reference());
        if (target.isPresent()) {
            needed.add(target.get().change());
        } else if (complete && !submission.cites(found.reference()) && mustResolve(found.reference())) {
            throw DependencyPendingException.reference(pointer + found.pointer());
        }
    }

    private Optional<Content.Entry> findInSubmission(FhirReference reference) {
        return submission.entries().stream()
                .filter(entry -> reference.refersTo(entry.type(), entry.id()))
                .findFirst();
    }

    /**
     * Returns whether the target of a FHIR reference must exist on the card. The target may be missing if it belongs to
     * a section of the card that this organization cannot read. It may also be missing if it is a directory resource,
     * such as a Practitioner.
     */
    private boolean mustResolve(FhirReference reference) {
        if (reference.type().isEmpty()) {
            return card.canReadAll();
        }
        String type = reference.type().get();
        if (!ResourceSectionTable.r4().supports(type) || reference.mayReferToAnotherCard()) {
            return false;
        }
        Section section = ResourceSectionTable.r4().sectionOf(type);
        boolean directory = section == Section.IDENTITY && !type.equals("Patient");
        return !directory && self.reads(section);
    }

    /**
     * Checks that the submission's {@code bases} field names only items that the submission modifies. That field maps
     * an item, such as a resource, to the version that the author last saw.
     */
    void requireBasesTouched(Set<String> facts) {
        Set<String> touched = new HashSet<>(facts);
        submission.entries().forEach(entry -> touched.add(entry.name()));
        if (!touched.containsAll(submission.bases().keySet())) {
            throw new ProblemException(
                    422,
                    "base-untouched",
                    "'bases' lists an entry that the change does not modify",
                    "The 'bases' field gives the expected current version of an entry that is not part of"
                            + " this change. Remove that entry from 'bases'.");
        }
    }

    /**
     * Returns the change's touches. Each touch marks an item that the change modifies, and names the version that the
     * change replaces. That version is the latest one unless the caller specifies another. The caller must specify a
     * version if another organization wrote the entry's latest version.
     */
    List<Touch> touches(SectionKeySet keys, Set<String> facts, List<Touch> structural) {
        List<String> names = Stream.concat(submission.entries().stream().map(Content.Entry::name), facts.stream())
                .toList();
        List<TouchKey> touchKeys = names.stream().map(keys::touch).toList();
        Map<TouchKey, ChangeId> latest = new TouchVersionTable(session)
                .latest(submission.card(), touchKeys.stream().distinct().toList());
        IntFunction<Optional<ChangeId>> latestAt = index -> Optional.ofNullable(latest.get(touchKeys.get(index)));
        requireSeen(latestAt);
        List<Touch> touches = new ArrayList<>(structural);
        for (int i = 0; i < names.size(); i++) {
            touches.add(new Touch(touchKeys.get(i), submission.bases().getOrDefault(names.get(i), latestAt.apply(i))));
        }
        touches.sort(Comparator.comparing(Touch::key));
        return touches;
    }

    /** The current version of an entry on the card. */
    private record Version(int index, String entry, ChangeId change, OrganizationId author) {
        private Map<String, String> members() {
            return Map.of("entry", entry, "version", change.hex(), "author", author.value());
        }
    }

    /**
     * Prevents a change from accidentally overwriting another organization's entry. This could happen because two
     * hospitals can independently assign the same id to different entries. To overwrite such an entry on purpose, a
     * submission must list the entry's current version in its {@code bases} field.
     *
     * @param latest returns the latest version of the entry at an index of the submission
     */
    private void requireSeen(IntFunction<Optional<ChangeId>> latest) {
        List<Version> unseen = IntStream.range(0, submission.entries().size())
                .filter(index -> !submission
                        .bases()
                        .containsKey(submission.entries().get(index).name()))
                .mapToObj(index -> latest.apply(index).map(change -> version(index, change)))
                .flatMap(Optional::stream)
                .filter(version -> !version.author().equals(self.id())
                        || !new SiteCardTable(session)
                                .siteOf(version.change())
                                .equals(SiteTag.authorOf(
                                                self.id(),
                                                submission.resources().getFirst())
                                        .site()))
                .toList();
        unseen.forEach(this::requireOwnRelationship);
        if (!unseen.isEmpty()) {
            throw baseMissing(unseen).exception();
        }
    }

    /** An entry of another relationship cannot be updated, so the error names neither its author nor its version. */
    private void requireOwnRelationship(Version version) {
        if (RestrictedEntryAccess.findHeader(session, version.change())
                .filter(header -> header.relationship().isPresent() && header.isWithheldFrom(self.id()))
                .filter(_ ->
                        new RestrictedChangeTable(session).key(version.change()).isEmpty())
                .isPresent()) {
            throw Problems.forbidden(
                    "Entry %d has the type and id of an entry of another provider or payer.".formatted(version.index())
                            + " To add a new entry, use a different id.");
        }
    }

    private Version version(int index, ChangeId change) {
        return new Version(index, submission.entries().get(index).name(), change, authorOf(change));
    }

    /**
     * Returns the author of a change. If Kafka lost data, the change may be missing from the table of proposals. The
     * author is then read from the table of committed changes.
     */
    private OrganizationId authorOf(ChangeId change) {
        return new ProposalTable(session)
                .summary(change)
                .map(StoredProposal.Summary::author)
                .or(() -> new CommittedChangeTable(session)
                        .find(change)
                        .map(committed -> committed.evidence().header().author()))
                .orElseThrow();
    }

    private static Problem baseMissing(List<Version> unseen) {
        Version version = unseen.get(0);
        String detail = "Entry %d has the same type and id as an existing entry, which %s last wrote in version %s. To"
                + " update the existing entry, specify that version in 'bases'. To add a new entry, use a"
                + " different id.";
        return Problem.of(
                        409,
                        "base-missing",
                        "Entry was written by another organization",
                        detail.formatted(version.index(), version.author(), version.change()))
                .with(Map.of("current", unseen.stream().map(Version::members).toList()));
    }
}
