securitySchemes:
  ticket:
    type: apiKey
    in: query
    name: ticket
    description: A ticket from `/v1/tickets`. It opens one stream and expires after 30 seconds.

parameters:
  Types:
    name: types
    in: query
    description: A comma-separated list of the notification types to receive. The default is all types.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Step"}}
  Sections:
    name: sections
    in: query
    description: A comma-separated list of sections. You receive only notifications about changes to these sections.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Section"}}
  Organizations:
    name: organizations
    in: query
    description: |
      A comma-separated list of organization ids. You receive only notifications about the changes that these
      organizations submitted, and about their approvals and refusals of other changes.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/OrganizationId"}}
  Cards:
    name: cards
    in: query
    description: |
      A comma-separated list of up to 1,000 card ids. You receive only notifications about changes to these cards.
    style: form
    explode: false
    schema: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/CardId"}}
  Own:
    name: own
    in: query
    description: |
      If the value is `true`, you receive only notifications about changes that your organization submitted. Any other
      value has no effect.
    schema: {type: string, default: "false"}
  Cursor:
    name: cursor
    in: query
    description: |
      The position at which the stream starts. The value is a cursor that you received, `now`, `recent` (about 5,000
      notifications ago), `start` (the oldest available notification), or a UTC time such as `2026-05-03T10:14:00Z`.
    schema: {type: string, default: now}
  SubscriptionId:
    name: id
    in: path
    required: true
    description: The id of one of your organization's subscriptions.
    schema: {type: string}
  Purpose:
    name: X-Purpose-Of-Use
    in: header
    description: |
      The reason for subscribing, as an HL7 PurposeOfUse code such as `TREAT`, or as free text. The audit log records
      the value with the subscription.
    schema: {type: string, maxLength: 200}

responses:
  Unsatisfiable:
    description: |
      - `filter-unsatisfiable`: no notification can match the filter, for example because it names an organization that
        is not a member. The `violations` field identifies the value.
      - `cursor-invalid`: the cursor was not issued by this service, or was issued to another organization. Use `now` or
        `start` instead.
      - `malformed`: the request line or a header is malformed.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Problem:
    description: |
      For the following errors, correct the request:

      - `method-not-allowed` (405): the `Allow` header lists the methods that this path supports.
      - `too-large` (413, 414, 431): the request is too large. List fewer cards in the filter.

      For the following errors, retry the same request. If the response has a `Retry-After` header, wait that long
      first.

      - `too-slow` (408): the service did not receive the complete request in time.
      - `timeout` (504): the service took too long to respond.
      - `unavailable` (503): the event log (Kafka) is unreachable, or too many streams are open.
      - `internal` (500): the service had an internal error. To find the cause, search the service's log for the
        `traceId`.
    headers: {Retry-After: {$ref: "#/components/headers/Retry-After"}}
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  WebhookProblem:
    description: |
      - `malformed` (400): the request is invalid. The `detail` and `violations` fields describe the error.
      - `filter-unsatisfiable`, `cursor-invalid` (400), `cursor-expired` (410): these codes have the same meaning as for
        `/v1/events`.
      - `not-found` (404): your organization has no subscription with this id.
      - `limit-reached` (409): the request would exceed the limit that is named in `detail`.
      - `too-large` (413), `unsupported-media-type` (415): the body must be `application/json` and at most 128 KiB.
      - `address-refused`, `host-unknown` (422): the URL is not allowed as a webhook endpoint, or its host name cannot
        be resolved.
      - `idempotency-mismatch` (422): this `Idempotency-Key` was already used for a different request.
      - `webhooks-off` (501): webhooks are not enabled. The `detail` field explains what the operator must do.
      - `unavailable` (503), `timeout` (504), `internal` (500): retry the same request.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Accepted:
    description: The request has been stored and will be processed shortly.
    content:
      application/json:
        schema:
          type: object
          required: [id]
          properties:
            id: {type: string, description: "The `id` of a test event, or the `replayid` of a replay's events."}
