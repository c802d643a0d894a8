# The schemas under #/components/schemas are those of the OpenAPI document: EventDocuments adds them.
asyncapi: 3.0.0
info:
  title: Countersign events
  version: "1"
  license: {name: Apache-2.0}
  description: |
    What happens to changes of patients' cards, by server-sent events, websocket and webhook. All three carry the same
    CloudEvents, at least once and in order within a card. `/openapi.json` has filters, cursors, errors, and the routes
    that make a webhook's subscription.
defaultContentType: application/json
servers:
  https:
    host: "{host}"
    protocol: https
    variables: {host: {description: The host of this service.}}
    security: [$ref: "#/components/securitySchemes/token", $ref: "#/components/securitySchemes/ticket"]
  wss:
    host: "{host}"
    protocol: wss
    variables: {host: {description: The host of this service.}}
    security: [$ref: "#/components/securitySchemes/token", $ref: "#/components/securitySchemes/ticket"]
  endpoint:
    host: "{host}"
    protocol: https
    variables: {host: {description: The host in the URL of your subscription.}}

channels:
  events:
    address: /v1/events
    description: Server-sent events. The `id` of each is its cursor; the payloads are their `data`.
    servers: [$ref: "#/servers/https"]
    messages:
      notification:
        name: notification
        payload: {$ref: "#/components/schemas/Notification"}
      gap:
        name: gap
        payload:
          type: object
          required: [missing]
          properties:
            missing: {$ref: "#/components/schemas/Missing"}
      cursor:
        name: cursor
        summary: Only a newer cursor, in streams that a ticket opened.
        payload: {type: object, maxProperties: 0}

  stream:
    address: /v1/stream
    description: A websocket with up to 32 subscriptions.
    servers: [$ref: "#/servers/wss"]
    messages:
      subscribe:
        payload:
          type: object
          required: [type]
          properties:
            type: {type: string, const: subscribe}
            id: {type: string, default: default}
            filter: {$ref: "#/components/schemas/Filter"}
            cursor: {type: string, default: now}
            window:
              description: At most so many notifications are sent after the last that you acknowledged.
              type: integer
              minimum: 1
              maximum: 10000
      ack:
        payload:
          type: object
          required: [type, cursor]
          properties:
            type: {type: string, const: ack}
            id: {type: string, default: default}
            cursor: {type: string}
      unsubscribe:
        payload:
          type: object
          required: [type]
          properties:
            type: {type: string, const: unsubscribe}
            id: {type: string, default: default}
      event:
        payload:
          type: object
          required: [type, subscription, cursor, event]
          properties:
            type: {type: string, const: event}
            subscription: {type: string}
            cursor: {type: string}
            event: {$ref: "#/components/schemas/Notification"}
      status:
        summary: Where a subscription is, or what became of your message.
        payload:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [subscribed, unsubscribed, heartbeat, gap, refused, closing]}
            subscription: {type: string}
            cursor: {type: string}
            sequence: {type: string}
            caughtUp: {type: boolean, description: "With `heartbeat`: you have everything from before you subscribed."}
            missing: {$ref: "#/components/schemas/Missing"}
            problem: {type: object, description: "With `refused`: why, with `code` and `detail`."}

  webhook:
    address: null
    description: |
      The URL of a subscription, by Standard Webhooks 1.0.0. Verify the body's bytes as they came, and answer with 2xx
      within 15 seconds. 410 disables the subscription; anything else is tried again.
    servers: [$ref: "#/servers/endpoint"]
    messages:
      delivery:
        traits: [$ref: "#/components/messageTraits/signed"]
        payload: {$ref: "#/components/schemas/Notification"}
      announcement:
        traits: [$ref: "#/components/messageTraits/signed"]
        payload: {$ref: "#/components/schemas/Announcement"}

operations:
  sendEvents:
    action: send
    channel: {$ref: "#/channels/events"}
  sendOnSocket:
    action: send
    channel: {$ref: "#/channels/stream"}
    messages: [$ref: "#/channels/stream/messages/event", $ref: "#/channels/stream/messages/status"]
  receiveOnSocket:
    action: receive
    channel: {$ref: "#/channels/stream"}
    messages:
      - $ref: "#/channels/stream/messages/subscribe"
      - $ref: "#/channels/stream/messages/ack"
      - $ref: "#/channels/stream/messages/unsubscribe"
  sendWebhook:
    action: send
    channel: {$ref: "#/channels/webhook"}
    bindings: {http: {method: POST}}

components:
  securitySchemes:
    token: {type: http, scheme: bearer, bearerFormat: JWT}
    ticket: {type: httpApiKey, in: query, name: ticket}
  messageTraits:
    signed:
      contentType: application/cloudevents+json
      headers:
        type: object
        required: [webhook-id, webhook-timestamp, webhook-signature]
        properties:
          webhook-id: {type: string, description: "The event's `id`, the same in every attempt."}
          webhook-timestamp: {type: string, pattern: '^[0-9]+$', description: "Of this attempt, in seconds since 1970."}
          webhook-signature:
            description: "Signatures with blanks between them: `v1,` HMAC-SHA256 and `v1a,` Ed25519, in base64."
            type: string
