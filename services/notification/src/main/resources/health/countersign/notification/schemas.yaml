Step:
  description: |
    What happened to a change:

    - `submitted`: its author proposed it
    - `approved`, `refused`: one organization answered
    - `decided`: enough organizations have approved it
    - `sealed`: enough organizations have signed the transaction with it
    - `committed`: it is on the ledger, and part of the card
    - `rejected`: it never will be; `code` says why
    - `expired`: not enough organizations approved it before its deadline
  type: string
  enum: [submitted, approved, refused, decided, sealed, committed, rejected, expired]
Notification:
  description: Something that happened to a change, as a CloudEvent 1.0.
  type: object
  required:
    - specversion
    - id
    - source
    - type
    - subject
    - time
    - datacontenttype
    - dataschema
    - sequence
    - partitionkey
    - proposalid
    - data
  properties:
    specversion: {type: string, const: "1.0"}
    id: {type: string, description: "The same each time that it is delivered. Use it to recognize duplicates."}
    source: {type: string, format: uri, description: "The organization that did it, or the lane of the card."}
    type:
      type: string
      pattern: '^health\.countersign\.(submitted|approved|refused|decided|sealed|committed|rejected|expired)\.v1$'
      example: health.countersign.committed.v1
    subject: {$ref: "#/components/schemas/CardId"}
    time: {type: string, format: date-time, description: When the event log received it.}
    datacontenttype: {type: string, const: application/json}
    dataschema: {type: string, format: uri, description: "The JSON Schema of `data`, which answers without a token."}
    sequence: {type: string, pattern: '^[0-9]+$', description: "Its number in the subscription, from 1, without gaps."}
    partitionkey: {$ref: "#/components/schemas/CardId"}
    proposalid: {$ref: "#/components/schemas/ChangeId"}
    txid: {type: string, description: "With `committed`: the id of the transaction on the ledger."}
    height: {type: integer, description: "With `committed`: the height of the block that has the transaction."}
    replayid: {type: string, description: "In a webhook: the id of the replay that sends it again."}
    data:
      allOf: [$ref: "#/components/schemas/AboutChange"]
      anyOf:
        - $ref: "#/components/schemas/Submitted"
        - $ref: "#/components/schemas/Approved"
        - $ref: "#/components/schemas/Refused"
        - $ref: "#/components/schemas/Decided"
        - $ref: "#/components/schemas/Sealed"
        - $ref: "#/components/schemas/Committed"
        - $ref: "#/components/schemas/Rejected"
        - $ref: "#/components/schemas/Expired"
AboutChange:
  description: The fields that the data of every notification has.
  type: object
  required: [change, card, section, author]
  properties:
    change: {$ref: "#/components/schemas/ChangeId"}
    card: {$ref: "#/components/schemas/CardId"}
    section: {$ref: "#/components/schemas/Section"}
    author:
      description: The organization that made the change.
      $ref: "#/components/schemas/OrganizationId"
Submitted:
  description: "With `submitted`: what the author proposed."
  type: object
  required: [policy, awaiting, touches, replaces, opens, deadline, signature]
  properties:
    policy: {type: string, description: Which organizations must approve the change.}
    awaiting:
      description: The organizations whose answers the policy asks for.
      $ref: "#/components/schemas/Organizations"
    touches:
      description: |
        How many things the change makes or corrects: its entries, and what only one change may do at a time, such as to
        bill an encounter.
      type: integer
    replaces: {type: integer, description: How many of them have an earlier version on the card.}
    opens:
      description: Whether it is the first change of the `card` or of its `section`.
      type: string
      enum: [card, section, nothing]
    handover:
      description: Only if the change gives the card other parties.
      type: object
      required: [parties, history]
      properties:
        parties:
          description: The parties of the card once the change is committed.
          $ref: "#/components/schemas/Organizations"
        history: {type: boolean, description: Whether they may read what was written before.}
    deadline: {type: string, format: date-time, description: Until when organizations can approve it.}
    signature: {type: string, description: "The author's signature, in base64url."}
Approved:
  description: "With `approved`: the answer of one organization."
  type: object
  required: [organization, basis, remarks, signature]
  properties:
    organization: {$ref: "#/components/schemas/OrganizationId"}
    basis:
      description: |
        What the organization checked: `content`, the whole change, or only its `header`, because it may not read the
        section.
      type: string
      enum: [content, header]
    remarks:
      description: What the organization noted although it approved the change.
      $ref: "#/components/schemas/Findings"
    signature: {type: string, description: "The organization's signature, in base64url."}
Refused:
  description: "With `refused`: the answer of one organization."
  type: object
  required: [organization, reasons, signature]
  properties:
    organization: {$ref: "#/components/schemas/OrganizationId"}
    reasons: {$ref: "#/components/schemas/Findings"}
    signature: {type: string, description: "The organization's signature, in base64url."}
Decided:
  description: "With `decided`: the organizations whose approvals count."
  type: object
  required: [approving]
  properties:
    approving: {$ref: "#/components/schemas/Organizations"}
Sealed:
  description: "With `sealed`: the transaction that is about to be written to the ledger."
  type: object
  required: [lane, batch, attempt, organizations]
  properties:
    lane: {type: integer, description: "The number of the card's lane, one of several chains of transactions."}
    batch: {type: integer, description: The place of the transaction in its lane.}
    attempt: {type: integer, description: Which attempt at this transaction it is.}
    organizations:
      description: The organizations that signed it.
      $ref: "#/components/schemas/Organizations"
Committed:
  description: "With `committed`: where the change is on the ledger."
  type: object
  required: [lane, batch, transaction, height, provenance]
  properties:
    lane: {type: integer, description: "The number of the card's lane, one of several chains of transactions."}
    batch: {type: integer, description: The place of the transaction in its lane.}
    transaction: {type: string, description: The id of the transaction.}
    height: {type: integer, description: The height of the block that has the transaction.}
    provenance:
      description: |
        The change's `Provenance` at your organization's FHIR server; its `target` names the entries. If this service
        does not know that server, it is relative to the server's base. The server may have it a moment later.
      type: string
      example: https://records.hospital-a.example/fhir/Provenance/5f0c
Rejected:
  description: "With `rejected`: why."
  type: object
  required: [code, evidence]
  properties:
    code: {type: string, description: "`refused`, `stale`, `requirement-rejected`, `unsealable` or `consortium-changed`."}
    sentence: {type: string, description: What the code means.}
    evidence:
      description: |
        The facts behind the code: the organizations that refused, the change that was committed first, the change that
        was required, the broken condition, or the version of the consortium that outdates the change.
      type: object
      additionalProperties: true
Expired:
  description: "With `expired`: the deadline that has passed."
  type: object
  required: [deadline]
  properties:
    deadline: {type: string, format: date-time}
Organizations:
  description: Ids of organizations.
  type: array
  items: {$ref: "#/components/schemas/OrganizationId"}
Findings:
  description: What an organization's automatic check found.
  type: array
  items:
    type: object
    required: [code, pointer]
    properties:
      code: {type: string, example: ends-before-it-begins}
      sentence: {type: string, description: "What the code means, if this service knows it."}
      pointer: {type: string, description: JSON pointer to the place in the change; empty for the whole.}

Trace:
  type: object
  required: [steps, toldSince]
  properties:
    steps:
      description: What happened, in this order. Empty if it is not among the latest notifications.
      type: array
      items:
        type: object
        required: [event, told]
        properties:
          event: {$ref: "#/components/schemas/Notification"}
          told:
            description: The organizations with a subscriber who received this notification.
            type: array
            items:
              type: object
              required: [organization, at]
              properties:
                organization: {$ref: "#/components/schemas/OrganizationId"}
                at: {type: string, format: date-time, description: When that was first.}
    toldSince:
      description: When this replica started. It does not know to whom notifications were sent before, or by others.
      type: string
      format: date-time

Ticket:
  type: object
  required: [ticket, expiresIn]
  properties:
    ticket: {type: string}
    expiresIn: {type: integer, description: In how many seconds it must be used.}
ReadList:
  type: object
  required: [reads]
  properties:
    reads:
      type: array
      items:
        type: object
        required: [number, at, organization, subject, what, hash]
        properties:
          number: {type: integer, description: The number of the row in the record of all cards.}
          at: {type: integer, description: "When, in milliseconds since 1970-01-01 UTC."}
          organization: {$ref: "#/components/schemas/OrganizationId"}
          subject: {type: string, description: "The subscriber: the `sub` of the token."}
          card:
            description: Missing if the subscription had no filter for cards and so covered all.
            $ref: "#/components/schemas/CardId"
          what:
            description: "`stream` for a subscription, `trace` for a traced change, `reads` for a request for this list."
            type: string
            enum: [stream, trace, reads]
          reason: {type: string, description: The `X-Purpose-Of-Use` of the request.}
          hash: {type: string, description: "SHA-256 of this row and the hash before it, so that later changes show."}
Consortium:
  type: object
  required: [consortium, version, caller, lanes, lanesEntered, ledger, organizations, former, pending, sections, seal, codes]
  properties:
    consortium: {type: string, description: The id of the consortium.}
    version: {type: integer, description: The version of the consortium that is in force.}
    versionSince: {type: string, format: date-time, description: When a member first reported it; missing for version 1.}
    caller:
      description: The organization of your token.
      $ref: "#/components/schemas/OrganizationId"
    lanes: {type: integer, description: How many chains of transactions there are on the ledger.}
    lanesEntered:
      description: The lanes, from 0, that have entered this version. The others follow.
      type: array
      items: {type: integer}
    ledger: {type: string, description: The name of the ledger.}
    organizations:
      type: array
      items:
        type: object
        required: [id, name, roles, keysVersion]
        properties:
          id: {$ref: "#/components/schemas/OrganizationId"}
          name: {type: string, description: The name for people.}
          roles: {type: array, items: {type: string}, description: "What it does, such as `medical`."}
          keysVersion: {type: integer, description: The version that brought the keys that it has now.}
          keysSince:
            description: When a member first reported that version; missing for the keys of the founding.
            type: string
            format: date-time
          lastHeard:
            description: |
              When it last submitted, answered or sealed something; missing if it has said nothing since `heardSince`.
            type: string
            format: date-time
    former:
      description: The organizations that have left.
      type: array
      items:
        type: object
        required: [id, name, roles, leftVersion]
        properties:
          id: {$ref: "#/components/schemas/OrganizationId"}
          name: {type: string, description: The name for people.}
          roles: {type: array, items: {type: string}, description: What it did.}
          leftVersion: {type: integer, description: The first version without it.}
          leftAt: {type: string, format: date-time, description: When a member first reported that version.}
    pending:
      description: The amendments that a member has signed and that could follow this version.
      type: array
      items: {$ref: "#/components/schemas/PendingAmendment"}
    heardSince: {type: string, format: date-time, description: The time of the oldest record that this service has read.}
    sections:
      type: array
      items:
        type: object
        required: [id, writers, readers, policy, named]
        properties:
          id: {$ref: "#/components/schemas/Section"}
          writers: {type: array, items: {type: string}, description: The roles that may write the section.}
          readers:
            description: The organizations that may read the section.
            $ref: "#/components/schemas/Organizations"
          policy: {type: string, description: "Which organizations must approve a change, such as `any(role:medical)`."}
          named:
            description: The organizations that can approve a change, for each organization that may write the section.
            type: object
            additionalProperties: {$ref: "#/components/schemas/Organizations"}
    seal:
      description: Which organizations must sign each transaction.
      type: object
      required: [policy, organizations]
      properties:
        policy: {type: string, description: "The rule, such as `2 of (role:medical)`."}
        organizations: {$ref: "#/components/schemas/Organizations"}
    codes:
      description: The sentence of each code.
      type: object
      additionalProperties: {type: string}
PendingAmendment:
  type: object
  required: [fingerprint, version, joining, leaving, signed, missing, required, counts]
  properties:
    fingerprint: {type: string, description: What people compare before they sign.}
    version: {type: integer, description: The version that it brings.}
    joining: {$ref: "#/components/schemas/NamedOrganizations"}
    leaving: {$ref: "#/components/schemas/NamedOrganizations"}
    signed:
      description: The organizations that have signed.
      $ref: "#/components/schemas/Organizations"
    missing:
      description: Those that may sign and have not.
      $ref: "#/components/schemas/Organizations"
    required:
      description: Those of the missing without whom it cannot count.
      $ref: "#/components/schemas/Organizations"
    counts: {type: boolean, description: "Whether it has enough signatures, and only waits for the ledger."}
NamedOrganizations:
  description: Organizations with their names.
  type: array
  items:
    type: object
    required: [id, name, roles]
    properties:
      id: {$ref: "#/components/schemas/OrganizationId"}
      name: {type: string, description: The name for people.}
      roles: {type: array, items: {type: string}, description: "What it does, such as `medical`."}
