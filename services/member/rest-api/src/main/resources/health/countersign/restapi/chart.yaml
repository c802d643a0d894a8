Chart:
  description: One page of a patient's reconciled chart. It names an entry as `card/Type/id`.
  type: object
  required: [now, cards, results]
  properties:
    now:
      description: The instant for which the entries were read, in milliseconds since 1970.
      type: integer
    cards:
      description: The linked cards, starting with the requested one. They have only the entries of this page.
      type: array
      items: {$ref: "#/components/schemas/ChartCard"}
    lines:
      description: The lines of each list, newest first.
      type: object
      properties:
        allergies: {$ref: "#/components/schemas/ChartLines"}
        problems: {$ref: "#/components/schemas/ChartLines"}
        medications: {$ref: "#/components/schemas/ChartLines"}
        immunizations: {$ref: "#/components/schemas/ChartLines"}
    results:
      type: array
      items: {$ref: "#/components/schemas/ResultSeries"}
    activity:
      type: object
      required: [news]
      properties:
        lastVisit: {type: string}
        nextVisit: {type: string}
        since:
          description: The FHIR date on which the visit before the last one ended.
          type: string
        news: {$ref: "#/components/schemas/Texts"}
        omitsNews: {type: boolean}
    more:
      description: The path of the next page, for each list of lines and each resource type that continues.
      type: object
      additionalProperties: {type: string}

ChartCard:
  description: A card as in `GET /v1/cards/{card}`, with its revision and with a description of each entry.
  type: object
  required: [card, organization, parties, flags, sections]
  properties:
    card: {$ref: "#/components/schemas/CardId"}
    organization: {$ref: "#/components/schemas/OrganizationId"}
    parties: {type: array, items: {$ref: "#/components/schemas/OrganizationId"}}
    readers: {type: array, items: {$ref: "#/components/schemas/OrganizationId"}}
    sites: {type: array, items: {$ref: "#/components/schemas/Site"}}
    joined: {type: array, items: {$ref: "#/components/schemas/CardId"}}
    revision:
      description: Absent with `restricted=false`.
      type: string
    flags: {$ref: "#/components/schemas/Flags"}
    directory:
      type: array
      items:
        allOf: [$ref: "#/components/schemas/DirectoryEntry", $ref: "#/components/schemas/EntryDescription"]
    sections:
      type: object
      properties:
        identity: {$ref: "#/components/schemas/ChartSection"}
        medical: {$ref: "#/components/schemas/ChartSection"}
        billing: {$ref: "#/components/schemas/ChartSection"}
        insurance: {$ref: "#/components/schemas/ChartSection"}
        consent: {$ref: "#/components/schemas/ChartSection"}

ChartSection:
  type: object
  required: [readable, entries, unconfirmed]
  properties:
    readable: {type: boolean}
    entries:
      type: array
      items:
        allOf: [$ref: "#/components/schemas/Entry", $ref: "#/components/schemas/EntryDescription"]
    unconfirmed:
      type: array
      items:
        allOf: [$ref: "#/components/schemas/UnconfirmedEntry", $ref: "#/components/schemas/EntryDescription"]

EntryDescription:
  description: What a clinician reads of a resource. The text comes from the record and is not escaped.
  type: object
  required: [reading, traits]
  properties:
    reading: {$ref: "#/components/schemas/Reading"}
    source:
      description: The practice and the members that recorded and changed a stored entry.
      type: string
    date:
      description: The FHIR date by which the entry is ordered.
      type: string
    traits:
      description: Properties such as `alert` and `entered-in-error`. The manual of the chart resource lists them.
      $ref: "#/components/schemas/Texts"
    dosage: {type: string}
    result: {$ref: "#/components/schemas/ResultReading"}
    billing:
      description: The formatted amounts and other details of a claim, or of an entry that belongs to one.
      type: object
      additionalProperties: true
    rivals:
      description: The statements of other sources that contradict the values of a stored entry.
      type: array
      items:
        type: object
        required: [group, source, reading, changes]
        properties:
          group: {type: string, enum: [status, severity, dosage, result, death, link]}
          source: {type: string}
          reading: {$ref: "#/components/schemas/Reading"}
          changes:
            description: The text of a JSON object with the top-level elements that differ. `null` marks an absent one.
            type: string

Reading:
  type: object
  required: [title, labels, details, notes]
  properties:
    title: {type: string}
    group:
      type: string
      enum: [current, uncertain, past, absent, planned, canceled, laboratory, vital-signs, other]
    severity: {type: string, enum: [critical, abnormal]}
    labels:
      description: Qualifiers that change the meaning. Show them wherever the title is.
      $ref: "#/components/schemas/Texts"
    details: {$ref: "#/components/schemas/Texts"}
    notes: {$ref: "#/components/schemas/Texts"}

ResultReading:
  type: object
  required: [value, usable, points]
  properties:
    value: {type: string}
    time: {type: string}
    range: {type: string}
    interpretation: {type: string}
    flags:
      description: The interpretation without the mark "not assessed".
      type: string
    usable:
      description: Whether the result has a value that counts.
      type: boolean
    points:
      description: The exact numbers of the result and its components.
      type: array
      items:
        type: object
        required: [value, abnormal]
        properties:
          label: {type: string}
          value: {type: number}
          unit: {type: string}
          abnormal: {type: boolean}
          range:
            type: object
            required: [text]
            properties: {text: {type: string}, low: {type: number}, high: {type: number}}

ChartLines:
  type: array
  items:
    description: One fact or one measurement, with all entries that state it.
    type: object
    required: [reading, members, variants, conflicts, decisions]
    properties:
      reading: {$ref: "#/components/schemas/Reading"}
      members:
        description: The entries, starting with the one that the line shows.
        type: array
        items:
          type: object
          required: [entry, role]
          properties:
            entry: {type: string}
            role: {type: string, enum: [current, earlier, overruled, copy]}
            digest:
              description: The digest that a settlement states for an entry that it chooses.
              type: string
            reading: {$ref: "#/components/schemas/Reading"}
      variants:
        description: The members that must be shown in full.
        $ref: "#/components/schemas/Indexes"
      conflicts: {$ref: "#/components/schemas/Conflicts"}
      positions:
        description: The choices with which a clinician can settle the conflict.
        type: array
        items:
          type: object
          required: [members, overrules]
          properties:
            members: {$ref: "#/components/schemas/Indexes"}
            overrules: {$ref: "#/components/schemas/Indexes"}
      settlement:
        description: The DetectedIssue that settles the present versions of the members.
        type: object
        required: [id]
        properties:
          id: {type: string}
          stored:
            description: The entry with this id, if it exists.
            type: string
      decisions: {$ref: "#/components/schemas/Texts"}
      corrected: {type: boolean}

ResultSeries:
  description: The results of one test, specimen and organism.
  type: object
  required: [key, test, identity, lines]
  properties:
    key: {type: string}
    test: {type: string}
    identity: {$ref: "#/components/schemas/Texts"}
    lines: {$ref: "#/components/schemas/ChartLines"}
    latest:
      description: The lines that nothing displaces, most severe first. Only the first page has them.
      $ref: "#/components/schemas/Indexes"
    completeFrom:
      description: The instant from which no result is missing, in milliseconds since 1970, if the test has older ones.
      type: integer

ChartHistory:
  description: One page of the history of a card.
  type: object
  required: [card, changes]
  properties:
    card: {$ref: "#/components/schemas/CardId"}
    changes:
      description: The committed changes, newest first. The first and the last can have only some of their entries.
      type: array
      items:
        allOf: [$ref: "#/components/schemas/ChangeStatus"]
        type: object
        required: [sealedBy, entries]
        properties:
          entries:
            type: array
            items:
              allOf: [$ref: "#/components/schemas/DescribedVersion"]
              properties:
                previous:
                  description: The last earlier version that the caller may read.
                  $ref: "#/components/schemas/DescribedVersion"
    next:
      description: The path of the next page, if there is one. The `Link` header has it too.
      type: string

DescribedVersion:
  allOf: [$ref: "#/components/schemas/EntryDescription"]
  type: object
  required: [type, id, resource]
  properties:
    type: {type: string}
    id: {type: string}
    resource: {$ref: "#/components/schemas/Resource"}

Readings:
  type: object
  required: [entries]
  properties:
    entries:
      description: One element for each resource of the request, in the same order.
      type: array
      items:
        allOf: [$ref: "#/components/schemas/EntryDescription"]
        properties:
          conflicts: {$ref: "#/components/schemas/Conflicts"}

DraftResource:
  description: A FHIR resource, which need not be valid.
  type: object
  required: [resourceType]
  additionalProperties: true
  properties:
    resourceType: {type: string, example: MedicationStatement}

Conflicts: {type: array, items: {type: string, enum: [status, dose, frequency, route, severity, dosage, result]}}
Indexes: {type: array, items: {type: integer, minimum: 0}}
Texts: {type: array, items: {type: string}}
