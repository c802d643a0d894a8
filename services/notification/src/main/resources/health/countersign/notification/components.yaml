securitySchemes:
  ticket:
    type: apiKey
    in: query
    name: ticket
    description: A ticket from `/v1/tickets`. It opens one stream, within 30 seconds.

parameters:
  Types:
    name: types
    in: query
    description: Only notifications of these types, separated by commas. The default is all.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Step"}}
  Sections:
    name: sections
    in: query
    description: Only changes of these sections, separated by commas.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Section"}}
  Organizations:
    name: organizations
    in: query
    description: Only changes that these organizations made, and their answers to other changes, separated by commas.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/OrganizationId"}}
  Cards:
    name: cards
    in: query
    description: Only changes of these cards, up to 1,000, separated by commas.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/CardId"}}
  Own:
    name: own
    in: query
    description: "`true`: only changes that your own organization made. Any other value has no effect."
    schema: {type: string, default: "false"}
  Cursor:
    name: cursor
    in: query
    description: |
      Where the stream begins: a cursor that you received, `now`, `recent` (about 5,000 notifications ago), `start` (the
      oldest available), or a time in UTC, such as `2026-05-03T10:14:00Z`.
    schema: {type: string, default: now}
  SubscriptionId:
    name: id
    in: path
    required: true
    description: The id of a subscription of your organization.
    schema: {type: string}
  Purpose:
    name: X-Purpose-Of-Use
    in: header
    description: |
      Why you subscribe: a code of HL7's PurposeOfUse, such as `TREAT`, or any other text. It is recorded with the
      subscription.
    schema: {type: string, maxLength: 200}

responses:
  Unsatisfiable:
    description: |
      - `filter-unsatisfiable`: nothing can match the filter, for example because an organization is not a member.
        `violations` names the value.
      - `cursor-invalid`: the cursor is not from this service, or was issued to another organization. Begin with `now`
        or `start`.
      - `malformed`: the request line or a header is malformed.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Problem:
    description: |
      Mistakes in the request:

      - `method-not-allowed` (405): the header `Allow` has the methods of this path.
      - `too-large` (413, 414, 431): the request is too long. Filter by fewer cards.

      Send the same request again, after `Retry-After` if that is there:

      - `too-slow` (408), `timeout` (504): the request, or the answer to it, took too long.
      - `unavailable` (503): the event log cannot be reached, or too many streams are open.
      - `internal` (500): a fault of the service. Its log file has the cause under `traceId`.
    headers: {Retry-After: {$ref: "#/components/headers/Retry-After"}}
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  WebhookProblem:
    description: |
      - `malformed` (400): `detail` and `violations` say what is wrong.
      - `filter-unsatisfiable`, `cursor-invalid` (400), `cursor-expired` (410): as for a stream.
      - `not-found` (404): your organization has no such subscription.
      - `limit-reached` (409): `detail` names the limit.
      - `too-large` (413), `unsupported-media-type` (415): send at most 128 KiB of `application/json`.
      - `address-refused`, `host-unknown` (422): no webhook can go to this URL.
      - `idempotency-mismatch` (422): this `Idempotency-Key` was used for a different request.
      - `webhooks-off` (501): `detail` says what the operator has to do.
      - `unavailable` (503), `timeout` (504), `internal` (500): send the same request again.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Accepted:
    description: It is stored, and is carried out in a moment.
    content:
      application/json:
        schema:
          type: object
          required: [id]
          properties:
            id: {type: string, description: "The `id` of a test event, or the `replayid` of a replay's events."}
