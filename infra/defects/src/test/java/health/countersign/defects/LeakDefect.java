package health.countersign.defects;

/** The defects that disable a privacy protection. Each causes a leak that none of the others causes. */
enum LeakDefect {
    STORE_EARLIER_VERSIONS(
            "A later reader stores the versions of an entry from before its label.",
            "member.card.LateReaderPolicy#restricted(Header, OrganizationId)",
            DefectAdvice.ReturnsEmptySet.class,
            "emergency/REST at clinic (STORED)",
            "view.entries.body"),
    LABEL_ONE_RESOURCE(
            "A label does not spread to the resources that only the labeled entry uses.",
            "member.label.LabelSpreader#spread(Map, Set)",
            DefectAdvice.ReturnsEmptyMap.class,
            "arrival/MEDICATION at hospital-b (CURRENT)",
            "$export"),
    SHARE_A_REPEAT(
            "An entry that repeats a restricted fact does not inherit its label.",
            "member.repeat.RestrictedFacts#level(Set)",
            DefectAdvice.ReturnsEmptyOptional.class,
            "repeat/CDA-then-REST at hospital-b (HISTORY)",
            "pack"),
    BILL_IN_THE_OPEN(
            "A billing office ignores that a claim states a restricted diagnosis.",
            "member.citation.ClaimCheck#readResponse(OrganizationId, Object)",
            DefectAdvice.EmptiesEachResult.class,
            "confidential-claim/diagnosis-claim at hospital-a (GUARDIAN)",
            "as guardian"),
    KEEP_ERASED_MESSAGES(
            "A gateway does not erase the messages of an erased section.",
            "gateway.delivery.ErasureClient#mustErase(Query, String)",
            DefectAdvice.DoesNothing.class,
            "erased-section/HL7V2_RESULT at hospital-a (JOURNAL)",
            "journal.contents.content"),
    KEEP_MEMBER_IDS(
            "An erasure does not redact member ids in the audit log.",
            "store.erased.RelatedIdentifierCollector#add(JsonNode)",
            DefectAdvice.DoesNothing.class,
            "erased-card/member-id at hospital-a (STORED)",
            "audit.read_records.what"),
    TAKE_A_RELATIVE_FOR_THE_PATIENT(
            "A relative's SMART token counts as the patient's own.",
            "platform.auth.TokenUser#role(Optional, boolean)",
            DefectAdvice.TakesAGuardianForThePatient.class,
            "arrival/REST at hospital-a (GUARDIAN)",
            "as relative");

    private final String description;
    private final String target;
    private final Class<?> advice;
    private final String leak;
    private final String surface;

    LeakDefect(String description, String target, Class<?> advice, String leak, String surface) {
        this.description = description;
        this.target = target;
        this.advice = advice;
        this.leak = leak;
        this.surface = surface;
    }

    InjectedDefect inject() throws ClassNotFoundException {
        return InjectedDefect.inject(target, advice);
    }

    /** Returns whether a line of the canary test's report names this defect's marker, organization and surface. */
    boolean isReportedBy(String line) {
        return line.startsWith(leak) && line.contains(surface);
    }

    /** Returns the defect's row in the README. */
    String row() {
        return "| `%s` | %s | `%s` | `%s` |".formatted(name(), description, leak, surface);
    }
}
