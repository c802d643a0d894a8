State:
  description: |
    The state of a change:

    - `submitted`: this organization has signed the change and is sending it to the other organizations.
    - `pending`: the change is waiting for other organizations to approve or refuse it.
    - `endorsed`: enough organizations have approved the change, but it is not on the ledger yet.
    - `committed`: the change is on the ledger and is part of the card.
    - `rejected`: the change will never be part of the card. The report's `outcome` gives the reason.
    - `expired`: the change did not receive enough approvals before its deadline.
  type: string
  enum: [submitted, pending, endorsed, committed, rejected, expired]

# Requests.
Opening:
  description: The first change of a card.
  allOf: [$ref: "#/components/schemas/Submission"]
  unevaluatedProperties: false
  properties:
    parties:
      description: |
        The organizations that share the card, including this organization. The default is all members of the
        consortium. In a consortium that defines partners, the default is the author, the author's partners, and the
        members that the Patient refers to.
      type: [array, "null"]
      items: {$ref: "#/components/schemas/OrganizationId"}
  example:
    reason: registered
    entries: [{resource: {resourceType: Patient, id: "4711", birthDate: "1980-02-03"}}]
Change:
  description: A change to an existing card.
  allOf: [$ref: "#/components/schemas/Submission"]
  unevaluatedProperties: false
  example:
    reason: visit
    entries:
      - resource:
          resourceType: AllergyIntolerance
          id: penicillin
          code: {text: Penicillin}
          patient: {reference: Patient/4711}
Submission:
  type: object
  required: [entries]
  properties:
    reason:
      description: |
        The reason for the change, in at most 2,000 characters. Only organizations that may read the section can see it.
      type: [string, "null"]
    entries:
      description: |
        The resources to write, which must all belong to one section. Send the complete new version of each resource.
      type: array
      minItems: 1
      maxItems: 250
      items: {$ref: "#/components/schemas/NewEntry"}
    bases:
      description: |
        The versions on which your change is based. Map each entry's `Type/id` to the `version` that you read from the
        card, or to null if the card had no such entry. A base is required for each entry whose current version was
        written by another organization. It ensures that your change never overwrites a version that you have not seen.
      type: [object, "null"]
      additionalProperties: {type: [string, "null"], pattern: '^[0-9a-f]{64}$'}
      examples: [{AllergyIntolerance/1: 6b86b273ff34fce19d6b804eff5a3f5747ada4eaa22f1d49c01e52ddb7875b4b}]
    repeat:
      description: |
        Whether the service proposes the change again, under a new id, if the deadline passes. The default is true if
        `deadlineSeconds` is omitted, and false otherwise. A deadline of less than one day doubles with each attempt,
        up to one day.
      type: [boolean, "null"]
    deadlineSeconds:
      description: |
        The number of seconds that other organizations have to approve the change. The default is one day, and the
        maximum is 30 days.
      type: [integer, "null"]
      minimum: 1
      maximum: 2592000
    requires:
      description: |
        The ids of changes to the same card that must be committed before this change. The service automatically adds
        the changes whose entries this change refers to or cites.
      type: [array, "null"]
      items: {$ref: "#/components/schemas/ChangeId"}
    facts:
      description: |
        Omit this field, because the service derives the facts from the entries. A *fact* is a business event that only
        one change may record, such as `billed|Encounter/1` for a claim. Only one change can be committed on top of a
        given version of a fact, which prevents duplicate billing and payment. Other organizations refuse a change whose
        facts do not follow from its entries. With the protocol feature `relationships`, the changes of a claim form one
        sequence instead, and this field has no effect on them.
      type: [array, "null"]
      items: {type: string}
    citations:
      description: |
        For a change that contains claims, the citations of the billed care. The service fetches missing citations from
        the other organizations if their addresses are configured in `auth.outbound.services`.
      type: [array, "null"]
      items: {$ref: "#/components/schemas/Citation"}
NewEntry:
  description: >-
    A FHIR R4 resource. It is stored byte for byte as you send it, except that an update of a medical or identity entry
    gets a stamp in `meta.extension`. Without `bases`, such an update also keeps the values that others have changed.
  type: object
  oneOf:
    - title: As JSON
      required: [resource]
      additionalProperties: false
      properties: {resource: {$ref: "#/components/schemas/Resource"}}
    - title: As bytes
      required: [body]
      additionalProperties: false
      properties:
        body:
          description: The resource's JSON in base64, for clients that cannot embed the JSON in the request unchanged.
          type: string
          contentEncoding: base64
          pattern: '^([A-Za-z0-9+/]{4})+([A-Za-z0-9+/]{2,3}=*)?$'
Resource:
  description: A FHIR R4 resource as JSON.
  type: object
  required: [resourceType, id]
  additionalProperties: true
  properties:
    resourceType: {type: string, minLength: 1}
    id:
      description: |
        The id that your system assigned to the resource, as a string of up to 64 letters, digits, `-` and `.`.
      type: [string, number, boolean]
      pattern: '^[A-Za-z0-9.-]{1,64}$'
  example: {resourceType: Patient, id: 2f1e6c7a-0d0a-4b53-9a49-6f0f7f2e5d11, birthDate: "1980-02-03"}

# Responses.
Submitted:
  type: object
  required: [change, card, state, proposal]
  properties:
    change: {$ref: "#/components/schemas/ChangeId"}
    card: {$ref: "#/components/schemas/CardId"}
    state: {type: string, const: submitted}
    linked: {$ref: "#/components/schemas/LinkedErasures"}
    flags: {$ref: "#/components/schemas/ErasureFlags"}
    proposal: {type: string, description: The path of the change's report.}
    linkedChanges:
      description: The additional changes that apply this change to the linked cards of the same person.
      type: array
      items:
        type: object
        required: [card, change]
        properties:
          card: {$ref: "#/components/schemas/CardId"}
          change: {$ref: "#/components/schemas/ChangeId"}
    warnings:
      description: >-
        The reasons why the person may have cards that this change does not cover. The code `label-inherited` means that
        an entry is restricted, because it repeats a restricted fact. The codes `refusal-applied` and
        `refusal-applied-stricter` report the restrictions that enforce a Consent. The codes `kept`, `outdated` and
        `conflict` mean that the merged entry differs from the one that you sent.
      type: array
      items:
        type: object
        required: [code, message]
        properties:
          code: {type: string}
          message: {type: string}
          entry:
            description: >-
              The entry of this change, as `Type/id`, that a warning is for, if its code starts with `label-` or
              `refusal-`.
            type: string
          organizations:
            description: For `label-not-retroactive`, the organizations that already have an earlier version.
            type: array
            items: {type: string}
          resources:
            description: The other resources that a warning about labels names, as `Type/id`.
            type: array
            items: {type: string}
Withdrawn:
  type: object
  required: [change, withdrawn, proposal]
  properties:
    change: {$ref: "#/components/schemas/ChangeId"}
    withdrawn: {type: boolean, const: true}
    proposal: {type: string, description: The path of the change's report.}
CardList:
  type: object
  required: [cards]
  properties:
    cards: {type: array, items: {$ref: "#/components/schemas/CardId"}, description: The ids of the cards.}
    flags:
      description: |
        The reasons why a card may be missing from the list. The codes are the same as in the `flags` of a card. In a
        search by `identifier` or `patient`, a flag's `card` may belong to the patient, but this service lacks the
        content of the change that would show it.
      $ref: "#/components/schemas/Flags"
Card:
  allOf: [$ref: "#/components/schemas/CardHead"]
  type: object
  required: [sections]
  properties:
    sections:
      type: object
      required: [identity, medical, billing, insurance, consent]
      properties:
        identity: {$ref: "#/components/schemas/CardSection"}
        medical: {$ref: "#/components/schemas/CardSection"}
        billing: {$ref: "#/components/schemas/CardSection"}
        insurance: {$ref: "#/components/schemas/CardSection"}
        consent: {$ref: "#/components/schemas/CardSection"}
CardHead:
  type: object
  required: [card, organization, parties, flags]
  properties:
    card: {$ref: "#/components/schemas/CardId"}
    organization:
      description: The organization whose service returned this response.
      $ref: "#/components/schemas/OrganizationId"
    parties:
      description: The organizations that share the card.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}
    readers:
      description: The organizations that are not parties, but may currently read the card with the patient's consent.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}
    sites:
      description: The sites of the parties that have the card. Absent if there are none, or if the card is locked.
      type: array
      items: {$ref: "#/components/schemas/Site"}
    joined:
      description: The linked cards of the same person, including this card. Read them together as one record.
      type: array
      items: {$ref: "#/components/schemas/CardId"}
    directory:
      description: The current entries of provider directories to which this response refers. Absent if there are none.
      type: array
      items: {$ref: "#/components/schemas/DirectoryEntry"}
    flags: {$ref: "#/components/schemas/Flags"}
DirectoryEntry:
  type: object
  required: [reference, card, type, id, version, author, resource]
  properties:
    reference:
      description: The reference by which the entries of other cards name this entry.
      type: string
    card: {$ref: "#/components/schemas/CardId"}
    type: {type: string}
    id: {type: string}
    version: {$ref: "#/components/schemas/ChangeId"}
    author: {$ref: "#/components/schemas/OrganizationId"}
    resource: {type: object}
Flags:
  description: |
    Warnings that the response may be incomplete or needs attention. The list is normally empty. Report flags to the
    operator of the service.

    - `content-unavailable`, `content-waiting`, `content-damaged`: the content or key of a committed change is missing
      or corrupt at this service, so the entries of that change are not shown.
    - `view-behind`: the event log (Kafka) or the ledger has been unavailable since the service started, so the newest
      entries may be missing.
    - `attachment-missing`: the file of a large inline attachment is not available at this service, so the attachment's
      `data` is missing.
    - `history-not-shared`: the card was handed over to this organization without its earlier content.
    - `no-longer-party`: the card was handed over to other parties, or this organization has left the consortium. This
      service does not have newer entries.
    - `reader-only`: this organization may read the card with the patient's consent, but cannot write to it.
    - `no-longer-reader`: the consent that let this organization read the card has ended. This service does not have
      newer entries.
    - `erased`: the content that was written to `section` before `change` has been erased.
    - `excluded`, `opted-out`, `emergency-ended`, `admission-revoked`: the card is locked for this reason. Apart from
      the Patient and the Consents, the service returns only entries that this organization wrote, and its own claims
      with their payments.
    - `sharing-paused`: a patient's restriction applies to a party, so new entries cannot be added, except the
      responses and payments for earlier claims.
    - `entries-withheld`: this card or a linked card has restricted entries that this organization cannot read.
    - `scope-limited`: the token's scopes cover only some entries. The other entries and all remarks are left out.
    - `own-copy-erased`: this organization has erased its own copy of the card. Other organizations keep theirs.
    - `linked-card-unavailable`: the person has a linked card that this organization cannot read.
    - `link-unconfirmed`: a link between cards whose Patients contradict each other is waiting for confirmation.
    - `link-contradictory`: an earlier release linked cards whose Patients contradict each other, and those cards are
      read as one record.
    - `possibly-same-person`: another card may belong to the same person.
    - `record-elsewhere`: a card that is not shared with this organization may belong to the same person.
    - `entry-not-stored`: this organization imported a clinical entry for this card, and the entry was not stored.
    - Any other code: a change failed verification, so the service ignores the change and does not show it.
  type: array
  items:
    type: object
    required: [code]
    properties:
      code: {type: string}
      message: {type: string, description: A human-readable explanation. Only some flags have one.}
      gap: {type: string, description: The id with which an `entry-not-stored` flag is dismissed.}
      type: {type: string, description: "The resource type of the entry that was not stored, if it is known and supported."}
      title: {type: string, description: The entry that was not stored. Only staff who may read the whole card get it.}
      change: {$ref: "#/components/schemas/ChangeId"}
      card: {$ref: "#/components/schemas/CardId"}
      section: {type: string}
      transaction: {type: string, description: The id of the transaction on the ledger.}
CardSection:
  type: object
  required: [readable, entries, unconfirmed]
  properties:
    readable:
      type: boolean
      description: Whether this organization may read the section. If it may not, `entries` and `unconfirmed` are empty.
    entries:
      description: The entries of committed changes.
      type: array
      items: {$ref: "#/components/schemas/Entry"}
    unconfirmed:
      description: |
        New entries and new versions that are not committed yet. Treat them as provisional, because other organizations
        can still refuse them.
      type: array
      items: {$ref: "#/components/schemas/UnconfirmedEntry"}
Entry:
  description: The current version of an entry.
  type: object
  required: [type, id, version, resource]
  properties:
    type: {type: string, description: The resource's `resourceType`.}
    id: {type: string, description: "The resource's `id`."}
    version:
      description: The id of the change that wrote this version. To correct the entry, send this id in `bases`.
      $ref: "#/components/schemas/ChangeId"
    at: {$ref: "#/components/schemas/At"}
    author:
      description: The organization that wrote this version.
      $ref: "#/components/schemas/OrganizationId"
    site:
      description: The site for which `author` signed the version, if any.
      $ref: "#/components/schemas/ParticipantId"
    firstAuthor:
      description: |
        The organization or site that wrote the earliest version that the caller may read. Present only if another one
        wrote this version. A restricted version counts only while the entry is restricted.
      $ref: "#/components/schemas/ParticipantId"
    receipt: {$ref: "#/components/schemas/Receipt"}
    restricted: {$ref: "#/components/schemas/Restricted"}
    replacedBy:
      type: string
      description: For a claim that was replaced, a reference to the claim that replaced it.
      example: Claim/17-corrected
    claimState: {$ref: "#/components/schemas/ClaimState"}
    claimPaid:
      description: The payments for a claim, less reversals and refunds. Present exactly if `claimState` is.
      type: object
      required: [value]
      properties:
        value: {type: number}
        currency: {type: string, description: The ISO 4217 code. Missing if the claim states no currency.}
    claimFindings: {$ref: "#/components/schemas/AuthorizationFindings"}
    claimBalances:
      description: |
        The amounts that are owed for a claim, under the keys `payer`, `patient` and `unidentified`. A negative amount
        is an overpayment, and an amount of zero is left out. Present exactly if `claimState` is.
      type: object
      additionalProperties:
        type: object
        required: [value]
        properties:
          value: {type: number}
          currency: {type: string}
    effect:
      type: string
      enum: [enforced, recorded-not-enforced]
      description: For a Consent, whether it is currently enforced.
    readers:
      description: For an enforced Consent, the organizations that it allows to read the card.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}
    excluded:
      description: For an enforced Consent that restricts sharing, the excluded organizations. Empty for an opt-out.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}
    refusal:
      description: For a Consent that refuses sharing, the restrictions that enforce it now or later.
      type: object
      required: [stricter, guardians, restrictions]
      properties:
        stricter: {type: boolean, description: Whether the restrictions withhold more than the Consent asks for.}
        guardians: {type: array, items: {type: string}, description: The guardians who cannot read the record now.}
        sites: {type: array, items: {$ref: "#/components/schemas/Site"}, description: "The sites that are excluded now, if any."}
        restrictions:
          type: array
          items:
            type: object
            required: [excluded]
            properties:
              excluded: {type: array, items: {$ref: "#/components/schemas/OrganizationId"}, description: Empty for an opt-out.}
              from: {type: string, format: date-time}
              until: {type: string, format: date-time, description: Exclusive.}
    derivedFrom: {type: string, description: "For a derived Consent, the id of the Consent that it enforces."}
    remarks: {type: array, items: {$ref: "#/components/schemas/Remark"}}
    resource: {$ref: "#/components/schemas/Resource"}
UnconfirmedEntry:
  description: |
    An entry of a change that is not committed. Either the change is waiting for other organizations, or it has expired
    and no newer version has replaced the entry.
  type: object
  required: [type, id, version, author, state, awaiting, deadline, remarks, resource]
  properties:
    type: {type: string, description: The resource's `resourceType`.}
    id: {type: string, description: "The resource's `id`."}
    version:
      description: The id of the change. Use it to read the change's report.
      $ref: "#/components/schemas/ChangeId"
    at: {$ref: "#/components/schemas/At"}
    author:
      description: The organization that wrote this version.
      $ref: "#/components/schemas/OrganizationId"
    state: {$ref: "#/components/schemas/State"}
    awaiting: {$ref: "#/components/schemas/Awaiting"}
    deadline:
      type: string
      format: date-time
      description: The time by which other organizations must approve the change.
    remarks: {type: array, items: {$ref: "#/components/schemas/Remark"}}
    restricted: {$ref: "#/components/schemas/Restricted"}
    resource: {$ref: "#/components/schemas/Resource"}
Restricted:
  description: |
    The confidentiality level of the change that wrote this version, if that change limits its readers. `N` excludes only
    other insurers. A change of release 0.5.0 or earlier can also have entries with a lower label or without one.
  type: string
  enum: ["N", "R", "V"]
At:
  description: |
    The time at which the change was published, in milliseconds since 1970-01-01 UTC. A committed change has the same
    time at every organization, even at one that received it later. The field is absent while the change is still being
    sent, and if neither Kafka nor the organization that provided the content stated the time.
  type: integer
Awaiting:
  description: The organizations that have not responded yet and whose approval could still decide the change.
  type: array
  items: {$ref: "#/components/schemas/OrganizationId"}
Receipt:
  description: The position of a committed change on the ledger.
  type: object
  required: [transaction, lane, seq, height]
  properties:
    transaction: {type: string, description: The id of the transaction.}
    lane:
      type: integer
      description: The number of the card's lane. A lane is one of the ledger's chains of transactions.
    seq: {type: integer, description: The sequence number of the transaction in its lane.}
    height: {type: integer, description: The height of the block that contains the transaction.}
    at: {$ref: "#/components/schemas/StepAt"}
Finding:
  description: A defect that an organization's automatic review detected.
  type: object
  required: [code, pointer, sentence]
  properties:
    code: {type: string, example: ends-before-it-begins}
    pointer:
      description: |
        A JSON pointer to the location of the defect. In a report, the pointer is relative to the change, as in
        `/entries/0/period`. In an entry's remarks, it is relative to the entry's resource. The pointer is empty if the
        finding concerns the whole change or resource.
      type: string
    sentence:
      type: string
      description: An explanation of the code. It is empty for codes from another organization's custom rules.
Remark:
  description: |
    A finding about the entry that an organization attached to its approval. A remark does not block the change.
  allOf: [$ref: "#/components/schemas/Finding"]
  type: object
  required: [organization]
  properties:
    organization: {$ref: "#/components/schemas/OrganizationId"}
PossibleDuplicates:
  type: object
  required: [pairs]
  properties:
    next: {type: string, description: The value of `after` for the next page. It is absent on the last page.}
    pairs:
      type: array
      items:
        type: object
        required: [cards, kind, score, reasons, patients, linkedBy]
        properties:
          cards: {type: array, minItems: 2, maxItems: 2, items: {$ref: "#/components/schemas/CardId"}}
          kind:
            description: |
              - `possible-duplicate`: the Patients are similar, and the cards are not linked.
              - `record-elsewhere`: a lookup has found the second card, which is not shared with this organization.
              - `unconfirmed-link`: the Patients contradict each other, so the link has no effect yet.
              - `contradictory-link`: the Patients contradict each other, but the link predates link reviews and is in effect.
            type: string
            enum: [possible-duplicate, record-elsewhere, unconfirmed-link, contradictory-link]
          score: {type: number, minimum: 0, maximum: 1, description: The match score of the two Patients.}
          reasons: {type: array, items: {type: string}}
          patients:
            description: One FHIR Patient from each card, in the order of `cards`. `record-elsewhere` has only the first.
            type: array
            items: {type: object, additionalProperties: true}
          linkedBy: {type: array, items: {type: string}, description: The organizations that created the link.}
          provider: {type: string, description: "For `record-elsewhere`, the member that created the second card."}
          site: {type: string, description: "For `record-elsewhere`, the name of that member's site, if it is known."}
          needsConsent: {type: boolean, description: "For `record-elsewhere`, whether `same` needs `consent: true`."}

Site:
  type: object
  required: [id, name]
  properties:
    id: {$ref: "#/components/schemas/ParticipantId"}
    name: {type: string}
ParticipantId:
  description: The id of a member, or that of a site, which starts with its host's id and a slash.
  type: string
  pattern: '^[a-z][a-z0-9-]{1,62}(/[a-z][a-z0-9-]{1,49})?$'
  example: hospital-a/south
