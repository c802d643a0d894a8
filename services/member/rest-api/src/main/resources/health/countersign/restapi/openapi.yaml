openapi: 3.1.1
info:
  title: Countersign
  version: "1"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: |
    The REST API of one organization's Countersign service. A *card* is the record of one patient. The organizations
    that share a card are its *parties*. You submit *changes* to a card, and the other organizations check and sign each
    change automatically. The change is then *committed*, which means that it is stored on a shared ledger. Read
    requests are served from this organization's own read model.

    **Terms.** A card is divided into *sections*, such as `medical` and `billing`, and each section has its own readers.
    An *entry* is one FHIR R4 resource on a card. A *lane* is one chain of transactions on the ledger, and each card
    belongs to one lane. A *seal* is an organization's signature on a transaction. The *audit log* records who read
    which patient's data.

    **Authentication.** Send a bearer token whose audience (`aud`) is this organization. Only this organization's own
    callers may use the API, except where an operation states otherwise. For example, callers from other organizations
    can request citations.

    **Writing.** A `202` response means that the change is signed and stored durably, not that it is committed. To learn
    whether the change is committed, read its report at the path in the `Location` header. If you request the report
    with `Prefer: wait=20`, the service responds as soon as the change is committed, rejected or expired, or after 20
    seconds at the latest.

    **Errors.** Error responses have the media type `application/problem+json` (RFC 9457). The meaning of a `code` never
    changes. If `retryable` is true, you can send the same request again.

    **FHIR.** FHIR clients use the endpoint `/fhir`, whose CapabilityStatement is at `/fhir/metadata`. Use that endpoint
    for nightly exports too. Its imports are idempotent, so each entry appears on the card once, in its latest version.
servers: [{url: /, description: This service}]
tags:
  - {name: Cards, description: Patient records. Each card has one section for each kind of data.}
  - {name: Proposals, description: "Submitted changes, with the approvals and refusals of the other organizations."}
  - {name: Erasures, description: Deletion of content with the approval of all organizations that hold it.}
  - name: Citations
    description: Proofs of individual fields of an entry, for organizations that may not read the whole entry.
  - {name: Proofs, description: The data needed to verify a record without trusting this service.}
  - {name: Consortium, description: "The consortium's members, keys and policies, and the amendments that change them."}
  - {name: Gateway, description: The messages that the organization's gateway has stored.}
  - {name: Catalogue, description: Explanations of the codes that appear in reports.}

paths:
  /v1/cards:
    get:
      operationId: listCards
      tags: [Cards]
      summary: List cards or find a patient's cards
      description: |
        Returns card ids in ascending order.

        With `identifier` or `patient`, the response lists the cards that have a matching Patient, including cards whose
        first change is not committed yet. Such a search returns 403 if this organization may not read the `identity`
        section. Without these parameters, the response lists all committed cards of which this organization is a party.

        The audit log records a read of each card in the response. If a search finds no patient, the audit log records
        the search criteria.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: identifier
          in: query
          description: |
            An identifier of the Patient, such as a medical record number, that any organization assigned. Use
            `system|value`, or `value` alone to match any system. This parameter cannot be combined with `patient`.
          schema: {type: string, pattern: '[^|]$'}
          example: "urn:oid:1.2.36.146.595.217.0.1|12345"
        - name: patient
          in: query
          description: The `id` of the Patient resource.
          schema: {type: string, pattern: '[^|]$'}
        - name: after
          in: query
          description: |
            Returns only the cards that follow this card id. The path in the `Link` header sets this parameter for the
            next page.
          schema: {$ref: "#/components/schemas/CardId"}
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of cards.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/CardList"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: openCard
      tags: [Cards]
      summary: Open a card
      description: |
        Opens a card for a patient and returns the card's id. Send a Patient and, optionally, other entries of the
        `identity` section, such as the patient's relatives. Submit the entries of other sections as separate changes.
        You can submit those changes immediately, without waiting for the first change to be committed.
      security: [{token: ["cards:write"]}]
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/Purpose"
        - name: registration
          in: query
          description: |
            The value `new` declares that the data was collected again after an erasure. Without this parameter, the
            service rejects an erased patient or entry with 422 (`patient-erased` or `entry-erased`).
          schema: {type: string, enum: [new]}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Opening"}}}
      responses:
        "202": {$ref: "#/components/responses/Submitted"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409": {$ref: "#/components/responses/Conflict"}
        "422": {$ref: "#/components/responses/Unprocessable"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: readCard
      tags: [Cards]
      summary: Read a card
      description: |
        Returns the current version of each entry, grouped by section. Entries that are not committed yet are listed
        separately, under `unconfirmed`. Sections that this organization may not read are empty. The request is recorded
        in the audit log.

        A large card is streamed as it was when the response began. If a restriction, a consent or an erasure changes
        what the caller may read in the meantime, the service closes the connection before the JSON is complete.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose", $ref: "#/components/parameters/Attachments"]
      responses:
        "200":
          description: The parts of the card that this organization may read.
          headers:
            Card-Revision:
              description: An opaque value for `GET /v1/cards/{card}/changed`.
              schema: {type: string, pattern: '^[0-9a-f]{64}$'}
          content: {application/json: {schema: {$ref: "#/components/schemas/Card"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/changes:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: changeCard
      tags: [Cards]
      summary: Add or correct entries
      description: |
        Adds entries, or new versions of entries, to a card. A submitted entry replaces the entry on the card that has
        the same type and id. If another organization wrote the current version, specify that version in `bases`;
        otherwise, the request fails with `base-missing`. All entries of a change must belong to one section, and they
        are committed atomically.

        If another change updates the entry before your change is committed, the report of your change has the outcome
        `stale`. In that case, read the card again and resubmit your change with the new version in `bases`.
      security: [{token: ["cards:write"]}]
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/Purpose"
        - name: registration
          in: query
          description: |
            The value `new` declares that the data was collected again after an erasure. Without this parameter, the
            service rejects an erased patient or entry with 422 (`patient-erased` or `entry-erased`).
          schema: {type: string, enum: [new]}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
      responses:
        "202": {$ref: "#/components/responses/Submitted"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Conflict"}
        "422": {$ref: "#/components/responses/Unprocessable"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/accounts:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: listCardAccounts
      tags: [Cards]
      summary: List a patient's accounts with their postings
      description: |
        Returns the accounts of the card and its linked cards, derived from the entries that the caller may read. The
        card's patient and guardians may also call this operation. An insurer gets no claims or postings of other
        insurers. The request is recorded in the audit log of each linked card.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The accounts.
          content: {application/json: {schema: {$ref: "#/components/schemas/Accounts"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/authorizations:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: listCardAuthorizations
      tags: [Cards]
      summary: List a patient's prior authorizations with their timelines
      description: |
        Returns the authorizations of the card and its linked cards, derived from the entries that the caller may read.
        The card's patient and guardians may also call this operation. The request is recorded in the audit log of each
        linked card.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: All authorizations, each with `items`, `timeline` and `flags`.
          content: {application/json: {schema: {$ref: "#/components/schemas/Authorizations"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/chart:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: readChart
      tags: [Cards]
      summary: Read a patient's reconciled chart
      description: |
        Returns the lines, results, sources and conflicts of the card and its linked cards, from the entries that the
        caller may read. A record of more than 1,000 entries or 8 MB comes in pages. The card's patient and guardians may
        also call this operation. The request is recorded in the audit log of each linked card.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
        - $ref: "#/components/parameters/ChartLanguage"
        - $ref: "#/components/parameters/ChartZone"
        - $ref: "#/components/parameters/IncludesRestricted"
        - name: list
          in: query
          description: A list of lines, a resource type or `results`. Without it, the first page is returned.
          schema: {type: string, pattern: "^(allergies|problems|medications|immunizations|results|[A-Z][A-Za-z]+)$"}
        - name: after
          in: query
          description: The position in the list, from a path in `more`.
          schema: {type: string, pattern: "^([0-9]{1,9}|[^/]+/[A-Za-z0-9.-]{1,64})$"}
        - name: test
          in: query
          description: For `results`, the `test` of a series. Repeat it for up to 100 tests.
          schema: {type: string, pattern: "^[0-9a-f]{24}$"}
        - name: before
          in: query
          description: For `results`, the `completeFrom` of a series.
          schema: {type: string, pattern: "^-?[0-9]{1,14}$"}
      responses:
        "200":
          description: The page.
          content: {application/json: {schema: {$ref: "#/components/schemas/Chart"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: previewChart
      tags: [Cards]
      summary: Read drafts as if they were on the record
      description: |
        Returns the reading of each draft, and the conflicts that its line would have. Nothing is stored. The request is
        recorded in the audit log of each linked card.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
        - $ref: "#/components/parameters/ChartLanguage"
        - $ref: "#/components/parameters/ChartZone"
        - $ref: "#/components/parameters/IncludesRestricted"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [entries]
              additionalProperties: false
              properties:
                entries:
                  type: array
                  maxItems: 1000
                  items:
                    type: object
                    required: [card, resource]
                    properties:
                      card: {$ref: "#/components/schemas/CardId"}
                      resource: {$ref: "#/components/schemas/DraftResource"}
      responses:
        "200":
          description: The readings.
          content: {application/json: {schema: {$ref: "#/components/schemas/Readings"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/chart/history:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: readChartHistory
      tags: [Cards]
      summary: Read the history of a card in pages
      description: |
        Returns the committed changes of one card, newest first, with the reading and the previous version of each entry.
        A page has up to 100 entries or about 1 MB. The caller sees the changes of `GET /v1/cards/{card}/history`. The
        request is recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
        - $ref: "#/components/parameters/ChartLanguage"
        - $ref: "#/components/parameters/ChartZone"
        - name: entry
          in: query
          description: Limits the history to the versions of one entry, such as `Condition/123`.
          schema: {type: string, pattern: "^[A-Z][A-Za-z]{1,63}/[A-Za-z0-9.-]{1,64}$"}
        - name: from
          in: query
          description: The position in the history, from the path in `next`.
          schema: {type: string, pattern: "^[0-9a-f]{64}[.][0-9]{1,9}$"}
      responses:
        "200":
          description: A page of the history.
          content: {application/json: {schema: {$ref: "#/components/schemas/ChartHistory"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/readings:
    post:
      operationId: readResources
      tags: [Cards]
      summary: Read resources that belong to no record
      description: Returns the text that a clinician reads for each resource. It reads no stored data, and is not audited.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/ChartLanguage"
        - $ref: "#/components/parameters/ChartZone"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [resources]
              additionalProperties: false
              properties:
                resources: {type: array, maxItems: 1000, items: {$ref: "#/components/schemas/DraftResource"}}
      responses:
        "200":
          description: The readings.
          content: {application/json: {schema: {$ref: "#/components/schemas/Readings"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/warnings:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: listClinicalWarnings
      tags: [Cards]
      summary: List the clinical warnings of a record
      description: |
        Checks the current medications, open orders and latest vital signs of the card and its linked cards against the
        entries that the caller may read. The card's patient and guardians may also call this operation. The request is
        recorded in the audit log of each linked card.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
        - $ref: "#/components/parameters/IncludesRestricted"
      responses:
        "200":
          description: The warnings.
          content: {application/json: {schema: {$ref: "#/components/schemas/RecordWarnings"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: checkDrafts
      tags: [Cards]
      summary: Check draft orders and measurements
      description: |
        Checks FHIR resources against each other, and against the entries of the card and its linked cards that the
        caller may read. Nothing is stored. The request is recorded in the audit log of each linked card.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
        - $ref: "#/components/parameters/IncludesRestricted"
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Drafts"}}}
      responses:
        "200":
          description: The warnings of each draft.
          content: {application/json: {schema: {$ref: "#/components/schemas/DraftWarnings"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/terms/search:
    post:
      operationId: suggestTerms
      tags: [Cards]
      summary: Suggest coded terms for a form field
      description: |
        Returns up to ten terms that the organization's recent entries use, with the most used first. A term appears only
        if at least two patients have the same code with the same display. Entries that are restricted, entered in error,
        or on a locked or read-only card do not count. Instead of the two scopes, the token can have SMART scopes to search
        and create all entries of the kind. The request is not recorded in the audit log.
      security: [{token: ["cards:read", "cards:write"]}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [kind, text]
              additionalProperties: false
              properties:
                kind: {type: string, enum: [allergen, problem, medication, test]}
                text:
                  type: string
                  maxLength: 100
                  description: The start of a code, or the starts of words in any order. Case and accents are ignored.
            example: {kind: test, text: potas ser}
      responses:
        "200":
          description: The matching terms.
          content:
            application/json:
              schema:
                type: object
                required: [terms]
                properties:
                  terms:
                    type: array
                    items:
                      type: object
                      required: [system, code, display]
                      properties:
                        system: {type: string}
                        code: {type: string}
                        display: {type: string}
                        unit: {type: string, description: "The UCUM code of a test's unit, if at least 80% of the cards use it."}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/receivables:
    get:
      operationId: listReceivables
      tags: [Cards]
      summary: List claims across patients
      description: |
        Returns claims with their state, balance and age. An insurer gets only its own claims.
        A page can be empty even though more pages follow, so continue until the response has no `next`. The rows of a
        card stay together, so a page can exceed `limit`.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: list
          in: query
          description: Selects the claims.
          schema: {type: string, enum: [open, unanswered, denied, underpaid, overdue, overpaid, appealed, undecided, all], default: open}
        - name: due
          in: query
          description: The number of days after which an open balance is overdue.
          schema: {type: integer, minimum: 0, maximum: 9999, default: 30}
        - name: payer
          in: query
          description: Returns only the claims whose `payerMember` is this organization.
          schema: {$ref: "#/components/schemas/OrganizationId"}
        - name: patient
          in: query
          description: Returns only the entries of the patient with this FHIR id.
          schema: {type: string, pattern: "^[A-Za-z0-9.-]{1,64}$"}
        - name: author
          in: query
          description: Returns only the entries that this organization wrote.
          schema: {$ref: "#/components/schemas/OrganizationId"}
        - name: format
          in: query
          description: With `csv`, the response is one file with all pages.
          schema: {type: string, enum: [json, csv], default: json}
        - name: after
          in: query
          description: The value of `next` from the previous page.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{86}={0,2}$'}
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of rows, or the CSV file.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Receivables"}}
            text/csv: {schema: {type: string}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/authorizations:
    get:
      operationId: listAuthorizations
      tags: [Cards]
      summary: List prior authorizations across patients
      description: Returns authorizations in the order of their deadlines. An insurer gets only the requests to itself.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: list
          in: query
          description: Selects the authorizations.
          schema: {type: string, enum: [open, overdue, denied, ignored, exceeded, all], default: open}
        - name: year
          in: query
          description: The year of the first request, in UTC.
          schema: {type: integer, minimum: 1000, maximum: 9999}
        - name: payer
          in: query
          description: Selects the requests to this organization.
          schema: {$ref: "#/components/schemas/OrganizationId"}
        - name: author
          in: query
          description: Selects the requests of this organization.
          schema: {$ref: "#/components/schemas/OrganizationId"}
        - name: patient
          in: query
          description: Selects the requests for the patient with this FHIR id.
          schema: {type: string, pattern: "^[A-Za-z0-9.-]{1,64}$"}
        - $ref: "#/components/parameters/Purpose"
        - name: format
          in: query
          description: With `csv`, the response is one file with all pages.
          schema: {type: string, enum: [json, csv], default: json}
        - name: after
          in: query
          description: The value of `next` from the previous page.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{90,191}={0,2}$'}
        - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of rows, or the CSV file.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Authorizations"}}
            text/csv: {schema: {type: string}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/authorizations/report:
    get:
      operationId: reportAuthorizations
      tags: [Cards]
      summary: Report each payer's yearly figures on prior authorization
      description: Counts the rows that `GET /v1/authorizations?list=all` returns for the same year and filters.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: year
          in: query
          description: The year of the first request, in UTC. The default is the current year.
          schema: {type: integer, minimum: 1000, maximum: 9999}
        - name: payer
          in: query
          description: Selects the requests to this organization.
          schema: {$ref: "#/components/schemas/OrganizationId"}
        - name: author
          in: query
          description: Selects the requests of this organization.
          schema: {$ref: "#/components/schemas/OrganizationId"}
        - name: patient
          in: query
          description: Selects the requests for the patient with this FHIR id.
          schema: {type: string, pattern: "^[A-Za-z0-9.-]{1,64}$"}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The figures.
          content: {application/json: {schema: {$ref: "#/components/schemas/AuthorizationReport"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/checks:
    get:
      operationId: listChecks
      tags: [Cards]
      summary: Find checks
      description: Returns the checks of which this organization is the payer, the payee or the billing office, oldest first.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: since
          in: query
          description: Returns only the checks that were received at this time or later.
          schema: {type: string, pattern: '^\d{4}-\d\d-\d\dT.+$', example: "2026-04-20T09:00:00Z"}
        - name: number
          in: query
          description: The number of a check, or of one of its claims. Case is ignored.
          schema: {type: string, minLength: 1, maxLength: 200}
        - name: response
          in: query
          description: The id of the ClaimResponse of a line. It cannot be combined with `number`.
          schema: {type: string, pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'}
        - $ref: "#/components/parameters/CheckCursor"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of checks. It ends early once it has 5,000 lines.
          content: {application/json: {schema: {$ref: "#/components/schemas/Checks"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/checks/{id}:
    put:
      operationId: storeCheck
      tags: [Cards]
      summary: Store a payer's check
      description: Proposes the check to its payee. Only an insurer can do so. Repeat the request until the status is 200.
      security: [{token: ["cards:write"]}]
      parameters:
        - $ref: "#/components/parameters/Check"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Check"}}}
      responses:
        "200": {$ref: "#/components/responses/CheckProgress"}
        "202": {$ref: "#/components/responses/CheckProgress"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/CheckConflict"}
        "422": {$ref: "#/components/responses/CheckUnprocessable"}
        "501": {$ref: "#/components/responses/NoFileStorage"}
        default: {$ref: "#/components/responses/Problem"}
    get:
      operationId: getCheck
      tags: [Cards]
      summary: Read a check
      description: The read is recorded in the audit log of each patient whose line is matched or assigned.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Check"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The check with all its lines.
          content: {application/json: {schema: {$ref: "#/components/schemas/Check"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/checks/{id}/lines/{line}/assignment:
    post:
      operationId: assignCheckLine
      tags: [Cards]
      summary: Assign an unmatched amount
      description: |
        Posts the line to a claim's account. With only a `note`, records that it was posted outside Countersign. Only the
        payee and its billing office can do so. Repeat the request until the status is 200.
      security: [{token: ["cards:write"]}]
      parameters:
        - $ref: "#/components/parameters/Check"
        - $ref: "#/components/parameters/CheckLine"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/CheckAssignment"}}}
      responses:
        "200": {$ref: "#/components/responses/CheckProgress"}
        "202": {$ref: "#/components/responses/CheckProgress"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/CheckConflict"}
        "422": {$ref: "#/components/responses/CheckUnprocessable"}
        "501": {$ref: "#/components/responses/NoFileStorage"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: undoCheckAssignment
      tags: [Cards]
      summary: Undo an assignment
      description: Cancels the posting, and returns the line to the work list. Repeat the request until the status is 200.
      security: [{token: ["cards:write"]}]
      parameters:
        - $ref: "#/components/parameters/Check"
        - $ref: "#/components/parameters/CheckLine"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200": {$ref: "#/components/responses/CheckProgress"}
        "202": {$ref: "#/components/responses/CheckProgress"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/CheckConflict"}
        "422": {$ref: "#/components/responses/CheckUnprocessable"}
        "501": {$ref: "#/components/responses/NoFileStorage"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/unmatched-amounts:
    get:
      operationId: listUnmatchedAmounts
      tags: [Cards]
      summary: List the amounts of checks that belong to no claim yet
      description: Covers the checks of which this organization is the payee or the billing office, oldest first.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/CheckCursor"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of amounts.
          content: {application/json: {schema: {$ref: "#/components/schemas/UnmatchedAmounts"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/unbilled-visits:
    get:
      operationId: listUnbilledVisits
      tags: [Cards]
      summary: List finished visits that nobody has billed
      description: |
        Requires read access to the medical and billing sections.
        A page can be empty even though more pages follow, so continue until the response has no `next`. The rows of a
        card stay together, so a page can exceed `limit`.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: patient
          in: query
          description: Returns only the entries of the patient with this FHIR id.
          schema: {type: string, pattern: "^[A-Za-z0-9.-]{1,64}$"}
        - name: author
          in: query
          description: Returns only the entries that this organization wrote.
          schema: {$ref: "#/components/schemas/OrganizationId"}
        - name: format
          in: query
          description: With `csv`, the response is one file with all pages.
          schema: {type: string, enum: [json, csv], default: json}
        - name: after
          in: query
          description: The value of `next` from the previous page.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{86}={0,2}$'}
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of rows, or the CSV file.
          content:
            application/json: {schema: {$ref: "#/components/schemas/UnbilledVisits"}}
            text/csv: {schema: {type: string}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/failed-changes:
    get:
      operationId: listFailedChanges
      tags: [Proposals]
      summary: List your organization's rejected and expired changes
      description: |
        Returns the reports and entries of the changes, newest first. A change is left out if it was withdrawn,
        resubmitted or erased, or if your organization has since committed a version of each of its entries. A page can
        be short or empty even though more pages follow, so continue until the response has no `next`. The request is
        recorded in the audit log of each listed card.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: The value of `next` from the previous page.
          schema: {type: string, pattern: '^\d{1,18}$'}
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of changes.
          content: {application/json: {schema: {$ref: "#/components/schemas/FailedChanges"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/gateway/messages:
    get:
      operationId: listGatewayMessages
      tags: [Gateway]
      summary: List the messages of your organization's gateway
      description: |
        The service forwards requests under `/v1/gateway` to the gateway that its setting `auth.gateway` names, together
        with the caller's token. The gateway records reads in the audit log.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: state
          in: query
          description: A comma-separated list of states.
          schema:
            type: string
            default: waiting,refused,rejected
            pattern: '^((queued|waiting|refused|rejected|delivered|discarded)(,(?!$)|$)){1,6}$'
        - name: attention
          in: query
          description: Lists the delivered messages whose warnings await a review instead. Do not combine it with `state`.
          schema: {type: string, enum: ["true", "false"], default: "false"}
        - name: erased
          in: query
          description: Whether to include messages whose content has been erased.
          schema: {type: string, enum: ["true", "false"], default: "true"}
        - name: after
          in: query
          description: The `place` of the last message on the previous page.
          schema: {type: string, pattern: '^\d{1,18}$'}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of messages.
          headers: {Link: {description: "The next page, if this page is full.", schema: {type: string}}}
          content: {application/json: {schema: {$ref: "#/components/schemas/GatewayMessages"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/gateway/messages/{id}:
    parameters: [$ref: "#/components/parameters/Message"]
    get:
      operationId: getGatewayMessage
      tags: [Gateway]
      summary: Read the status of a message
      description: Returns the message's state and, if it was not delivered, the reason.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The status.
          content: {application/json: {schema: {$ref: "#/components/schemas/GatewayMessage"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: eraseGatewayMessage
      tags: [Gateway]
      summary: Discard a message
      description: |
        Withdraws the message's undecided changes, and erases the message. If the outcome of the withdrawal is not known
        yet, the response is 503 `withdrawal-pending`. Repeat the request later.
      security: [{token: ["cards:write"]}]
      responses:
        "204":
          description: The message was erased.
          headers: {X-Committed-Changes: {$ref: "#/components/headers/X-Committed-Changes"}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "409": {$ref: "#/components/responses/GatewayConflict"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/gateway/messages/{id}/content:
    parameters: [$ref: "#/components/parameters/Message"]
    get:
      operationId: getGatewayMessageContent
      tags: [Gateway]
      summary: Download a message
      description: Returns the bytes of the message, including any correction.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The message.
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
        "410":
          description: "`erased`: the message has been erased."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/gateway/messages/{id}/patients:
    parameters: [$ref: "#/components/parameters/Message"]
    get:
      operationId: getGatewayMessagePatients
      tags: [Gateway]
      summary: Find the patients of a message
      description: Returns the values with which the cards of the message can be found.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The patients. Both lists are empty if the message cannot be parsed.
          content: {application/json: {schema: {$ref: "#/components/schemas/GatewayMessagePatients"}}}
        "410":
          description: "`erased`: the message has been erased."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/gateway/messages/{id}/resend:
    parameters: [$ref: "#/components/parameters/Message"]
    post:
      operationId: resendGatewayMessage
      tags: [Gateway]
      summary: Correct and resend a message
      description: |
        Queues the message again, at its original position. A correction first withdraws the message's undecided
        changes. If the outcome of the withdrawal is not known yet, the response is 503 `withdrawal-pending`.
      security: [{token: ["cards:write"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      requestBody:
        description: The corrected message. Without a body, the stored message is resent.
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        "202":
          description: The message is queued.
          headers: {X-Committed-Changes: {$ref: "#/components/headers/X-Committed-Changes"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/GatewayMessage"}}}
        "422":
          description: "`message-rejected`: the message is invalid. Correct the error that `detail` describes."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "409": {$ref: "#/components/responses/GatewayConflict"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/gateway/messages/{id}/assign:
    parameters: [$ref: "#/components/parameters/Message"]
    post:
      operationId: assignGatewayMessage
      tags: [Gateway]
      summary: Assign a held document to a patient
      description: Queues a C-CDA document that is `assignable`, and names the caller and the patient in its `history`.
      security: [{token: ["cards:write"]}]
      parameters:
        - name: patient
          in: query
          required: true
          description: The id of the Patient resource.
          schema: {type: string, pattern: '^[A-Za-z0-9.-]{1,64}$'}
        - name: confirm
          in: query
          description: Whether to assign the document although its name, birth date or sex differs from the patient's.
          schema: {type: string, enum: ["true", "false"], default: "false"}
      responses:
        "202":
          description: The document is queued.
          content:
            application/json:
              schema:
                type: object
                required: [id, state]
                properties: {id: {type: string}, state: {type: string}}
        "409":
          description: "`not-assignable`: the message is not held. `patient-differs`: the assignment needs `confirm`."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "422":
          description: "`patient-not-assignable`: the Patient does not exist, or none of its identifiers leads to it."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/gateway/messages/{id}/review:
    parameters: [$ref: "#/components/parameters/Message"]
    post:
      operationId: reviewGatewayMessage
      tags: [Gateway]
      summary: Mark the warnings of a message as reviewed
      description: Removes a delivered message from the list `attention=true`, and names the caller in its `history`.
      security: [{token: ["cards:write"]}]
      responses:
        "204":
          description: The review is recorded.
        "409":
          description: "`nothing-to-review`: the message has already been reviewed, or needs no review."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/GatewayNotFound"}
        "502": {$ref: "#/components/responses/GatewayFailure"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/possible-duplicates:
    get:
      operationId: listPossibleDuplicates
      tags: [Cards]
      summary: List pairs of cards that need a decision
      description: |
        Returns the pairs of linked cards whose Patients contradict each other, followed by the pairs of unlinked cards
        that may belong to the same person. A page can be short or empty even though more pages follow, so continue
        until the response has no `next`.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: card
          in: query
          description: Returns only the pairs that involve this card's patient, all on one page.
          schema: {$ref: "#/components/schemas/CardId"}
        - name: after
          in: query
          description: The value of `next` from the previous page.
          schema: {type: string, pattern: '^(links|duplicates\.[0-9a-f-]{36})\.[0-9a-f-]{36}$'}
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of pairs.
          content: {application/json: {schema: {$ref: "#/components/schemas/PossibleDuplicates"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/possible-duplicates/decisions:
    post:
      operationId: decideOnPossibleDuplicate
      tags: [Cards]
      summary: Decide whether two cards belong to one person
      description: |
        Records a user's decision on both cards, where it applies to all organizations. The decision `same` links the
        cards, or confirms a link that another organization created. The decision `different` removes the links between
        the cards and stops the duplicate warnings. A later decision replaces an earlier one. This organization must be
        a party of both cards, except for a pair of the kind `record-elsewhere`. For that kind, `same` asks a party of
        the second card to admit this organization, and `changes` is empty. The cards are linked after the admission.
      security: [{token: ["cards:write"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [cards, decision]
              additionalProperties: false
              properties:
                cards: {type: array, minItems: 2, maxItems: 2, items: {$ref: "#/components/schemas/CardId"}}
                decision: {type: string, enum: [same, different]}
                consent: {type: boolean, description: The user attests the patient's consent to an admission.}
      responses:
        "202":
          description: The decision is signed. It takes effect when its changes are committed.
          content:
            application/json:
              schema:
                type: object
                required: [changes]
                properties:
                  changes:
                    description: One change for each card that does not record the decision yet.
                    type: array
                    items: {$ref: "#/components/schemas/ChangeId"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409":
          description: |
            - `link-needs-another-party`: an organization cannot confirm its own contradictory link.
            - `admission-refused`: the parties of the second card do not admit this organization.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/parties:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: handOverCard
      tags: [Cards]
      summary: Change the parties of a card
      description: |
        Hands a card over to a new set of parties, for example when the patient moves to another hospital. A handover is
        a change to the `identity` section, and the card's current parties approve it. After the handover, each section
        gets a new key with its next change. A former party keeps the data that it already has, but cannot read data
        that is written later.

        Linked cards of the same person are handed over too, each by a separate change that is listed in
        `linkedChanges`. The `warnings` field reports the cards that were left out.
      security: [{token: ["cards:write"]}]
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [parties, history]
              additionalProperties: false
              properties:
                parties:
                  description: The complete list of the card's parties after the handover.
                  type: array
                  minItems: 1
                  items: {type: string}
                history:
                  description: |
                    Whether the new parties may read data that was written before the handover, in the sections that
                    they may read. They can always read the patient's identity and consents.
                  type: boolean
                reason:
                  type: string
                  maxLength: 2000
                  description: The reason for the handover. The readers of the card can see it.
      responses:
        "202": {$ref: "#/components/responses/Submitted"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "422": {$ref: "#/components/responses/Unprocessable"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/emergency:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: openInEmergency
      tags: [Cards]
      summary: Open a card in an emergency
      description: |
        Gives this organization read access to a card for 24 hours, even if it is not a party of the card. One of the
        parties writes a Consent, and records the reason in the `medical` section. The card becomes readable at this
        service when that Consent is committed, and is locked when the access ends. If the patient has restricted
        sharing with this organization, the request fails with 403 (`sharing-restricted`).

        The caller must be a person with the scope `emergency:request`, and the reason must consist of words.

        This operation is available only to organizations that may read the `medical` section. The services of other
        organizations call this operation with the scope `emergencies:write`.
      security: [{token: ["emergency:request"]}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [reason]
              additionalProperties: false
              properties:
                reason: {type: string, minLength: 1, maxLength: 190, example: unconscious after a fall}
      responses:
        "202":
          description: The Consent has been proposed.
          content:
            application/json:
              schema:
                type: object
                required: [card, change, until]
                properties:
                  card: {$ref: "#/components/schemas/CardId"}
                  change: {$ref: "#/components/schemas/ChangeId"}
                  until: {type: string, format: date-time}
        "429":
          description: |
            `too-many-emergencies`: the caller has reached the limit of 10 cards per hour. For another member's service,
            the limit is 100 cards per hour.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "502":
          description: "`no-answer`: none of the parties' services granted emergency access to the card."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403":
          description: |
            `forbidden`: the token does not allow this request.
            `person-required`: the token was issued to an application.
            `sharing-restricted`: the patient does not share the card with the requesting organization.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/emergency/end:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: endEmergency
      tags: [Cards]
      summary: End this organization's emergency access to a card
      description: |
        Ends every emergency access that this organization has requested for the card, for all of its users. One of the
        parties sets the Consents to `inactive`. The access has ended when `/v1/cards/{card}/emergencies` lists them as
        not `active`. The request is idempotent, and has the same callers as the request for access.
      security: [{token: ["emergency:request"]}]
      responses:
        "202":
          description: The end has been proposed, or there is no access to end.
          content:
            application/json:
              schema:
                type: object
                required: [card, consents]
                properties:
                  card: {$ref: "#/components/schemas/CardId"}
                  consents: {type: array, items: {type: string}, description: The ids of the Consents that end.}
        "409":
          description: "`not-confirmed`: the Consent that grants the access is not committed yet. Try again."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "502":
          description: "`no-answer`: none of the parties' services responded."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403":
          description: |
            `forbidden`: the token does not allow this request.
            `person-required`: the token was issued to an application.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/emergencies:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: listCardEmergencies
      tags: [Cards]
      summary: List the emergencies in which a card was opened
      description: |
        Returns every emergency access to the card, including those that have ended. The card's patient may also call
        this operation. If the card is locked, staff get only the emergencies of their own organization.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The emergencies.
          content: {application/json: {schema: {$ref: "#/components/schemas/CardEmergencies"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/emergencies:
    get:
      operationId: listEmergencyRequests
      tags: [Cards]
      summary: List this organization's emergencies for review
      description: Returns the requests for emergency access that this organization's users made, oldest first.
      security: [{token: ["audit:read"]}]
      parameters:
        - name: pending
          in: query
          description: If true, returns only the requests that nobody has reviewed.
          schema: {type: boolean, default: false}
        - name: after
          in: query
          description: Returns only the requests after this `number`.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - name: limit
          in: query
          description: The maximum page size.
          schema: {type: integer, minimum: 1, maximum: 999}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of requests.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content:
            application/json:
              schema:
                type: object
                required: [emergencies]
                properties:
                  emergencies: {type: array, items: {$ref: "#/components/schemas/EmergencyRequest"}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/emergencies/{number}:
    parameters:
      - name: number
        in: path
        required: true
        description: The `number` of a request for emergency access.
        schema: {type: string, pattern: '^[0-9]{1,18}$'}
    get:
      operationId: getEmergencyRequest
      tags: [Cards]
      summary: Show what was read in an emergency
      description: Returns a request with the accesses that this organization's users made in the next 24 hours.
      security: [{token: ["audit:read"]}]
      parameters:
        - name: after
          in: query
          description: Returns only the accesses after this `number`.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - name: limit
          in: query
          description: The maximum page size.
          schema: {type: integer, minimum: 1, maximum: 999}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The request, with a page of accesses.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/EmergencyRequest"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/emergencies/{number}/review:
    parameters:
      - name: number
        in: path
        required: true
        description: The `number` of a request for emergency access.
        schema: {type: string, pattern: '^[0-9]{1,18}$'}
    post:
      operationId: reviewEmergencyRequest
      tags: [Cards]
      summary: Mark an emergency as reviewed
      description: Records the review in the audit log. The reviewer must be a person other than the requester.
      security: [{token: ["audit:read"]}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [note]
              additionalProperties: false
              properties:
                note: {type: string, minLength: 1, maxLength: 190, example: confirmed with the ward}
      responses:
        "200":
          description: The request, with its review.
          content: {application/json: {schema: {$ref: "#/components/schemas/EmergencyRequest"}}}
        "409":
          description: "`already-reviewed`: the request already has a review."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403":
          description: |
            `forbidden`: the token does not allow this request.
            `person-required`: the token was issued to an application.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/patient-queries:
    post:
      operationId: queryPatient
      tags: [Cards]
      summary: Find a patient's card by demographics in an emergency
      description: |
        Searches this organization and all other members that register patients. The search includes cards of which this
        organization is not a party. The response contains a card id only if exactly one person matches closely. Linked
        cards count as one person. Use the id to open the card in an emergency. A match appears in the patient's audit
        log.

        This operation is available only to organizations that may read the `medical` section. The services of other
        organizations call it with the scope `emergencies:write`. The rate limit per 10 minutes is 30 queries from each
        of a service's own users and 60 queries from each other member.
      security: [{token: ["emergency:request"]}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [patient, reason]
              additionalProperties: false
              properties:
                patient:
                  type: object
                  description: |
                    A FHIR Patient with a given name, a family name and a full birth date. Sex, birth order,
                    identifiers, addresses and phone numbers are also compared. Other elements are not forwarded.
                  example: {resourceType: Patient, name: [{family: Okafor, given: [Ines]}], birthDate: "1968-04-23"}
                reason: {type: string, minLength: 1, maxLength: 190, example: unconscious after a fall}
      responses:
        "200":
          description: The result of the query.
          content:
            application/json:
              schema:
                type: object
                required: [outcome, unanswered, detail]
                properties:
                  outcome:
                    type: string
                    enum: [match, no-match, ambiguous, incomplete]
                    description: "`incomplete`: no match was found, but some members did not respond."
                  card: {$ref: "#/components/schemas/CardId"}
                  linkedCards:
                    type: array
                    items: {$ref: "#/components/schemas/CardId"}
                    description: |
                      The other cards of the matching person. Only other organizations' services receive this field.
                  unanswered:
                    type: array
                    items: {type: string}
                    description: Members that did not respond, or whose read model may be out of date.
                  detail: {type: string, description: An explanation to show to the clinician.}
        "422":
          description: "`too-few-fields`: the Patient lacks a given name, a family name or a full birth date."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "429":
          description: |
            `too-many-queries`: the rate limit has been reached. The `Retry-After` header gives the number of seconds to
            wait.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/lookups:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: lookUpPatient
      tags: [Cards]
      summary: Ask further members for a patient's other cards
      description: |
        Sends the demographics of the card's patient to the named members, or to all providers. The service then asks
        to be admitted to the certain matches, and lists the others as possible duplicates. It asks the card's own
        parties without this operation. The limit is 30 lookups per user in 10 minutes.
      security: [{token: ["cards:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/LookupRequest"}}}
      responses:
        "200":
          description: The members have been asked.
          content: {application/json: {schema: {$ref: "#/components/schemas/LookupOutcome"}}}
        "409":
          description: "`lookup-not-possible`: there is no sharing term, or the patient cannot be looked up."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "429":
          description: "`too-many-queries`: the rate limit has been reached. See the `Retry-After` header."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/patient-lookups:
    post:
      operationId: matchPatientForTreatment
      tags: [Cards]
      summary: Find the cards of another provider's patient
      description: |
        Only the service of another member calls this operation. A match appears in the patient's audit log. The limit
        is 3,000 lookups per member in 10 minutes.
      security: [{token: ["admissions:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/TreatmentQuery"}}}
      responses:
        "200":
          description: The matching cards that the patient has not restricted.
          content: {application/json: {schema: {$ref: "#/components/schemas/TreatmentMatches"}}}
        "429":
          description: "`too-many-queries`: the rate limit has been reached. See the `Retry-After` header."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/admissions:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: admitProvider
      tags: [Cards]
      summary: Admit another provider to a card of its patient
      description: |
        Only the service of another member calls this operation. This party repeats the match, checks the patient's
        restrictions, and proposes a handover that adds the provider and its offices. The limit is 600 requests per
        member in 10 minutes.
      security: [{token: ["admissions:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/TreatmentQuery"}}}
      responses:
        "202":
          description: The handover is proposed, or the provider is a party already.
          content:
            application/json:
              schema: {type: object, required: [card], properties: {card: {$ref: "#/components/schemas/CardId"}}}
        "409":
          description: "`admission-refused`: a person must decide, or the Patients contradict each other."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "429":
          description: "`too-many-queries`: the rate limit has been reached. See the `Retry-After` header."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/unrelated-parties:
    get:
      operationId: listUnrelatedParties
      tags: [Cards]
      summary: List the plans and offices that have nothing to do with a card's patient
      description: |
        Examines the cards that this organization has created. A page can be empty even though more pages follow, so
        continue until the response has no `next`.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: The value of `next` from the previous page.
          schema: {$ref: "#/components/schemas/CardId"}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of cards.
          content: {application/json: {schema: {$ref: "#/components/schemas/UnrelatedParties"}}}
        "409":
          description: "`sharing-term-missing`: the consortium has no sharing term."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/reads/unfollowed-admissions:
    get:
      operationId: listUnfollowedAdmissions
      tags: [Cards]
      summary: List the admitted providers that have recorded no care
      description: |
        Returns the admissions that this organization granted more than 30 days ago to a provider that has written no
        clinical entry on that card or on its own. The audit log records the request as a read of each listed card.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: Returns only the admissions that follow the one with this `number`.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - name: limit
          in: query
          description: The maximum page size.
          schema: {type: integer, minimum: 1, maximum: 999}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of admissions, oldest first.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/ReadList"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/erasures:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: proposeErasure
      tags: [Erasures]
      summary: Propose the erasure of a section or a card
      description: |
        Proposes to erase one section or the whole card. A *holder* is a member that may read the section and is, or
        once was, a party or reader of the card. A person at every other holder must approve the erasure within 30 days.
        All holders then delete the content of the section or card.

        Only a party that may write the section can propose its erasure. To erase the whole card, the party must be
        allowed to write the `identity` section. The request fails with 422 if the section was never written
        (`nothing-to-erase`).

        Each linked card of the same person gets its own erasure, which the holders of that card approve or refuse
        separately. The response lists these cards in `linked`. The `flags` field reports further cards that the request
        does not cover.
      security: [{token: ["cards:erase"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              description: Specify either `section` or `wholeCard`.
              type: object
              additionalProperties: false
              properties:
                section: {type: string, enum: [medical, billing, insurance, consent]}
                wholeCard: {type: boolean}
              example: {section: medical}
      responses:
        "202": {$ref: "#/components/responses/Submitted"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/own-copy/erasure:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: eraseOwnCopy
      tags: [Erasures]
      summary: Erase this organization's copy of a card
      description: |
        Deletes the card's content and keys at this organization only. The other organizations are not asked or told.
      security: [{token: ["cards:erase"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                acceptLoss: {type: boolean, description: Also erase restricted changes that no party is known to hold.}
              example: {acceptLoss: false}
      responses:
        "200":
          description: The content is deleted. The service then rewrites its database files in the background.
          content:
            application/json:
              schema:
                type: object
                required: [card, changes, parties, lost, linkedCards, flags]
                properties:
                  card: {type: string, description: The ID of the card.}
                  changes: {type: integer, description: The number of committed changes whose content was deleted.}
                  parties: {type: array, items: {type: string}, description: The organizations that keep the card.}
                  lost: {type: array, items: {type: string}, description: The restricted changes that may be lost.}
                  linkedCards: {type: array, items: {type: string}, description: The linked cards. They are not erased.}
                  flags: {type: array, items: {type: string}, description: Signs that the person has further cards.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409":
          description: |
            - `still-party`: this organization is a party of the card. Hand the card over first.
            - `still-reader`: a Consent gives this organization access to the card. That Consent must end first.
            - `changes-pending`: a pending change names this organization. Try again when the change is decided.
            - `last-copy`: the ledger does not show that a current party holds every change.
            - `last-restricted-copy`: a restricted change may be lost. To erase it anyway, set `acceptLoss`.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/erasures:
    get:
      operationId: listErasures
      tags: [Erasures]
      summary: List pending erasures
      description: |
        Returns the erasures that have not been decided yet. If an erasure is waiting for this organization's approval,
        its `awaiting` field includes this organization. The request is recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The reports of the pending erasures, oldest first.
          content:
            application/json:
              schema:
                type: object
                required: [erasures]
                properties:
                  erasures: {type: array, items: {$ref: "#/components/schemas/Report"}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/erasures/{change}/answer:
    parameters: [$ref: "#/components/parameters/Change"]
    post:
      operationId: answerErasure
      tags: [Erasures]
      summary: Approve or refuse an erasure
      description: |
        Records this organization's approval or refusal of an erasure. An approval cannot be withdrawn. When all holders
        have approved, the content is destroyed. A single refusal ends the erasure.

        The request fails with 409 if this organization has already responded differently, if the erasure has ended, or
        if the erasure does not include all holders.
      security: [{token: ["cards:erase"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              description: Specify either `approve`, to approve the erasure, or `keepUntil`, to refuse it.
              type: object
              additionalProperties: false
              properties:
                approve: {type: boolean, const: true}
                keepUntil:
                  type: string
                  format: date
                  description: The date until which this organization must retain the data.
              example: {keepUntil: "2036-12-31"}
      responses:
        "204": {description: The approval or refusal has been signed and sent.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/history:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: readHistory
      tags: [Cards]
      summary: Read the history of a card
      description: |
        Returns all committed changes in ledger order, with their entries and the organizations that approved and sealed
        them. The response also gives the state of every change that is not committed. Until the first change of a card
        is committed, the card has no history and the request returns 404. The request is recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose", $ref: "#/components/parameters/Attachments"]
      responses:
        "200":
          description: The history of the card.
          content: {application/json: {schema: {$ref: "#/components/schemas/History"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/proposals:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: listProposals
      tags: [Cards]
      summary: List the uncommitted changes of a card
      description: |
        Returns the reports and entries of the card's changes that are waiting for other organizations, were rejected or
        have expired. The request is recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The reports of the uncommitted changes.
          content: {application/json: {schema: {$ref: "#/components/schemas/ProposalList"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/reads:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: listReads
      tags: [Cards]
      summary: Read the audit log of a card
      description: |
        Returns the reads and writes of the card at this organization's service, oldest first. This request is also
        recorded in the audit log. Searches that found no patient are listed under the card id
        `00000000-0000-0000-0000-000000000000`.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: |
            Returns only the audit log entries that follow the entry with this `number`. The path in the `Link` header
            sets this parameter for the next page.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - name: limit
          in: query
          description: The maximum page size. If it is omitted, a page has up to 10,000 audit log entries.
          schema: {type: integer, minimum: 1, maximum: 999}
        - name: writes
          in: query
          description: Whether the entries of submitted changes are included.
          schema: {type: boolean, default: true}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of audit log entries.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/ReadList"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/attachments/{file}:
    get:
      operationId: getEncryptedAttachment
      tags: [Cards]
      summary: Fetch the encrypted file of an attachment
      description: |
        Returns the encrypted file of an attachment to another organization's service. That organization must be allowed
        to read an entry that refers to the file, must hold that entry in escrow, or must be the author for whom this
        service holds the file in escrow. Users and client applications read attachments at
        `/fhir/Binary/{file}` instead.
      security: [{token: ["attachments:read"]}]
      parameters:
        - name: file
          in: path
          required: true
          description: The SHA-256 hash of the encrypted file.
          schema: {type: string, pattern: '^[0-9a-f]{64}$'}
          example: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
      responses:
        "200":
          description: The encrypted file.
          content: {application/octet-stream: {}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/proposals/{change}/escrow-files:
    parameters: [$ref: "#/components/parameters/Change"]
    get:
      operationId: listEscrowFiles
      tags: [Proposals]
      summary: List the files that another organization must hold in escrow
      description: |
        Returns the names of a change's encrypted files to a party that cannot read the change, and stores a copy for
        its author. Only the author's service responds, and any other caller gets 404.
      security: [{token: ["attachments:read"]}]
      responses:
        "200":
          description: The files, which the caller downloads from `/v1/attachments/{file}`.
          content: {application/json: {schema: {$ref: "#/components/schemas/EscrowFiles"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/missing-data:
    get:
      operationId: listMissingData
      tags: [Cards]
      summary: List the cards that lack committed data
      description: |
        Returns the cards with committed changes or attachment files that your organization may read, but that this
        service does not have. The response contains no patient data, and is not recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: The value of `next` from the previous page.
          schema: {type: string, pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'}
        - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of cards.
          content: {application/json: {schema: {$ref: "#/components/schemas/MissingData"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/missing-data/{card}/acknowledgment:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: acknowledgeMissingData
      tags: [Cards]
      summary: Accept the loss of the data that a card lacks
      description: |
        The data that the card lacks now no longer counts as overdue, and its files count as lost. Clients still see
        that the card is incomplete, and the service still tries to recover the data. The request is recorded in the
        card's audit log. The response is 404 if the card lacks nothing.
      security: [{token: ["cards:write"]}]
      responses:
        "204": {description: The loss is acknowledged.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/changed:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: awaitCardChange
      tags: [Cards]
      summary: Wait until a card changes
      description: |
        Reports whether a card has changed since you read it. A change counts when it is proposed, and again when it is
        decided. Changes that your token may not see do not count. The response contains no patient data, and the
        request is not recorded in the audit log.
      security: [{token: ["cards:read"]}, {token: ["patient/*.read"]}]
      parameters:
        - name: since
          in: query
          required: true
          description: The header `Card-Revision` of the response to `GET /v1/cards/{card}`.
          schema: {type: string, pattern: '^[0-9a-f]{64}$'}
        - name: Prefer
          in: header
          description: With `wait=20`, the service waits for up to 20 seconds for a change. The maximum is 25 seconds.
          schema: {type: string}
      responses:
        "200":
          description: If `changed` is true, read the card again.
          content:
            application/json:
              schema:
                type: object
                required: [changed]
                properties:
                  changed: {type: boolean}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/holders:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: listHolders
      tags: [Cards]
      summary: List the organizations that ever held a card
      description: |
        Returns the card's current and former parties and readers by consent. A patient can request the audit log of
        each of them.
      security: [{token: ["cards:read"]}, {token: ["patient/*.read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The holders, in the order of their ids.
          content:
            application/json:
              schema:
                type: object
                required: [holders]
                properties:
                  holders:
                    type: array
                    items:
                      type: object
                      required: [organization, party]
                      properties:
                        organization: {$ref: "#/components/schemas/OrganizationId"}
                        party: {type: boolean, description: Whether the organization is a party of the card now.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/import-gaps:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: reportImportGaps
      tags: [Cards]
      summary: Report clinical entries that an import did not store
      description: |
        Adds the flag `entry-not-stored` to the card, at this organization only. `countersign submit` calls this
        operation. The FHIR API records the refused entries of a batch automatically.
      security: [{token: ["cards:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/ImportGaps"}}}
      responses:
        "204": {description: The gaps are recorded.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/import-gaps/dismissal:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: dismissImportGaps
      tags: [Cards]
      summary: Dismiss notices about entries that were not stored
      description: Removes `entry-not-stored` flags from the card. Unknown gaps are ignored.
      security: [{token: ["cards:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/ImportGapDismissal"}}}
      responses:
        "204": {description: The notices are dismissed.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/message-gaps:
    post:
      operationId: reportMessageGaps
      tags: [Gateway]
      summary: Report the clinical entries of a gateway message that were not stored
      description: |
        The gateway calls this operation after a delivery attempt. It replaces the message's earlier gaps. The gaps go
        to the cards of `changes`, or else to the cards that have one of the `identifiers`.
      security: [{token: ["cards:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/MessageGaps"}}}
      responses:
        "204": {description: The gaps are recorded.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/message-erasures:
    post:
      operationId: checkMessageErasures
      tags: [Gateway]
      summary: Find out which gateway messages an erasure covers
      description: |
        The gateway polls this operation, and describes all its messages again whenever `revision` changes. The service
        compares them with the erased changes and with its tombstones, and stores nothing.
      security: [{token: ["cards:write"]}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [messages]
              additionalProperties: false
              properties:
                messages:
                  type: array
                  maxItems: 500
                  description: One element for each patient of each message. An unknown string is empty.
                  items:
                    type: object
                    required: [ageMillis, sections, changes, identifiers, family, given, birthDate]
                    additionalProperties: false
                    properties:
                      ageMillis: {type: integer, description: The time since the message arrived.}
                      sections: {type: array, items: {type: string}, description: The sections whose content it has.}
                      changes: {type: array, items: {$ref: "#/components/schemas/ChangeId"}}
                      identifiers: {type: array, items: {type: string}, description: "`system|value` or `|value`."}
                      family: {type: string}
                      given: {type: string}
                      birthDate: {type: string}
            example: {messages: []}
      responses:
        "200":
          description: One verdict for each element of `messages`, in order.
          content:
            application/json:
              schema:
                type: object
                required: [revision, verdicts]
                properties:
                  revision: {type: string, description: Changes with each erasure. Empty if nothing has been erased.}
                  verdicts:
                    type: array
                    description: |
                      `unregistered` marks a later message about an erased patient who has no new card. `uncertain`
                      marks a message that may be about an erased patient or about another person, such as a twin.
                    items: {type: string, enum: [keep, erase, unregistered, uncertain]}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/message-search-keys:
    post:
      operationId: findMessageSearchKeys
      tags: [Gateway]
      summary: Get the keys by which the gateway finds a patient's X12 messages
      description: |
        The gateway calls this operation with the user's token. The keys name the claims and claim responses that the
        user may read, and combine the patient's name with the birth date, member ids and claim numbers. The audit log
        records the search without the identifier.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [identifier]
              additionalProperties: false
              properties:
                identifier: {type: string, description: "A patient identifier, as `system|value` or as a bare value."}
            example: {identifier: "urn:oid:2.999.1|4711"}
      responses:
        "200":
          description: The keys. There are none if no patient has the identifier.
          content:
            application/json:
              schema:
                type: object
                required: [keys]
                properties:
                  keys: {type: array, items: {type: string}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/message-warnings:
    post:
      operationId: checkMessageEntries
      tags: [Gateway]
      summary: Get the clinical warnings that a message's entries have now
      description: |
        The gateway calls this operation with the user's token when it returns the status of one message. It checks up
        to 1,000 orders and vital signs on up to 50 cards, against the entries that the caller may read. Other entries
        are ignored. The request is recorded in the audit log of each checked card and its linked cards.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [entries]
              additionalProperties: false
              properties:
                entries: {type: array, items: {type: string}, description: "FHIR references, as `Type/id`."}
            example: {entries: [MedicationRequest/1]}
      responses:
        "200":
          description: The entries that have a warning.
          content:
            application/json:
              schema:
                type: object
                required: [entries]
                properties:
                  entries:
                    type: array
                    items:
                      type: object
                      required: [entry, warnings]
                      properties:
                        entry: {type: string, description: The reference from the request.}
                        warnings: {type: array, items: {$ref: "#/components/schemas/ClinicalWarning"}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/message-reads:
    post:
      operationId: recordMessageRead
      tags: [Cards]
      summary: Record that the caller reads a message at the gateway
      description: |
        The gateway calls this operation with the user's token before it returns the content of a message, or status
        reports. The read is recorded on every card that the identifiers, Patients or changes belong to. The response is
        403 if the message is outbound and one of these cards is locked.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [message, outbound, identifiers, patients, changes]
              additionalProperties: false
              properties:
                message: {type: string, pattern: '^[a-z0-9]{1,64}$', description: "The message id, `status` or `remittance`."}
                outbound: {type: boolean, description: Whether the gateway built the message from a card.}
                identifiers: {type: array, items: {type: string}, description: "Patient identifiers, as `system|value`."}
                patients: {type: array, items: {type: string}, description: The ids of Patient resources.}
                changes: {type: array, items: {$ref: "#/components/schemas/ChangeId"}}
            example: {message: 0a1b2c, outbound: false, identifiers: ["urn:oid:2.999.1|4711"], patients: [], changes: []}
      responses:
        "204": {description: The read is recorded.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/reads/{organization}:
    parameters:
      - $ref: "#/components/parameters/Card"
      - name: organization
        in: path
        required: true
        description: The id of the organization whose audit log is requested.
        schema: {type: string, pattern: '^[a-z][a-z0-9-]{1,62}$'}
        example: hospital-b
    get:
      operationId: listReadsAt
      tags: [Cards]
      summary: Read a card's audit log at a given organization
      description: |
        Lets a patient see the reads of their card at any organization that ever held the card, newest first. The
        patient needs a token with the scope `patient/*.read`. The service of the patient's own organization fetches the
        audit log entries from the other organization. The entries contain organizations, roles, purposes and times, but
        no user names.

        The services of other organizations call this operation with the scope `reads:read`, and can request only this
        organization's audit log. Both organizations record the request in their audit logs.
      security: [{token: ["patient/*.read"]}, {token: ["reads:read"]}]
      parameters:
        - name: writes
          in: query
          description: |
            Also returns writes and requests for the log, and adds `action` and `actor` to each entry.
          schema: {type: boolean, default: false}
        - name: earlier
          in: query
          description: |
            Returns only the audit log entries that are older than those on the previous page. The path in the `Link`
            header sets this parameter for the next page.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - name: limit
          in: query
          description: The maximum number of audit log entries to return.
          schema: {type: integer, minimum: 1, maximum: 999, default: 100}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of audit log entries.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/NamelessReads"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403":
          description: |
            `forbidden`: the token does not allow this request.
            `sharing-restricted`: the patient has excluded the organization through which the log is requested.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "404": {$ref: "#/components/responses/NotFound"}
        "502":
          description: |
            `no-answer`: the other organization's service is unavailable, or refused the request. This
            error does not mean that nobody has read the card there.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/reads/unclaimed:
    get:
      operationId: listUnclaimedCitations
      tags: [Citations]
      summary: List citations that were not followed by a claim
      description: |
        Returns the citations that another organization obtained more than 30 days ago without committing a claim within
        the next 30 days. A citation is listed if the organization committed no claim on that card or its linked cards.
        If this organization may read claims, a citation is also listed if there is no claim for the visit that the
        citation request named. The audit log records the request as a read of each listed card.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: |
            Returns only the citations that follow the citation with this `number`. The path in the `Link` header sets
            this parameter for the next page.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - name: limit
          in: query
          description: The maximum page size. If it is omitted, a page has up to 10,000 citations.
          schema: {type: integer, minimum: 1, maximum: 999}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of citations, oldest first.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/ReadList"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/visits:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: findVisits
      tags: [Citations]
      summary: Find the visit that a bill refers to
      description: |
        Returns the visits (Encounters) in a date range that involve one of the given providers. The search covers this
        card and its linked cards. If several visits match, the service prefers, in this order: visits that match
        `number`, visits with the provider that comes first in the request, and visits that span the whole date range.
        Only its author and the card's billing office find a restricted visit.

        The caller's organization must be a party of the card, and must be allowed either to write claims or to read the
        `medical` section. If this organization may not read that section, the service forwards its own callers'
        requests to organizations that may. Each request is recorded in the audit log in the same way as a citation.
        Callers from this organization need the scope `cards:write`, and callers from other organizations need
        `citations:read`.
      security: [{token: ["cards:write"]}, {token: ["citations:read"]}]
      parameters:
        - name: from
          in: query
          required: true
          description: The first day of the date range.
          schema: {type: string, format: date}
          example: "2026-03-09"
        - name: to
          in: query
          description: |
            The last day of the date range, at most 366 days after `from`. The default is the value of `from`.
          schema: {type: string, format: date}
        - name: zone
          in: query
          description: The time zone of `from` and `to`. It applies to visits whose times are recorded in UTC.
          schema: {type: string, default: UTC}
          example: America/Chicago
        - name: provider
          in: query
          description: |
            An identifier, as `system|value`, of a practitioner, organization or location that the visit refers to. List
            the most specific provider first. Either `provider` or `author` is required.
          schema: {type: array, maxItems: 10, items: {type: string, pattern: '^[^|]+\|.+$'}}
          example: ["http://hl7.org/fhir/sid/us-npi|1234567893"]
        - name: author
          in: query
          description: The id of a member that wrote the visit. It is matched like a provider with the lowest priority.
          schema: {type: string, pattern: '^[a-z][a-z0-9-]{1,62}$'}
        - name: number
          in: query
          description: The value of one of the visit's identifiers, or the visit's `reference`.
          schema: {type: string}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The matching visits, earliest first.
          content:
            application/json:
              schema:
                type: object
                required: [visits]
                properties:
                  visits:
                    type: array
                    items:
                      type: object
                      required: [reference, start]
                      properties:
                        reference:
                          type: string
                          description: The reference by which a claim identifies the visit at any organization.
                        start: {type: string, description: The start time of the visit.}
                  withheld:
                    type: string
                    description: Explains why a restricted visit cannot be billed. The list is then empty.
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403":
          description: |
            `forbidden`: the token does not allow this request.
            `sharing-restricted`: the patient does not share the card with the requesting organization.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/citation:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: citeEntry
      tags: [Citations]
      summary: Cite the current version of an entry
      description: |
        Returns a *citation*: selected fields of an entry, with hashes that prove that a committed change contains those
        fields. A claim must include citations of the care that it bills. To request a citation, an organization must be
        a party of the card, and must be allowed either to read the entry's section or to write claims. Each citation is
        recorded in the audit log. A restricted entry is treated as if it did not exist.

        An organization that cannot read the entry's section gets only Encounters and the
        entries of the visit that `encounter` names. It also gets a prescription or a dispense that it requests by
        reference. Other requests fail with 403 (`outside-billed-visit`).
      security: [{token: ["citations:read"]}]
      parameters:
        - name: reference
          in: query
          required: true
          description: |
            The entry to cite, in the form in which other entries of the card refer to it: `Type/id` or `urn:uuid:id`.
            The service cites the current version, even if the reference specifies another version.
          schema:
            type: string
            pattern: '^(urn:uuid:|[A-Z][A-Za-z]{1,63}/[A-Za-z0-9.-]{1,64}(/_history/[A-Za-z0-9.-]{1,64})?$)'
          example: Encounter/2f1e6c7a-0d0a-4b53-9a49-6f0f7f2e5d11
        - $ref: "#/components/parameters/Fields"
        - $ref: "#/components/parameters/Encounter"
        - $ref: "#/components/parameters/Reason"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The citation.
          content: {application/json: {schema: {$ref: "#/components/schemas/Citation"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403":
          description: |
            `forbidden`: the token does not allow this request.
            `outside-billed-visit`: the entry is not part of the billed visit.
            `sharing-restricted`: the patient does not share the card with the requesting organization.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/NotConfirmed"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/citations:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: citeEntries
      tags: [Citations]
      summary: Cite the current versions of several entries
      description: |
        Returns one result for each entry, in the order of the request. The permissions, the errors and the audit log
        entries are those of `/v1/cards/{card}/citation`, except that `fields` must not include `content`.

        The response can end early, but has at least one result. Request the remaining entries again. It ends after
        half a second of work. With `Prefer: wait`, it also ends at an entry that is not committed yet; if that entry is
        the first one, the service waits for it.
      security: [{token: ["citations:read"]}]
      parameters:
        - $ref: "#/components/parameters/Fields"
        - $ref: "#/components/parameters/Reason"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Purpose"
        - name: confidential
          in: query
          description: |
            Whether the citations are for a claim that will be confidential if it cites a restricted entry. This
            organization and the card's billing office can then cite this organization's restricted entries.
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [entries]
              additionalProperties: false
              properties:
                entries:
                  type: array
                  minItems: 1
                  maxItems: 100
                  items:
                    type: object
                    required: [reference]
                    additionalProperties: false
                    properties:
                      reference: {type: string, description: "The entry to cite, as `Type/id` or `urn:uuid:id`."}
                      encounter: {type: string, description: The visit for which the entry is billed.}
                after:
                  description: |
                    A committed change of the card. A service that has not received this change yet reports a missing
                    entry with status 503 instead of 409.
                  allOf: [$ref: "#/components/schemas/ChangeId"]
            example: {entries: [{reference: Encounter/e1}, {reference: Procedure/p7, encounter: Encounter/e1}]}
      responses:
        "200":
          description: The results. Each has either `citation` or `problem`.
          content:
            application/json:
              schema:
                type: object
                required: [results]
                properties:
                  restricted:
                    type: boolean
                    description: Tells the card's billing office to check its claim at `/v1/cards/{card}/claim-checks`.
                  results:
                    type: array
                    minItems: 1
                    items:
                      type: object
                      properties:
                        citation: {$ref: "#/components/schemas/Citation"}
                        problem:
                          type: object
                          required: [status, code, detail]
                          properties:
                            status: {type: integer}
                            code: {type: string}
                            detail: {type: string}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/claim-checks:
    parameters: [$ref: "#/components/parameters/Card"]
    post:
      operationId: checkClaims
      tags: [Citations]
      summary: Ask whether claims are confidential
      description: |
        Compares claims with the restricted entries that this organization wrote for the patient. Only the card's
        billing office may ask, and its service does so automatically. Each answer is recorded in the audit log.
      security: [{token: ["citations:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [claims]
              additionalProperties: false
              properties:
                claims:
                  type: array
                  minItems: 1
                  items:
                    type: object
                    required: [references, diagnoses, services]
                    additionalProperties: false
                    properties:
                      references:
                        description: The clinical entries to which the claim refers, as `Type/id`.
                        type: array
                        items: {type: string}
                      diagnoses:
                        description: For each diagnosis, its codes as `system|code`.
                        type: array
                        items: {type: array, items: {type: string}}
                      services:
                        description: For each procedure, drug or other item, its codes as `system|code`.
                        type: array
                        items: {type: array, items: {type: string}}
                      lastDay: {type: string, description: "The last day of the billed care, as YYYY-MM-DD, or empty."}
                committed: {type: boolean, description: Whether the claims are already on the card.}
            example:
              claims: [{references: [Encounter/e1], diagnoses: [["http://hl7.org/fhir/sid/icd-10-cm|M54.5"]], services: []}]
      responses:
        "200":
          description: One result for each claim, in the order of the request. It is empty for an ordinary claim.
          content:
            application/json:
              schema:
                type: object
                required: [results]
                properties:
                  results:
                    type: array
                    items:
                      type: object
                      properties:
                        level: {type: string, enum: [R, V]}
                        certain: {type: boolean, description: False if a restricted fact merely cannot be ruled out.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/changes/{change}/citation:
    parameters:
      - $ref: "#/components/parameters/Card"
      - $ref: "#/components/parameters/Change"
    get:
      operationId: citeChange
      tags: [Citations]
      summary: Cite a specific version of an entry
      description: |
        Returns a citation of the version of an entry that this change wrote, even if a newer version exists. The
        response has the same format as that of `/v1/cards/{card}/citation`.
      security: [{token: ["citations:read"]}]
      parameters:
        - name: entry
          in: query
          description: The entry to cite, given as `Type/id` or as its zero-based index in the change.
          schema: {type: string, default: "0"}
        - $ref: "#/components/parameters/Fields"
        - $ref: "#/components/parameters/Encounter"
        - $ref: "#/components/parameters/Reason"
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The citation.
          content: {application/json: {schema: {$ref: "#/components/schemas/Citation"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403":
          description: |
            `forbidden`: the token does not allow this request.
            `outside-billed-visit`: the entry is not part of the billed visit.
            `sharing-restricted`: the patient does not share the card with the requesting organization.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/NotConfirmed"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/proposals/{change}/signatures:
    parameters: [$ref: "#/components/parameters/Change"]
    get:
      operationId: listSignatures
      tags: [Proposals]
      summary: List the organizations that have signed a change
      description: |
        Returns the organizations that have approved or refused a change that this organization submitted. The response
        names neither the card nor any finding, and the request is not recorded in the audit log. For the outcome, read
        the report of the change.
      security: [{token: ["cards:write"]}]
      parameters:
        - name: Prefer
          in: header
          description: With `wait=5`, the service waits for up to 5 seconds for a change that it does not know yet.
          schema: {type: string}
      responses:
        "200":
          description: The responses so far. Further responses can arrive after the change is final.
          content:
            application/json:
              schema:
                type: object
                required: [author, final, approvals, refusals, awaiting]
                properties:
                  author: {$ref: "#/components/schemas/OrganizationId"}
                  final: {type: boolean, description: 'Whether the change is committed, rejected or expired.'}
                  approvals:
                    type: array
                    items:
                      type: object
                      required: [organization, basis]
                      properties:
                        organization: {$ref: "#/components/schemas/OrganizationId"}
                        basis:
                          description: Whether the organization checked the whole change, or only its metadata.
                          type: string
                          enum: [content, header]
                  refusals:
                    type: array
                    items:
                      type: object
                      required: [organization]
                      properties:
                        organization: {$ref: "#/components/schemas/OrganizationId"}
                  awaiting: {$ref: "#/components/schemas/Awaiting"}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/proposals/{change}:
    parameters: [$ref: "#/components/parameters/Change"]
    get:
      operationId: readProposal
      tags: [Proposals]
      summary: Read the report of a change
      description: |
        Returns the state of a change, with the organizations that approved it, refused it or have yet to respond. A
        final report gives the change's position on the ledger, or the reason why the change was not committed. The
        request is recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters:
        - $ref: "#/components/parameters/Prefer"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: |
            The report of the change. If `final` is false, the state can still change, so read the report again later.
          content: {application/json: {schema: {$ref: "#/components/schemas/Report"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: withdrawProposal
      tags: [Proposals]
      summary: Withdraw a change
      description: |
        Withdraws a change that this organization submitted and that does not have enough approvals yet. If the change
        was proposed again under a new id, the service withdraws the new proposal and returns its id in `change`.

        The service waits to learn whether the withdrawal arrived in time. It waits for up to ten seconds, or for the
        time given in `Prefer: wait=…`. The request is idempotent.
      security: [{token: ["cards:write"]}]
      responses:
        "200":
          description: The change has been withdrawn.
          content: {application/json: {schema: {$ref: "#/components/schemas/Withdrawn"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        "409":
          description: |
            - `already-approved`: enough organizations have already approved the change. To correct its entries, submit
              another change.
            - `already-rejected`: the change was rejected before it could be withdrawn.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/trace/{anything}:
    get:
      operationId: trace
      tags: [Proposals]
      summary: Trace changes by a business identifier or an id
      description: |
        Returns the reports of all changes that match a business identifier or an id, newest first. Each report shows
        when the change was submitted, how and when each organization responded, which organizations sealed the change,
        and when it was committed. The search includes pending and refused changes. To find out which organizations were
        notified, request the same path from the notification service.

        The audit log records a read of each card in the response. If the search finds nothing, the audit log records
        the search term.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: anything
          in: path
          required: true
          description: |
            The search term, which is one of the following. Encode a slash as `%2F`.

            - A business identifier of a claim or another entry, as `value` or `system|value`.
            - The id of a FHIR resource, alone or as `Type/id`.
            - The id of a change or a transaction.
          schema: {type: string, minLength: 1, maxLength: 500}
          example: R-2026-117
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: |
            The matching reports. The list is empty if no data that this organization may see matches the search term.
          content: {application/json: {schema: {$ref: "#/components/schemas/Trace"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/consortium:
    get:
      operationId: readConsortium
      tags: [Proofs]
      summary: Read the consortium file
      description: |
        Returns the consortium document with the members' signatures. The document lists the members, their public keys
        and the approval policies. The response is the file `consortium.json`, which every member has and which
        `countersign verify` takes as input. This operation requires no authentication. To check the file, compare it
        with another member's copy.
      security: []
      responses:
        "200":
          description: The consortium file.
          content: {application/json: {schema: {$ref: "#/components/schemas/Consortium"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/consortium/amendments:
    get:
      operationId: listAmendments
      tags: [Consortium]
      summary: List the amendments
      description: |
        Returns the amendments that have been adopted since the consortium file was signed, with their signatures. An
        *amendment* is a new version of the consortium document. The response also lists, in `forms`, the protocol
        features that this service supports. This operation requires no authentication.
      security: []
      responses:
        "200":
          description: The amendments.
          content: {application/json: {schema: {$ref: "#/components/schemas/Amendments"}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: signAmendment
      tags: [Consortium]
      summary: Publish the signatures of an amendment
      description: |
        Publishes an amendment and its signatures to all members, and adds the signatures that other members have
        already published. When the amendment has all the signatures that it needs, it takes effect on each lane
        automatically. The request is idempotent.
      security: [{token: ["cards:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Amendment"}}}
      responses:
        "200":
          description: The signing status of the amendment.
          content: {application/json: {schema: {$ref: "#/components/schemas/Ballot"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409":
          description: |
            - `amendment-outdated`: the amendment is not based on the current version of the consortium document. Draft
              the amendment again.
            - `wrong-kafka-cluster`: the amendment moves the consortium to a Kafka cluster that this service is not
              connected to.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "422":
          description: |
            - `amendment-flawed`: the content of the amendment is invalid. The `detail` field explains why.
            - `amendment-unsigned`: no member has signed the amendment with its current recovery key.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/consortium/amendments/preview:
    post:
      operationId: previewAmendment
      tags: [Consortium]
      summary: Find the cards that an amendment would block
      description: |
        Returns the cards on which a section could no longer be written and approved if the amendment took effect. The
        amendment needs no signature, and the service does not send it to other members. The audit log records a read of
        each card in the response.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Amendment"}}}
      responses:
        "200":
          description: The affected cards, grouped by section.
          content: {application/json: {schema: {$ref: "#/components/schemas/AmendmentPreview"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409":
          description: |
            `amendment-outdated`: the amendment is not based on the current version of the consortium document. Draft
            the amendment again.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "422":
          description: "`amendment-flawed`: the content of the amendment is invalid. The `detail` field explains why."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/consortium/status:
    get:
      operationId: readStatus
      tags: [Consortium]
      summary: Read the status of the consortium
      description: |
        Returns the following information, which contains no card ids:

        - The members, the age of their keys, and whether they have stopped responding.
        - The amendments that are waiting for signatures.
        - The version of the consortium document that is in force on each lane.
        - The number of pending changes, and the organizations that they are waiting for.
        - The expiration times of this service's certificates.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: security
          in: query
          description: Whether to add the security checks of this service's installation.
          schema: {type: boolean, default: false}
        - name: outages
          in: query
          description: Whether to run the readiness checks, which takes up to two seconds, and to add the outages.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The status of the consortium.
          content: {application/json: {schema: {$ref: "#/components/schemas/ConsortiumStatus"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/consortium/transactions:
    get:
      operationId: listLedgerCopy
      tags: [Consortium]
      summary: Read this organization's copy of the ledger
      description: |
        Returns a page of the ledger transactions that this service has applied on one lane, in order. The service
        reads them from its own database, so the request also works while the ledger is unavailable. The command
        `countersign consortium rebuild-ledger` uses this endpoint. To get the next page, set `from` to the last `seq`
        plus one. An empty page marks the end of the lane.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: lane
          in: query
          description: The zero-based number of the lane.
          schema: {type: integer, minimum: 0, maximum: 255, default: 0}
        - name: from
          in: query
          description: The sequence number of the first transaction to return. The lane's genesis transaction has 0.
          schema: {type: integer, minimum: 0, default: 0}
      responses:
        "200":
          description: Up to 500 transactions. A page ends earlier when its transactions exceed 1 MiB.
          content: {application/json: {schema: {$ref: "#/components/schemas/LedgerCopyPage"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/consortium/epochs:
    get:
      operationId: listEpochDrafts
      tags: [Consortium]
      summary: List the epochs that are waiting for seals
      description: |
        Returns the drafts of epochs that do not have enough seals (signatures) yet. An *epoch* is the transaction that
        puts an amendment into effect on a lane. The members' services normally seal epochs automatically. If too many
        seal keys have been lost, the command `countersign consortium unlock` reads the drafts from this endpoint and
        seals them with a recovery key.
      security: [{token: ["cards:read"]}]
      responses:
        "200":
          description: The version of the consortium document on each lane, and the lane's epoch draft if there is one.
          content: {application/json: {schema: {$ref: "#/components/schemas/EpochDrafts"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/consortium/epochs/seals:
    post:
      operationId: sealEpoch
      tags: [Consortium]
      summary: Submit a seal for an epoch
      description: |
        Accepts a seal of an epoch draft that was created with this organization's recovery key, and forwards the seal
        to the validators. The request is idempotent.
      security: [{token: ["cards:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/RecoverySeal"}}}
      responses:
        "204": {description: The seal has been sent to the validators.}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "409":
          description: |
            `draft-outdated`: the seal does not match a draft that is currently pending on the lane. Read the drafts
            again.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "422":
          description: "`seal-invalid`: the signature was not created with this organization's recovery key."
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/proof:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: proveCard
      tags: [Proofs]
      summary: Get proof of a card's changes
      description: |
        Returns the committed changes of the card and the complete transactions that contain them, including headers,
        signatures, approvals and seals. Together with the consortium file, this data proves the content of the entries
        and which organizations wrote, approved and sealed them. To prove that the card has no other changes, you also
        need the card's whole lane, from `/v1/cards/{card}/lane`.

        A transaction also contains the headers of changes to other cards, which every member can see on the ledger.
        Headers contain ids, organizations and hashes, but never the content of an entry. The request is recorded in the
        audit log.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: |
            Returns only the changes that follow this change. The path in `next` sets this parameter for the next page.
          schema: {$ref: "#/components/schemas/ChangeId"}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: |
            The changes, in ledger order. A large result is split into pages, and `next` gives the path of the next
            page.
          content: {application/json: {schema: {$ref: "#/components/schemas/Proof"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/changes/{change}/proof:
    parameters:
      - $ref: "#/components/parameters/Card"
      - $ref: "#/components/parameters/Change"
    get:
      operationId: proveChange
      tags: [Proofs]
      summary: Get proof of one change
      description: |
        Returns the proof of one committed change, in the same format as `/v1/cards/{card}/proof`. The request is
        recorded in the audit log.

        A patient or guardian can also request a change of a provider directory whose entries the token may read. The
        transaction then has only `id`, `metadata.consortium` and that one change in `metadata.changes`.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The proof of the change.
          content: {application/json: {schema: {$ref: "#/components/schemas/Proof"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/changes/{change}/cited-care:
    parameters:
      - $ref: "#/components/parameters/Card"
      - $ref: "#/components/parameters/Change"
    get:
      operationId: listCitedCare
      tags: [Citations]
      summary: List the proof of care of the claims in a change
      description: |
        Returns the citations that a committed change carries for its claims. Only claims that the caller may read, and
        that have no later version, count. To verify a citation, compare its Merkle proofs with the `commitment` in the
        proof of the cited change. The request is recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "200":
          description: The citations.
          content:
            application/json:
              schema:
                type: object
                required: [care, incomplete]
                properties:
                  care:
                    type: array
                    items:
                      type: object
                      required: [citation]
                      properties:
                        citation: {$ref: "#/components/schemas/Citation"}
                        at: {type: integer, description: "When the cited change arrived, in epoch milliseconds."}
                  incomplete:
                    type: boolean
                    description: |
                      Whether citations are omitted, because the care was erased or is hidden from the caller, the card
                      is locked, or this organization has only a redacted form of the change.
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/cards/{card}/lane:
    parameters: [$ref: "#/components/parameters/Card"]
    get:
      operationId: readLane
      tags: [Proofs]
      summary: Read the lane of a card
      description: |
        Returns all transactions of the card's lane, starting with the first. A *lane* is the chain of ledger
        transactions that stores this card together with other cards. Only the complete lane proves that no change of
        the card is missing. The transactions contain ids, organizations and hashes, but never the content of an entry.
        The request is recorded in the audit log.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: after
          in: query
          description: |
            Returns only the transactions that follow this transaction. The path in `next` sets this parameter for the
            next page.
          schema: {type: string, pattern: '^[0-9a-f]{64}$'}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of transactions.
          content: {application/json: {schema: {$ref: "#/components/schemas/LanePart"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "404": {$ref: "#/components/responses/NotFound"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/catalogue:
    get:
      operationId: readCatalogue
      tags: [Catalogue]
      summary: Read the catalog of codes
      description: |
        Returns a one-sentence English explanation of each code that can appear in a report. The catalog covers remarks,
        reasons for refusal, outcomes and violated conditions.
      security: [{token: ["cards:read"]}]
      responses:
        "200":
          description: An object that maps each code to its explanation.
          content: {application/json: {schema: {$ref: "#/components/schemas/Catalogue"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
