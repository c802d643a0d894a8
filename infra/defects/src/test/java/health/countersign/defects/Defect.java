package health.countersign.defects;

/**
 * The bugs that are deliberately injected to check that the tests detect them. Each has a description, a target method,
 * the Byte Buddy advice that injects the bug, and the test that must catch it.
 */
enum Defect {
    SKIP_WRITE_AHEAD(
            "The validator does not store an assembled transaction, so it assembles a second one after a crash.",
            "validator.lane.InFlightBatchStore#assembled(Assembled)",
            DefectAdvice.DoesNothing.class,
            "validator.lane.BatchInFlightTest#assemblesOnceAndDraftsNothingUntilLedgerResponds"),
    ACCEPT_A_KEY_TWICE(
            "A service does not store an Idempotency-Key, so it processes a repeated request again.",
            "store.proposal.IdempotencyKeyTable#put(Key, StoredResult, Predicate, long)",
            DefectAdvice.DoesNothing.class,
            "store.engine.SqliteStoreTest#idempotencyKeyIsStoredOnceAndExpires"),
    DROP_DEDUPE(
            "The validator does not check whether an organization has already answered a change.",
            "validator.lane.PendingChange#answerOf(OrganizationId)",
            DefectAdvice.ReturnsEmptyOptional.class,
            "validator.lane.LaneStateMachineTest#ignoresForgedAndContradictoryResponses"),
    BELIEVE_202(
            "The validator treats a transaction as committed as soon as a ledger node responds with 202.",
            "validator.writer.TransactionSender#send()",
            DefectAdvice.Trusts202.class,
            "validator.writer.TransactionSenderTest#resendsTransactionThatNodeAcceptedAndLost"),
    IGNORE_THE_BASE_VERSION(
            "A batch can include a change that is not based on the current version of an entry.",
            "domain.BatchValidator#continuityViolation(EndorsedChange, LaneState)",
            DefectAdvice.IgnoresBases.class,
            "domain.BatchValidatorTest#reportsStaleBaseAndDependentChanges"),
    APPLY_OUT_OF_ORDER(
            "A service applies a ledger transaction although the lane has advanced since the transaction was verified.",
            "store.ledger.LaneHeadTable#advance(int, Head, Head)",
            DefectAdvice.AdvancesFromAnyHead.class,
            "store.engine.SqliteStoreTest#laneAdvancesOnlyFromCurrentHead"),
    FORGET_A_CURSOR(
            "A subscriber's cursor does not advance past the notifications that were delivered.",
            "notification.cursor.LaneOffsets#advancePast(PositionedNotification)",
            DefectAdvice.DoesNothing.class,
            "notification.ResumeTest#resumesOnAnyProcessWithoutLossOrDuplicates"),
    LEAK_A_CONTENT_KEY(
            "A section's keys are encrypted to every party of the card, including parties that may not read it.",
            "domain.ConsortiumDocument#readers(Section, Parties)",
            DefectAdvice.EverybodyReads.class,
            "consortium.keys.NewSectionKeysTest#everyReaderAndNobodyElseGetsBothKeys"),
    SEAL_WITHOUT_QUORUM(
            "An organization signs a batch without checking that each change has a quorum of approvals.",
            "domain.BatchValidator#isEndorsed(Header, Set)",
            DefectAdvice.ReturnsTrue.class,
            "domain.BatchValidatorTest#reportsChangeWithoutQuorum"),
    APPROVE_AFTER_THE_DEADLINE(
            "An approval is still accepted an hour after the deadline.",
            "domain.Header#deadline()",
            DefectAdvice.IsAnHourLate.class,
            "validator.lane.LaneStateMachineTest#tickExpiresProposalAndLateResponseIsIgnored"),
    TREAT_A_TIMEOUT_AS_REFUSED(
            "The validator treats a ledger node's timeout as a permanent rejection of the transaction.",
            "validator.writer.TransactionSender#onUnknownOutcome(Throwable)",
            DefectAdvice.GivesUp.class,
            "validator.writer.TransactionSenderTest#unavailableNodeIsNotTreatedAsRefusal"),
    DECIDE_BY_THE_LOCAL_CLOCK(
            "The validator dates an answer by its own clock instead of by the broker's append time.",
            "validator.stream.LaneProcessor#process(Record)",
            DefectAdvice.ReadsTheLocalClock.class,
            "validator.stream.LaneTopologyTest#timelyResponseIsValidEvenIfReadLate"),
    LET_A_FAILED_REQUIREMENT_PASS(
            "A change proceeds although a change that it requires was rejected.",
            "validator.lane.PendingChangeIndex#dependents(ChangeId)",
            DefectAdvice.ReturnsEmptyList.class,
            "validator.lane.LaneStateMachineTest#parkedChangeProceedsWhenWinnerFails"),
    TAKE_AN_APPROVAL_AS_A_SEAL(
            "A signature made with an organization's approval key is accepted as its batch signature.",
            "ledger.LaneTransactionBuilder#assemble(UnsignedTransaction, Branch, Map, SignatureVerifier)",
            DefectAdvice.TakesEitherKey.class,
            "ledger.LaneTransactionBuilderTest#dropsInvalidSealAndReportsItsOrganization"),
    JUDGE_THE_COMMITTED_STATE_ONLY(
            "A reviewer ignores the effect that earlier, uncommitted proposals have on a card.",
            "store.proposal.TouchVersionTable#isPending(CardId, TouchKey, ChangeId)",
            DefectAdvice.DoesNothing.class,
            "member.reviewer.ReviewerTest#changesAreChainedWithoutWaitingForTheLedger"),
    REVIEW_AFTER_THE_DEADLINE(
            "A reviewer approves a proposal that was submitted after the proposal's deadline.",
            "member.reviewer.HeaderReview#checkDeadline(Instant, Instant, Instant)",
            DefectAdvice.ReturnsEmptyOptional.class,
            "member.reviewer.DeadlineReviewTest#refusesPassedDeadline"),
    LET_OUTSIDERS_IN(
            "An organization can write to a card although it is not one of the card's parties.",
            "domain.Parties#isListedOrHasNoList(OrganizationId)",
            DefectAdvice.ReturnsTrue.class,
            "domain.BatchValidatorTest#rejectsUnauthorizedAuthorAndWrongPolicy"),
    REUSE_A_REFUSED_SEAL(
            "The validator reuses a batch signature that the ledger has rejected for the same batch.",
            "validator.lane.InFlightBatchStore#isDropped(OrganizationId)",
            DefectAdvice.DoesNothing.class,
            "validator.lane.BatchInFlightTest#aSealThatTheLedgerRefusedIsNotTakenAgain"),
    ANSWER_BEFORE_THE_COMMIT(
            "A service acknowledges a write that it has not committed, so the write is lost in a crash.",
            "store.engine.GroupCommitWriter#persist(SqlSession)",
            DefectAdvice.DoesNothing.class,
            "store.KilledStoreTest#recoversEveryAcknowledgedWriteExactlyOnce"),
    REPEAT_WHAT_IS_COMMITTED(
            "A service replays journal entries that its read model already contains.",
            "store.engine.LegacyWriteJournal#follows(ByteBuffer, long)",
            DefectAdvice.ReturnsTrue.class,
            "store.KilledStoreTest#doesNotReplayAJournalWhoseWritesAreCommitted"),
    GIVE_KEYS_TO_STRANGERS(
            "A service sends a section's keys to any organization that requests them.",
            "member.keyrecovery.MissingKeyAndContentProvider#isEntitled(KeyRequest, List)",
            DefectAdvice.ReturnsTrue.class,
            "member.keyrecovery.KeyRecoveryTest#ignoresRequestsFromNonReadersAndForgedRequests"),
    TAKE_ANY_KEYS(
            "A service does not verify the section keys that it receives from another reader.",
            "member.keyrecovery.RecoveredKeyCheck#matches(SectionKeySet, List)",
            DefectAdvice.ReturnsTrue.class,
            "member.keyrecovery.KeyRecoveryTest#rejectsKeysThatDoNotBelongToSection"),
    SHOW_OLD_CARDS_TO_NEW_MEMBERS(
            "A card that lists no parties is shared with members that joined later, not only with the founders.",
            "domain.Epoch#isParty(Parties, OrganizationId)",
            DefectAdvice.ReturnsTrue.class,
            "member.keyrecovery.EntitledReadersTest#newMemberReadsNewCardsButNotOldOnes"),
    BUILD_ON_A_STRANGERS_KEY(
            "An author encrypts with a section key proposed by an organization that may not write the section.",
            "member.submit.SectionKeyResolver#mayIntroduceKeys(ChangeId, Section, Parties)",
            DefectAdvice.ReturnsTrue.class,
            "member.keyrecovery.EntitledReadersTest#keyProposedByFormerPartyIsNotUsed"),
    KEEP_A_SECTION_KEY(
            "A section's key is not rotated after one of its readers has left.",
            "member.submit.SectionKeyResolver#matchesReaders(ChangeId, Section, Parties)",
            DefectAdvice.ReturnsTrue.class,
            "member.keyrecovery.EntitledReadersTest#formerMemberHasNoKeyForLaterChanges"),
    TRUST_THE_CHANGELOG(
            "The validator trusts a lane's restored state although the brokers have lost part of the changelog.",
            "validator.lane.ChangelogGapRepairer#run()",
            DefectAdvice.DoesNothing.class,
            "validator.lane.ChangelogGapRepairerTest#draftedChangeDoesNotExpireWhenQuorumIsLost"),
    LET_A_STOLEN_KEY_REPLACE_ITSELF(
            "A signature made with an organization's approval key is accepted as its signature on an amendment.",
            "ledger.AmendmentSignatureCounter#verifies(ConsortiumDocument, MemberSignature, byte[], SignatureVerifier)",
            DefectAdvice.TakesAWorkingKey.class,
            "ledger.AmendmentSignatureCounterTest#stolenOperationalKeyCannotRotateKeys"),
    LET_THE_EXPELLED_VETO(
            "An amendment requires the signature of every member, including the member that it expels.",
            "ledger.AmendmentSignatureCounter#isMajority()",
            DefectAdvice.NeedsEverybody.class,
            "ledger.AmendmentSignatureCounterTest#expelledMemberCannotVeto"),
    SEAL_AN_EPOCH_WITH_A_CHANGE(
            "The batch that starts an epoch can also contain changes.",
            "domain.BatchValidator#withinLimits(Batch)",
            DefectAdvice.ReturnsTrue.class,
            "ledger.EpochVerifierTest#changeInEpochBatchIsRejectedAndNotApplied"),
    ENTER_TWO_AMENDMENTS_AT_ONCE(
            "A lane can apply a different amendment than lane 0 applied.",
            "ledger.EpochRegistry#admits(LaneState, Amendment)",
            DefectAdvice.ReturnsTrue.class,
            "ledger.EpochVerifierTest#laneZeroDecidesBetweenCompetingAmendments"),
    IGNORE_A_RESTRICTION(
            "Authors and reviewers do not compare a change's header with the patient's restrictions.",
            "member.reviewer.RestrictionCheck#ofHeader(Header)",
            DefectAdvice.ReturnsEmptyOptional.class,
            "member.restriction.SharingRestrictionTest#cardIsPausedUntilReplacementIsAdded"),
    SHARE_A_RESTRICTED_KEY(
            "A service sends the key of a restricted change to an organization that the patient has not named.",
            "member.card.RestrictedEntryAccess#mayRead(Proposal, OrganizationId, Instant)",
            DefectAdvice.ReturnsTrue.class,
            "member.restriction.RestrictedChangeTest#onlyAuthorReadsAndOthersApproveHeader"),
    OVERWRITE_UNSEEN(
            "A restricted change can replace another organization's entry, although nobody reviews its content.",
            "member.card.RestrictedEntryAccess#touchesOnlyOwnEntries(SqlSession, Header)",
            DefectAdvice.ReturnsTrue.class,
            "member.restriction.RestrictedChangeTest#onlyAuthorRestrictsOrUpdatesRestrictedEntry");

    private final String description;
    private final String target;
    private final Class<?> advice;
    private final String caughtBy;

    Defect(String description, String target, Class<?> advice, String caughtBy) {
        this.description = description;
        this.target = target;
        this.advice = advice;
        this.caughtBy = caughtBy;
    }

    /** Returns a description of the faulty behavior. */
    String description() {
        return description;
    }

    /**
     * Returns the method into which the defect is injected, as {@code package.Class#method(ParameterTypes)}. The
     * package is relative to the root package, and the parameter types are simple class names.
     */
    String target() {
        return target;
    }

    /** Returns the advice class that changes the method's behavior. */
    Class<?> advice() {
        return advice;
    }

    /** Returns the test that must fail, as {@code package.Class#method} relative to the root package. */
    String caughtBy() {
        return caughtBy;
    }
}
