# Components that the OpenAPI documents of all services share.
securitySchemes:
  token:
    type: http
    scheme: bearer
    bearerFormat: JWT
    description: |
      A JWT from an identity provider that this service trusts. The token must have the scopes that the operation lists.
      It also identifies the organization on whose behalf the caller acts.

headers:
  Link:
    description: The path of the next page, in the format `<…>; rel="next"`. The header is absent on the last page.
    schema: {type: string}
  Retry-After:
    description: The number of seconds to wait before retrying the request.
    schema: {type: integer}

responses:
  Malformed:
    description: |
      `malformed`: the request does not conform to this API specification and must be corrected. The `detail` field
      describes the error, and `violations` gives its location in the request body.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Unauthenticated:
    description: |
      `unauthenticated`: the request has no valid token. Obtain a new token. The service writes the reason for the
      rejection to its log.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Forbidden:
    description: |
      `forbidden`: the token is valid, but it lacks a required scope, or the caller's organization may not perform this
      operation. The `detail` field states which case applies.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}

schemas:
  CardId:
    description: The id of a card (one patient's record). The service assigns the id when the card is opened.
    type: string
    format: uuid
    pattern: '^[0-9a-f-]{36}$'
    example: 0e0a1f6c-2f43-4a0e-9c0f-8f3f6f0a7b11
  ChangeId:
    description: |
      The id of a change, which is a SHA-256 hash. It also identifies the version of each entry that the change wrote.
    type: string
    pattern: '^[0-9a-f]{64}$'
  OrganizationId:
    description: The id of an organization that is a member of the consortium.
    type: string
    pattern: '^[a-z][a-z0-9-]{1,62}$'
    example: hospital-a
  Section:
    description: |
      A part of a card that has its own readers and approvers. The sections are `identity` (the patient's identity),
      `medical`, `billing` (claims and payments), `insurance` (coverage and claim responses) and `consent`. A resource's
      type determines its section.
    type: string
    enum: [identity, medical, billing, insurance, consent]
  Problem:
    description: An error response that explains why a request failed (RFC 9457).
    type: object
    required: [type, title, status, detail, instance, code, violations, retryable, traceId]
    properties:
      type: {type: string, format: uri, description: A URI that identifies the problem type and ends with the `code`.}
      title: {type: string, description: A short summary of the problem type.}
      status: {type: integer, description: The HTTP status code.}
      detail: {type: string, description: An explanation of the error and how to resolve it.}
      instance: {type: string, description: The path of the request.}
      code: {type: string, description: The machine-readable error code.}
      violations:
        description: The invalid parts of the request, if the service can identify them.
        type: array
        items:
          type: object
          required: [pointer, rule]
          properties:
            pointer:
              type: string
              description: A JSON pointer to the invalid value. It is empty if the whole body is invalid.
            rule:
              type: string
              description: |
                The violated rule. `shape` means that the value has the wrong type or format, and `filter` means that no
                notification can match the filter value.
      retryable: {type: boolean, description: Whether the same request may succeed later.}
      traceId: {type: string, description: The id under which the request appears in the service's log.}
