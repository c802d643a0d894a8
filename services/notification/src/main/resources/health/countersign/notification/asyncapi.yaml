# EventDocuments copies the schemas under #/components/schemas from the OpenAPI document.
asyncapi: 3.0.0
info:
  title: Countersign events
  version: "1"
  license: {name: Apache-2.0}
  description: |
    Notifications about changes to cards (patient records), delivered as server-sent events, over a WebSocket or by
    webhook. All three channels carry the same CloudEvents. Delivery is at least once, and the events of each card
    arrive in order. See `/openapi.json` for filters, cursors, errors and the operations that manage webhook
    subscriptions.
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
    description: |
      A stream of server-sent events. The `id` of each event is its cursor, and the message payloads describe the
      event's `data`.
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
        summary: Advances the cursor without a notification. Only streams opened with a ticket receive this event.
        payload: {type: object, maxProperties: 0}

  stream:
    address: /v1/stream
    description: A WebSocket connection with up to 32 subscriptions.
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
              description: |
                The maximum number of notifications that the service sends beyond the last one that you acknowledged.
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
        summary: Reports the status of a subscription, or the result of a message that you sent.
        payload:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [subscribed, unsubscribed, heartbeat, gap, refused, closing]}
            subscription: {type: string}
            cursor: {type: string}
            sequence: {type: string}
            caughtUp:
              type: boolean
              description: For `heartbeat`, whether you have received all notifications from before you subscribed.
            missing: {$ref: "#/components/schemas/Missing"}
            problem:
              type: object
              description: For `refused`, the reason for the rejection, with `code` and `detail`.

  webhook:
    address: null
    description: |
      The URL of a webhook subscription. Deliveries follow Standard Webhooks 1.0.0. Verify the signature against the raw
      bytes of the request body, and respond with a 2xx status within 15 seconds. A 410 response disables the
      subscription. After any other result, the service retries the delivery.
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
          webhook-id: {type: string, description: "The event's `id`, which is the same in every attempt."}
          webhook-timestamp:
            type: string
            pattern: '^[0-9]+$'
            description: The time of this delivery attempt, in seconds since 1970-01-01 UTC.
          webhook-signature:
            description: |
              A space-separated list of base64 signatures. The prefix `v1,` marks an HMAC-SHA256 signature, and the
              prefix `v1a,` marks an Ed25519 signature.
            type: string
