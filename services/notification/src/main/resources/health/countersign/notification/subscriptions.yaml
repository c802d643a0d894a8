Filter:
  description: What you want to hear of. A notification must match one value of each field that you give.
  type: object
  properties:
    types: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Step"}}
    sections: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/Section"}}
    organizations:
      description: Authors of changes, and organizations that answer them.
      type: array
      minItems: 1
      maxItems: 1000
      items: {$ref: "#/components/schemas/OrganizationId"}
    cards: {type: array, minItems: 1, maxItems: 1000, items: {$ref: "#/components/schemas/CardId"}}
    own: {type: boolean, description: Only changes that your own organization made.}
Endpoint:
  type: object
  required: [url]
  properties:
    url:
      description: |
        Where events are posted: `https` and a public address, or any address in a network that the operator allows.
      type: string
      format: uri
      maxLength: 2000
      example: https://events.hospital-a.example/countersign
    noticeUrl:
      description: Where an event `disabled` is posted if the subscription is disabled. The same rules hold.
      type: string
      format: uri
      maxLength: 2000
Secret:
  description: "`whsec_`, then 24 to 64 random bytes in base64. It is the key of the signatures `v1`."
  type: string
  pattern: '^whsec_[A-Za-z0-9+/]+=*$'
PublicKey:
  description: "`whpk_`, then an Ed25519 key in base64. It verifies the signatures `v1a`."
  type: string
NewSubscription:
  allOf: [$ref: "#/components/schemas/Endpoint"]
  properties:
    filter: {$ref: "#/components/schemas/Filter"}
    cursor:
      description: "Where it begins, as for a stream: a cursor, `now`, `recent`, `start`, or a time."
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
    createdBy: {type: string, description: The `sub` of the token that made it.}
    publicKey: {$ref: "#/components/schemas/PublicKey"}
    status: {type: string, enum: [active, disabled]}
    disabled:
      type: object
      required: [reason, at]
      properties:
        reason: {$ref: "#/components/schemas/DisabledReason"}
        at: {type: string, format: date-time}
    pending: {type: integer, description: How many deliveries wait or are under way.}
    replays:
      description: The replay that is being read, then those that wait.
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
    from: {type: string, format: date-time, description: The `time` of the first notification that is wanted.}
    until: {type: string, format: date-time, description: "The first time that is not wanted; the default is now."}
DeliveryList:
  type: object
  required: [deliveries]
  properties:
    deliveries: {type: array, items: {$ref: "#/components/schemas/Delivery"}}
DisabledReason:
  description: |
    - `gone`: the endpoint answered 410
    - `retries-exhausted`: the last retry of a delivery failed
    - `organization-left`: the organization is no longer a member
  type: string
  enum: [gone, retries-exhausted, organization-left]
Delivery:
  type: object
  required: [number, event, state, attempts]
  properties:
    number: {type: integer, description: "Its place in the log, from 1."}
    event:
      description: These fields of the event. Its `id` is the header `webhook-id`.
      type: object
      required: [id, type]
      properties:
        id: {type: string}
        type: {type: string}
        subject: {$ref: "#/components/schemas/CardId"}
        sequence: {type: string}
    state:
      description: |
        - `pending`: it waits, or is under way
        - `delivered`: the endpoint answered with 2xx
        - `failed`: it is not tried again; only a test event or a notice can fail
        - `withheld`: your organization has lost the right to hear of it, or a notice has lost its URL
      type: string
      enum: [pending, delivered, failed, withheld]
    nextAttempt: {type: string, format: date-time, description: "After a failure, unless the subscription is disabled."}
    attempts:
      description: The last ten, the oldest first.
      type: array
      items:
        type: object
        required: [at]
        properties:
          at: {type: string, format: date-time}
          status: {type: integer, description: The status of the answer.}
          error:
            description: Why there was no answer.
            type: string
            enum: [timeout, connection, tls, host-unknown, address-refused]
Announcement:
  description: Something about a subscription itself, as a CloudEvent 1.0. Only webhooks get these.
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
  description: "With `gap`: notifications are missing. Read the cards at your organization's service."
  type: object
  required: [subscription, missing]
  properties:
    subscription: {type: string}
    missing: {$ref: "#/components/schemas/Missing"}
Missing:
  description: The records that the event log no longer has.
  type: array
  items:
    type: object
    required: [topic, lane, from, until]
    properties:
      topic: {type: string}
      lane: {type: integer}
      from: {type: integer, description: The first offset.}
      until: {type: integer, description: The offset after the last.}
Test:
  description: "With `test`: somebody asked for a test event."
  type: object
  required: [subscription]
  properties:
    subscription: {type: string}
Disabled:
  description: "With `disabled`: nothing is delivered until the subscription is resumed."
  type: object
  required: [subscription, reason]
  properties:
    subscription: {type: string}
    reason: {$ref: "#/components/schemas/DisabledReason"}
