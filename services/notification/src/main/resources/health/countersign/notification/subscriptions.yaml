Filter:
  description: |
    Selects the notifications that you receive. A notification must match at least one value in every field that you
    specify.
  type: object
  properties:
    types: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Step"}}
    sections: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Section"}}
    organizations:
      description: |
        Selects the changes that these organizations submitted, and their approvals and refusals of other changes.
      type: array
      minItems: 1
      maxItems: 1000
      items: {$ref: "#/components/schemas/OrganizationId"}
    cards: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/CardId"}}
    own: {type: boolean, description: Selects only the changes that your own organization submitted.}
Endpoint:
  type: object
  required: [url]
  properties:
    url:
      description: |
        The URL to which events are posted. It must be an `https` URL with a public address, or any URL in a network
        that the operator has allowed.
      type: string
      format: uri
      maxLength: 2000
      example: https://events.hospital-a.example/countersign
    noticeUrl:
      description: |
        The URL to which a `disabled` event is posted if the subscription is disabled. The same restrictions apply as
        for `url`.
      type: string
      format: uri
      maxLength: 2000
Secret:
  description: The HMAC key for `v1` signatures. It consists of the prefix `whsec_` and 24 to 64 random bytes in base64.
  type: string
  pattern: '^whsec_[A-Za-z0-9+/]+=*$'
PublicKey:
  description: |
    The public key that verifies `v1a` signatures. It consists of the prefix `whpk_` and an Ed25519 key in base64.
  type: string
NewSubscription:
  allOf: [$ref: "#/components/schemas/Endpoint"]
  properties:
    filter: {$ref: "#/components/schemas/Filter"}
    cursor:
      description: |
        The position at which the subscription starts. As for a stream, the value is a cursor, `now`, `recent`, `start`
        or a time.
      type: string
      default: now
    secret: {$ref: "#/components/schemas/Secret"}
    description: {type: string, maxLength: 200}
Subscription:
  allOf: [$ref: "#/components/schemas/Endpoint"]
  required: [id, description, filter, created, createdBy, publicKey, status, pending, replays]
  properties:
    id: {type: string, format: uuid}
    description: {type: string}
    filter: {$ref: "#/components/schemas/Filter"}
    created: {type: string, format: date-time}
    createdBy: {type: string, description: The `sub` claim of the token that created the subscription.}
    publicKey: {$ref: "#/components/schemas/PublicKey"}
    status: {type: string, enum: [active, disabled]}
    disabled:
      type: object
      required: [reason, at]
      properties:
        reason: {$ref: "#/components/schemas/DisabledReason"}
        at: {type: string, format: date-time}
    pending: {type: integer, description: The number of deliveries that are queued or in progress.}
    replays:
      description: The replay that is in progress, followed by the queued replays.
      type: array
      items:
        type: object
        required: [id, from, until]
        properties:
          id: {type: string}
          from: {type: string, format: date-time}
          until: {type: string, format: date-time}
CreatedSubscription:
  allOf: [$ref: "#/components/schemas/Subscription"]
  required: [secret]
  properties:
    secret: {$ref: "#/components/schemas/Secret"}
SubscriptionList:
  type: object
  required: [subscriptions]
  properties:
    subscriptions: {type: array, items: {$ref: "#/components/schemas/Subscription"}}
NewSecret:
  type: object
  properties:
    secret: {$ref: "#/components/schemas/Secret"}
Keys:
  type: object
  required: [secret, publicKey]
  properties:
    secret: {$ref: "#/components/schemas/Secret"}
    publicKey: {$ref: "#/components/schemas/PublicKey"}
Range:
  type: object
  required: [from]
  properties:
    from:
      type: string
      format: date-time
      description: The start of the range (inclusive), which is compared with each notification's `time`.
    until:
      type: string
      format: date-time
      description: The end of the range (exclusive). The default is the current time.
DeliveryList:
  type: object
  required: [deliveries]
  properties:
    deliveries: {type: array, items: {$ref: "#/components/schemas/Delivery"}}
DisabledReason:
  description: |
    The reason why the subscription was disabled:

    - `gone`: the endpoint responded with 410.
    - `retries-exhausted`: the last retry of a delivery failed.
    - `organization-left`: the organization is no longer a member of the consortium.
  type: string
  enum: [gone, retries-exhausted, organization-left]
Delivery:
  type: object
  required: [number, event, state, attempts]
  properties:
    number: {type: integer, description: "The position of the delivery in the delivery log, starting at 1."}
    event:
      description: Selected fields of the event. The `id` is the value of the `webhook-id` header.
      type: object
      required: [id, type]
      properties:
        id: {type: string}
        type: {type: string}
        subject: {$ref: "#/components/schemas/CardId"}
        sequence: {type: string}
    state:
      description: |
        - `pending`: the delivery is queued or in progress.
        - `delivered`: the endpoint responded with a 2xx status.
        - `failed`: the delivery failed and will not be retried. Only a test event or a `disabled` notice can reach this
          state.
        - `withheld`: the event was not sent, because your organization is no longer authorized to receive it, or
          because it is a `disabled` notice and the subscription no longer has a `noticeUrl`.
      type: string
      enum: [pending, delivered, failed, withheld]
    nextAttempt:
      type: string
      format: date-time
      description: |
        The time of the next attempt. The field is present after a failed attempt, unless the subscription is disabled.
    attempts:
      description: The last ten delivery attempts, oldest first.
      type: array
      items:
        type: object
        required: [at]
        properties:
          at: {type: string, format: date-time}
          status: {type: integer, description: The HTTP status code of the endpoint's response.}
          error:
            description: The reason why the service received no response.
            type: string
            enum: [timeout, connection, tls, host-unknown, address-refused]
Announcement:
  description: An event about the subscription itself, in CloudEvents 1.0 format. Only webhooks receive these events.
  type: object
  required: [specversion, id, source, type, time, datacontenttype, dataschema, data]
  properties:
    specversion: {type: string, const: "1.0"}
    id: {type: string}
    source: {type: string, format: uri}
    type: {type: string, enum: [health.countersign.gap.v1, health.countersign.test.v1, health.countersign.disabled.v1]}
    time: {type: string, format: date-time}
    datacontenttype: {type: string, const: application/json}
    dataschema: {type: string, format: uri}
    data:
      anyOf:
        - $ref: "#/components/schemas/Gap"
        - $ref: "#/components/schemas/Test"
        - $ref: "#/components/schemas/Disabled"
Gap:
  description: |
    The data of a `gap` event, which means that some notifications are missing. To catch up, read the cards from your
    organization's service.
  type: object
  required: [subscription, missing]
  properties:
    subscription: {type: string}
    missing: {$ref: "#/components/schemas/Missing"}
Missing:
  description: The ranges of records that the event log (Kafka) no longer retains.
  type: array
  items:
    type: object
    required: [topic, lane, from, until]
    properties:
      topic: {type: string}
      lane: {type: integer}
      from: {type: integer, description: The offset of the first missing record.}
      until: {type: integer, description: The offset that follows the last missing record.}
Test:
  description: The data of a `test` event, which the service sends on request.
  type: object
  required: [subscription]
  properties:
    subscription: {type: string}
Disabled:
  description: |
    The data of a `disabled` event, which means that no notifications are delivered until the subscription is resumed.
  type: object
  required: [subscription, reason]
  properties:
    subscription: {type: string}
    reason: {$ref: "#/components/schemas/DisabledReason"}
