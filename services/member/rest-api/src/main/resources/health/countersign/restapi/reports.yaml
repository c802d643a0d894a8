Report:
  description: The state of a change, and its entries.
  allOf: [$ref: "#/components/schemas/ChangeStatus"]
  type: object
  properties:
    entries: {$ref: "#/components/schemas/ProposedEntries"}
ChangeStatus:
  description: The state of a change, with the approvals and refusals of the other organizations.
  type: object
  required:
    [change, card, section, author, state, final, policy, deadline, requires, approvals, refusals, awaiting, content]
  properties:
    change: {$ref: "#/components/schemas/ChangeId"}
    at: {$ref: "#/components/schemas/At"}
    card: {$ref: "#/components/schemas/CardId"}
    section: {$ref: "#/components/schemas/Section"}
    author: {$ref: "#/components/schemas/OrganizationId"}
    site:
      description: The site for which `author` signed the change, if it is readable and not in a section with claims.
      $ref: "#/components/schemas/ParticipantId"
    state: {$ref: "#/components/schemas/State"}
    final:
      type: boolean
      description: Whether the state is final, which is the case for `committed`, `rejected` and `expired`.
    policy:
      description: The endorsement policy, which states the organizations that must approve the change.
      type: string
      example: any(role:medical)
    deadline: {type: string, format: date-time, description: The time by which organizations must approve the change.}
    requires:
      description: The changes that must be committed before this change.
      type: array
      items: {$ref: "#/components/schemas/ChangeId"}
    confidential:
      description: Present if the change is a confidential claim, or belongs to one, and this organization may read it.
      type: object
      required: [level, readers]
      properties:
        level: {type: string, enum: [R, V]}
        readers:
          type: array
          items: {$ref: "#/components/schemas/OrganizationId"}
    approvals:
      type: array
      items:
        type: object
        required: [organization, basis, remarks]
        properties:
          organization: {$ref: "#/components/schemas/OrganizationId"}
          basis:
            description: |
              The part of the change that the organization checked. `content` means the whole change. `header` means
              only the change's metadata, because the organization may not read the section.
            type: string
            enum: [content, header]
          remarks: {type: array, items: {$ref: "#/components/schemas/Finding"}}
          at: {$ref: "#/components/schemas/StepAt"}
    refusals:
      type: array
      items:
        type: object
        required: [organization, reasons]
        properties:
          organization: {$ref: "#/components/schemas/OrganizationId"}
          reasons: {type: array, items: {$ref: "#/components/schemas/Finding"}}
          at: {$ref: "#/components/schemas/StepAt"}
    parties:
      description: The organizations that receive the change. A list of changes omits them for a committed change.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}
    awaiting: {$ref: "#/components/schemas/Awaiting"}
    away:
      description: |
        One sentence for each component that this service cannot reach. An unreachable component can explain why a
        request with `Prefer: wait` returned before the state was final. The field is absent if all components are
        reachable.
      type: array
      items: {type: string}
    receipt: {$ref: "#/components/schemas/Receipt"}
    sealedBy:
      description: For a committed change, the organizations that signed the transaction.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}
    content:
      description: |
        Whether this organization can read the entries of the change:

        - `open`: the entries are readable.
        - `closed`: this organization may not read the section.
        - `waiting`: the entries are not readable yet, because the section's key has not arrived.
        - `damaged`: the content does not match its signed hash.
        - `unavailable`: the content has not arrived.
        - `erased`: the organizations that held the content have erased it.
      type: string
      enum: [open, closed, waiting, damaged, unavailable, erased]
    handover:
      description: The parties that a committed handover added and removed. Other changes lack the field.
      type: object
      required: [added, removed]
      properties:
        added:
          type: array
          items: {$ref: "#/components/schemas/OrganizationId"}
        removed:
          type: array
          items: {$ref: "#/components/schemas/OrganizationId"}
    erasure:
      description: The details of an erasure. The field is present only if the change erases a section or a card.
      type: object
      required: [wholeCard, holders, keepUntil, receipts]
      properties:
        wholeCard: {type: boolean}
        linked: {$ref: "#/components/schemas/LinkedErasures"}
        flags: {$ref: "#/components/schemas/ErasureFlags"}
        holders:
          description: |
            The organizations that must approve the erasure and then delete the content. The list includes the author.
          type: array
          items: {$ref: "#/components/schemas/OrganizationId"}
        keepUntil:
          description: For each holder that refused the erasure, the date until which it must retain the content.
          type: object
          additionalProperties: {type: string}
        receipts:
          description: A signed statement from each holder that has deleted the content.
          type: array
          items:
            type: object
            required: [organization, signature]
            properties:
              organization: {$ref: "#/components/schemas/OrganizationId"}
              signature: {type: string}
    withdrawn: {type: boolean, const: true, description: The field is present only if the author withdrew the change.}
    outcome: {$ref: "#/components/schemas/Outcome"}
    replacedBy:
      description: |
        The id under which the change was proposed again. Follow the change by reading the report with that id.
      $ref: "#/components/schemas/ChangeId"
StepAt:
  description: |
    The time of this step, in milliseconds since 1970-01-01 UTC. The field is absent if this service does not know the
    time.
  type: integer
Trace:
  type: object
  required: [changes, complete]
  properties:
    changes:
      description: Up to 100 reports, newest first.
      type: array
      items: {$ref: "#/components/schemas/Report"}
    complete:
      description: |
        Whether the list contains all matching changes. The value is false if more than 100 changes match, or if there
        are so many pending or refused changes that the service searched only the most recent ones.
      type: boolean
    settled:
      description: |
        Whether this service has the final report of the change with the requested id, even if the caller may not see that
        report. The field is present only if it is true.
      type: boolean
Outcome:
  description: The reason why the change was not committed.
  type: object
  required: [code, sentence]
  properties:
    code:
      description: |
        - `refused`: too many organizations refused the change. Correct the defects listed in `refusals`, and submit the
          change again.
        - `stale`: another change that was based on the same version was committed first. Read the entry again, reapply
          your change, and submit it with the new version in `bases`.
        - `expired`: the change did not receive enough approvals before its deadline. Submit it again, unless the report
          has `replacedBy`.
        - `requirement-rejected`: a change that this change requires was rejected or has expired.
        - `consortium-changed`: an amendment took effect before the change was committed. The service proposes the
          change again under the id in `replacedBy`.
        - `unsealable`: the change violates a protocol condition that all organizations check.
        - `withdrawn`: the author withdrew the change.
      type: string
    sentence: {type: string, description: An explanation of the code.}
    refusing:
      description: For `refused`, the organizations that refused the change. For `withdrawn`, the author of the change.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}
    winner:
      description: For `stale`, the conflicting change that was committed first.
      $ref: "#/components/schemas/ChangeId"
    requirement:
      description: For `requirement-rejected`, the required change that was rejected or has expired.
      $ref: "#/components/schemas/ChangeId"
    condition: {type: string, description: "For `unsealable`, the condition that the change violates."}
    why: {type: string, description: "For `unsealable`, an explanation of the violation."}
History:
  allOf: [$ref: "#/components/schemas/CardHead"]
  type: object
  required: [changes, proposals]
  properties:
    changes:
      description: The committed changes, in ledger order.
      type: array
      items: {$ref: "#/components/schemas/CommittedChange"}
    proposals:
      description: The changes that are not committed yet or never will be.
      type: array
      items:
        type: object
        required: [change, section, author, state]
        properties:
          change: {$ref: "#/components/schemas/ChangeId"}
          at: {$ref: "#/components/schemas/At"}
          section: {$ref: "#/components/schemas/Section"}
          author: {$ref: "#/components/schemas/OrganizationId"}
          state: {$ref: "#/components/schemas/State"}
CommittedChange:
  description: |
    The report of a committed change, with its entries. Approvals and refusals that arrived after the commit are
    omitted.
  allOf: [$ref: "#/components/schemas/Report"]
  type: object
  required: [sealedBy, entries]
  properties:
    entries: {$ref: "#/components/schemas/ProposedEntries"}
ProposedEntries:
  description: |
    The entries that the change contains. The list is empty if this organization cannot read them. When you request the
    report of a single committed change, the entries are omitted, because you can read them from the card.
  type: array
  items:
    type: object
    required: [type, id, resource]
    properties:
      type: {type: string}
      id: {type: string}
      resource: {$ref: "#/components/schemas/Resource"}
ProposalList:
  allOf: [$ref: "#/components/schemas/CardHead"]
  type: object
  required: [proposals]
  properties:
    proposals:
      description: The reports of the changes, with their entries, in order of arrival.
      type: array
      items: {$ref: "#/components/schemas/Report"}
ReadList:
  type: object
  required: [reads]
  properties:
    reads:
      type: array
      items:
        type: object
        required: [at, organization, subject, what, number, hash]
        properties:
          at: {type: integer, description: "The time of the read, in milliseconds since 1970-01-01 UTC."}
          organization:
            description: The reader's organization.
            $ref: "#/components/schemas/OrganizationId"
          subject: {type: string, description: "The reader, identified by the `sub` claim of the token."}
          what:
            description: |
              The kind of data that was read, such as `card` or `history`. For a citation, the value is `citation`
              followed by the id of the change. If the caller named the billed visit, the word `for` and that visit
              follow. For a write, the value is the action followed by the id of the change.
            type: string
          action:
            description: The kind of action.
            type: string
            enum: [read, write, consent, link, handover, erasure, emergency, emergency-search, treatment-search,
              admission, log-request]
          actor:
            description: The capacity in which the subject acted. Entries that an earlier release wrote do not have it.
            type: string
            enum: [staff, patient, guardian, service]
          reason: {type: string, description: "The `X-Purpose-Of-Use` or `reason` of the request."}
          card:
            description: The card that was read. The field is present in lists that cover all cards.
            $ref: "#/components/schemas/CardId"
          number:
            type: integer
            description: The sequence number of the entry in the audit log, which covers all cards.
          hash:
            type: string
            description: |
              The SHA-256 hash of this audit log entry and the previous entry's hash. The hash chain reveals later
              modifications.
NamelessReads:
  type: object
  required: [organization, reads, earlier]
  properties:
    marksLogRequests:
      description: Always true. Tells a service of release 0.5.0 that requests for this log are not reported as reads.
      type: boolean
    organization:
      description: The organization at whose service the card was read.
      $ref: "#/components/schemas/OrganizationId"
    reads:
      description: |
        The audit log entries, newest first. The list is empty only if nobody has read the card at that organization.
      type: array
      items:
        type: object
        required: [at, organization, roles]
        properties:
          at: {type: integer, description: "The time of the read, in milliseconds since 1970-01-01 UTC."}
          organization:
            description: The reader's organization.
            $ref: "#/components/schemas/OrganizationId"
          action:
            description: The kind of action.
            type: string
            enum: [read, write, consent, link, handover, erasure, emergency, emergency-search, treatment-search,
              admission, log-request]
          actor:
            description: The capacity in which the subject acted. Entries that an earlier release wrote do not have it.
            type: string
            enum: [staff, patient, guardian, service]
          roles:
            description: The roles of the reader's organization in the consortium, such as `medical`.
            type: array
            items: {type: string}
          purpose:
            description: |
              The purpose of the read, as an HL7 PurposeOfUse code. The value is `other` if the reader gave free text,
              which only the organization that keeps the audit log can see. The field is absent if the reader gave no
              purpose.
            type: string
    earlier: {type: integer, description: The number of audit log entries that are older than those on this page.}
Citation:
  description: |
    Selected fields of an entry, with a Merkle proof that a committed change contains them. Copy the citation unmodified
    into the `citations` of the change that contains the claim.
  type: object
  required: [change, leaves, opened]
  additionalProperties: false
  properties:
    change: {$ref: "#/components/schemas/ChangeId"}
    leaves:
      description: The total number of fields (Merkle leaves) in the cited change. Each entry has 7 fields.
      type: integer
      minimum: 7
      maximum: 70000
      multipleOf: 7
    opened:
      description: The cited fields.
      type: array
      minItems: 1
      items:
        type: object
        required: [entry, field, random, value, path]
        additionalProperties: false
        properties:
          entry:
            type: integer
            minimum: 0
            maximum: 10000
            description: The zero-based index of the entry in the change.
          field: {type: string, enum: [content, type, id, code, period, encounter, patient]}
          random:
            description: "The salt: 32 random bytes that are hashed with the value, in base64url without padding."
            type: string
            pattern: '^[\w-]{42}[AEIMQUYcgkosw048]$'
          value:
            description: The UTF-8 bytes of the field's value, in base64url without padding.
            type: string
            pattern: '^([\w-]{4})*([\w-][AQgw]|[\w-]{2}[AEIMQUYcgkosw048])?$'
          path:
            description: |
              The Merkle path, which consists of the hashes that link this field to the hash that the author signed.
            type: array
            items: {type: string, pattern: '^[0-9a-f]{64}$'}
Proof:
  description: Committed changes of a card, with the transactions that contain them.
  type: object
  required: [card, changes, transactions]
  properties:
    card: {$ref: "#/components/schemas/CardId"}
    changes:
      type: array
      items:
        type: object
        required: [change, transaction, leaves]
        properties:
          change: {$ref: "#/components/schemas/ChangeId"}
          transaction: {type: string, description: The id of the transaction that contains the change.}
          leaves:
            description: |
              The content of the change, as Merkle leaves. Each leaf is a pair of 32 random bytes and a value, both in
              base64url without padding. Each entry has seven leaves: content, type, id, code, period, encounter and
              patient. The `commitment` in the change's header covers the Merkle root (RFC 6962) of the leaves. The list
              is empty unless the caller may read the whole change.
            type: array
            items:
              type: array
              minItems: 2
              maxItems: 2
              items: {type: string, pattern: '^[\w-]*$'}
          maskedLeaves:
            description: |
              The leaves of a change of which the caller may read only some entries, or whose entries were restricted
              before this organization got the card. A leaf of a hidden entry has a single element, which is the leaf's
              hash in hexadecimal.
            type: array
            items: {type: array, minItems: 1, maxItems: 2, items: {type: string}}
    transactions: {$ref: "#/components/schemas/Transactions"}
    next: {type: string, description: The path of the next page. It is absent on the last page.}
Transactions:
  description: |
    Complete transactions, as BigchainDB stores them. The field `metadata.changes` contains the header, signature,
    approvals and refusals of each change. The id of a change is the SHA-256 hash of its header's statement (the bytes
    that the author signed).
  type: array
  items: {type: object, additionalProperties: true}
LanePart:
  type: object
  required: [card, transactions]
  properties:
    card: {$ref: "#/components/schemas/CardId"}
    transactions: {$ref: "#/components/schemas/Transactions"}
    next: {type: string, description: The path of the next page. It is absent if this page is empty.}
Consortium:
  description: The consortium file.
  type: object
  required: [document, signatures, lanes, annexSignatures]
  properties:
    document:
      description: The consortium document that the members agreed on and signed.
      type: object
      required: [organizations, sections, seal]
      additionalProperties: true
      properties:
        organizations:
          type: array
          items:
            type: object
            required: [id, name, roles, keys]
            properties:
              id: {$ref: "#/components/schemas/OrganizationId"}
              name: {type: string}
              roles: {type: array, items: {type: string}}
              keys:
                description: The organization's public keys in base64url, by purpose.
                type: object
                additionalProperties: {type: string}
        sections:
          description: |
            For each section, the roles that may write and read it, and the organizations that must approve changes to
            it.
          type: object
          additionalProperties: true
        seal: {type: string, description: The policy that states which organizations must sign a transaction.}
        forms:
          description: The protocol features that the founders enabled. Absent if the consortium was founded without any.
          type: array
          items: {type: string}
        profiles:
          description: The payer ids, NPIs, aliases and billing offices with which each founder started.
          type: object
          additionalProperties: true
    signatures: {$ref: "#/components/schemas/MemberSignatures"}
    lanes:
      description: The id of the first transaction of each lane.
      type: array
      items: {type: string}
    ledger:
      description: The ledger's chain and its validators, if the members agreed on them.
      type: object
      additionalProperties: true
    annexSignatures: {$ref: "#/components/schemas/MemberSignatures"}
MemberSignatures:
  description: A list of pairs, each consisting of an organization's id and its signature.
  type: array
  items: {type: array, items: {type: string}}
Catalogue:
  description: A map from each code to its one-sentence explanation.
  type: object
  additionalProperties: {type: string}
MendableProblem:
  description: An error response with additional fields that help you correct the request.
  allOf: [$ref: "#/components/schemas/Problem"]
  type: object
  properties:
    current:
      description: For `base-missing`, the current versions that you must specify in `bases`.
      type: array
      items:
        type: object
        required: [entry, version, author]
        properties:
          entry: {type: string, description: "The entry, as `Type/id`."}
          version: {$ref: "#/components/schemas/ChangeId"}
          author: {$ref: "#/components/schemas/OrganizationId"}
    reference: {type: string, description: "For `citation-missing`, the claim's reference to the billed care."}
LinkedErasures:
  description: The other cards of the same person, if there are any, with the erasure state of each card.
  type: array
  items:
    type: object
    required: [card, state]
    properties:
      card: {$ref: "#/components/schemas/CardId"}
      state: {type: string, enum: [proposed, erased, nothing-to-erase, not-erased]}
      change: {$ref: "#/components/schemas/ChangeId"}
      detail: {type: string, description: The reason why this organization could not propose the erasure of the card.}
ErasureFlags:
  description: |
    Warnings that the person may have further cards that the erasure does not cover. The field is absent if there are no
    warnings. The codes are `linked-card-unavailable`, `link-unconfirmed`, `link-contradictory` and
    `possibly-same-person`.
  type: array
  items: {type: string}
