openapi: 3.1.1
info:
  title: Countersign notifications
  version: "1"
  license: {name: Apache-2.0, identifier: Apache-2.0}
  description: |
    Tells you what happens to changes of patients' cards as it happens: submitted, approved, committed and so on. You
    get notifications about changes that your organization wrote, may read or has to approve. They have codes, ids and
    signatures, but no patient data: read that at your organization's service.

    **Authentication.** Send a bearer token of an organization that is a member of the consortium. A browser's
    `EventSource` and `WebSocket` cannot send headers: get a ticket, and put it into the address.

    **Cursors.** Each notification comes with a cursor. Keep the last one. If the connection breaks, connect again with
    it, to any replica of the service, and the stream continues where it ended. A notification can then come twice, with
    the same `id`, but none is missing.

    **Errors** are `application/problem+json` (RFC 9457). The meaning of a `code` never changes. If `retryable` is true,
    send the same request again.
servers: [{url: /, description: This service}]
tags:
  - {name: Streams, description: Notifications about changes.}
  - {name: Webhooks, description: "The same notifications, posted to your endpoint. `/asyncapi.json` describes them."}
  - {name: Consortium, description: "Its members, their policies, and the meaning of codes."}

webhooks:
  delivery:
    post:
      operationId: receiveEvent
      tags: [Webhooks]
      summary: What your endpoint gets
      description: Verify the body's bytes as they came, with a library of Standard Webhooks.
      parameters:
        - {name: webhook-id, in: header, required: true, description: The event's `id`., schema: {type: string}}
        - {name: webhook-timestamp, in: header, required: true, description: Of this attempt., schema: {type: string}}
        - {name: webhook-signature, in: header, required: true, description: "`v1` and `v1a`.", schema: {type: string}}
      requestBody:
        required: true
        content:
          application/cloudevents+json:
            schema:
              oneOf: [$ref: "#/components/schemas/Notification", $ref: "#/components/schemas/Announcement"]
      responses:
        "2XX": {description: It is delivered.}
        "410": {description: The subscription is disabled.}
        default: {description: "It is tried again, not before `Retry-After`. Redirects are not followed."}

paths:
  /v1/events:
    get:
      operationId: listenToEvents
      tags: [Streams]
      summary: Listen with server-sent events
      description: |
        Opens a stream that does not end by itself. Its events are:

        - `notification`: the data is a notification
        - `gap`: notifications are missing, because the event log no longer has their records; `missing` in the data
          names the topic, lane and offsets. Read the cards at your organization's service.
        - `cursor`: only a newer cursor, without data for you

        The `id` of each event is its cursor. `EventSource` sends the last one by itself when it reconnects.
      security: [{token: ["cards:read"]}, {ticket: []}]
      parameters:
        - $ref: "#/components/parameters/Types"
        - $ref: "#/components/parameters/Sections"
        - $ref: "#/components/parameters/Organizations"
        - $ref: "#/components/parameters/Cards"
        - $ref: "#/components/parameters/Own"
        - $ref: "#/components/parameters/Cursor"
        - name: Last-Event-ID
          in: header
          description: The `id` of the last event that you received. It is used instead of `cursor`.
          schema: {type: string}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The stream. The schema is that of the data of `notification`, which is JSON on one line.
          content: {text/event-stream: {schema: {$ref: "#/components/schemas/Notification"}}}
        "400": {$ref: "#/components/responses/Unsatisfiable"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        "410":
          description: |
            `cursor-expired`: the notifications after this cursor have been deleted. Read the cards at your
            organization's service, and continue from the oldest cursor, which `detail` has.
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        default: {$ref: "#/components/responses/Problem"}

  /v1/stream:
    get:
      operationId: openSocket
      tags: [Streams]
      summary: Listen with a websocket
      description: |
        Opens a websocket with up to 32 subscriptions, each with its own filter. With a filter or a cursor in the
        address, the first subscription, `default`, begins at once. All messages are JSON objects.

        You send:

        - `{"type": "subscribe", "id": "a", "filter": {"types": ["committed"], "own": true}, "cursor": "…", "window":
          1000}`: begins a subscription. Only `type` is required; without `id` it is `default`. The fields of `filter`
          are those of the query, with lists instead of commas. With `window` (1 to 10,000), the service sends at most
          that many notifications after the last one that you acknowledged.
        - `{"type": "ack", "id": "a", "cursor": "…"}`: acknowledges all notifications up to this cursor.
        - `{"type": "unsubscribe", "id": "a"}`: ends a subscription.

        The service sends messages with a `type`, the id of the `subscription` and its `cursor`:

        - `event`: a notification, under `event`
        - `gap`: notifications are missing; `missing` is the same as at `/v1/events`
        - `heartbeat`: sent regularly, so that you notice a broken connection. One with `"caughtUp": true` says that you
          have received everything that happened before you subscribed.
        - `subscribed`, `unsubscribed`: the answers to your messages
        - `refused`: your message had no effect; `problem` says why. It has a `cursor` only if yours is too old: the
          oldest one.
        - `closing`: you are too slow, and the connection is about to be closed

        The service closes the websocket with one of these codes:

        - 1001: the service stops, or the event log is unavailable. Connect again with your last cursor.
        - 1013: you are too slow. Connect again with your last cursor.
        - 4401: there is no valid token or ticket, or the session is too old. Connect again with a new one.
        - 4403: your organization is not a member of the consortium, or the token lacks the scope `cards:read`.
        - 4410: the notifications after your cursor have been deleted.
      security: [{token: ["cards:read"]}, {ticket: []}]
      parameters:
        - $ref: "#/components/parameters/Types"
        - $ref: "#/components/parameters/Sections"
        - $ref: "#/components/parameters/Organizations"
        - $ref: "#/components/parameters/Cards"
        - $ref: "#/components/parameters/Own"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/Purpose"
      responses:
        "101": {description: The connection is now a websocket.}
        "400": {$ref: "#/components/responses/Malformed"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/tickets:
    post:
      operationId: issueTicket
      tags: [Streams]
      summary: Get a ticket that opens a stream
      description: |
        Returns a ticket for browsers, which cannot send a token when they open a stream. Put it into the address, as
        `?ticket=`. It opens one stream, within 30 seconds. The stream is recorded with the `X-Purpose-Of-Use` of this
        request.
      security: [{token: ["cards:read"]}]
      parameters: [$ref: "#/components/parameters/Purpose"]
      responses:
        "201":
          description: The ticket.
          content: {application/json: {schema: {$ref: "#/components/schemas/Ticket"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/trace/{anything}:
    get:
      operationId: trace
      tags: [Streams]
      summary: Find out who was told of a change
      description: |
        Returns the notifications about a change, or about all changes of a transaction, and the organizations that
        received each. It looks at the latest notifications only, 50,000 unless this service is set up otherwise. Your
        organization's service answers the same path for changes of any age, and also finds them by business numbers and
        by ids of FHIR. The request is recorded as a read.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: anything
          in: path
          required: true
          description: The id of a change or of a transaction.
          schema: {type: string, minLength: 1}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: The notifications.
          content: {application/json: {schema: {$ref: "#/components/schemas/Trace"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/reads:
    get:
      operationId: listListeners
      tags: [Streams]
      summary: List who subscribed to a card
      description: |
        Returns all subscriptions of people and programs of your organization that cover the card, the oldest first.
        This request is recorded, too.
      security: [{token: ["cards:read"]}]
      parameters:
        - name: card
          in: query
          required: true
          description: The id of the card.
          schema: {$ref: "#/components/schemas/CardId"}
        - name: after
          in: query
          description: Return only rows after the one with this `number`. The address in `Link` has it.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
        - $ref: "#/components/parameters/Purpose"
      responses:
        "200":
          description: A page of at most 1,000 rows.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/ReadList"}}}
        "400": {$ref: "#/components/responses/Malformed"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /v1/subscriptions:
    post:
      operationId: createSubscription
      tags: [Webhooks]
      summary: Subscribe an endpoint
      description: |
        Notifications are posted to the URL from then on, signed as Standard Webhooks has it. Without `secret`, one is
        made. Keep it: no other answer shows it. The subscription is recorded as a read.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      parameters:
        - name: Idempotency-Key
          in: header
          description: With the same key and body, a request gets the subscription that it made, while that exists.
          schema: {type: string, pattern: '^[!-~]{1,255}$'}
        - $ref: "#/components/parameters/Purpose"
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/NewSubscription"}}}
      responses:
        "201":
          description: The subscription, with its secret.
          headers: {Location: {description: Its path., schema: {type: string}}}
          content: {application/json: {schema: {$ref: "#/components/schemas/CreatedSubscription"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}
    get:
      operationId: listSubscriptions
      tags: [Webhooks]
      summary: List your organization's subscriptions
      description: |
        Returns all of them, whoever made them.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      responses:
        "200":
          description: The subscriptions.
          content: {application/json: {schema: {$ref: "#/components/schemas/SubscriptionList"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/subscriptions/{id}:
    parameters: [$ref: "#/components/parameters/SubscriptionId"]
    get:
      operationId: readSubscription
      tags: [Webhooks]
      summary: Read a subscription
      description: |
        Returns whether it is active, and how many deliveries wait.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      responses:
        "200":
          description: The subscription.
          content: {application/json: {schema: {$ref: "#/components/schemas/Subscription"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}
    delete:
      operationId: deleteSubscription
      tags: [Webhooks]
      summary: Delete a subscription
      description: |
        Its pending deliveries and its log are deleted with it.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      responses:
        "204": {description: It is deleted.}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/subscriptions/{id}/endpoint:
    parameters: [$ref: "#/components/parameters/SubscriptionId"]
    put:
      operationId: moveSubscription
      tags: [Webhooks]
      summary: Change its URLs
      description: |
        Pending deliveries go to the new URL. Resume the subscription to have those that failed tried at once.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Endpoint"}}}
      responses:
        "200":
          description: The subscription.
          content: {application/json: {schema: {$ref: "#/components/schemas/Subscription"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/subscriptions/{id}/secrets:
    parameters: [$ref: "#/components/parameters/SubscriptionId"]
    post:
      operationId: rotateSecret
      tags: [Webhooks]
      summary: Replace its secret and key
      description: |
        For 24 hours, deliveries are signed with the old ones, too: with the last four at most. Without `secret`, one
        is made.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      requestBody:
        required: false
        content: {application/json: {schema: {$ref: "#/components/schemas/NewSecret"}}}
      responses:
        "201":
          description: The new ones.
          content: {application/json: {schema: {$ref: "#/components/schemas/Keys"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/subscriptions/{id}/deliveries:
    parameters: [$ref: "#/components/parameters/SubscriptionId"]
    get:
      operationId: listDeliveries
      tags: [Webhooks]
      summary: Read its delivery log
      description: |
        Returns all pending deliveries and the last 1,000 that have ended, the newest first.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      parameters:
        - name: state
          in: query
          description: Return only those that are pending, or only those that are not.
          schema: {type: string, enum: [all, pending, ended], default: all}
        - name: before
          in: query
          description: Return only those with a smaller `number`. The address in `Link` has it.
          schema: {type: string, pattern: '^[0-9]{1,18}$'}
      responses:
        "200":
          description: A page of at most 100.
          headers: {Link: {$ref: "#/components/headers/Link"}}
          content: {application/json: {schema: {$ref: "#/components/schemas/DeliveryList"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/subscriptions/{id}/test:
    parameters: [$ref: "#/components/parameters/SubscriptionId"]
    post:
      operationId: sendTestEvent
      tags: [Webhooks]
      summary: Send a test event
      description: |
        Posts one event `health.countersign.test.v1`, also while the subscription is disabled. It is tried once; the
        delivery log has the answer.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/subscriptions/{id}/resume:
    parameters: [$ref: "#/components/parameters/SubscriptionId"]
    post:
      operationId: resumeSubscription
      tags: [Webhooks]
      summary: Resume it
      description: |
        A disabled subscription goes on where it was. Deliveries that have failed are tried at once, and have all their
        retries again.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/subscriptions/{id}/replays:
    parameters: [$ref: "#/components/parameters/SubscriptionId"]
    post:
      operationId: replayNotifications
      tags: [Webhooks]
      summary: Send the notifications of a time again
      description: |
        They match the filter, and come between the new ones: with their own `id`, a new `sequence`, and `replayid`.
        Steps of changes that were submitted more than an hour before `from` may be left out.
      security: [{token: ["cards:read", "subscriptions:write"]}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Range"}}}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/WebhookProblem"}

  /v1/consortium:
    get:
      operationId: readConsortium
      tags: [Consortium]
      summary: Read the consortium's members and policies
      description: |
        Returns the members of the consortium, who may read, write and approve each section, and a sentence for each
        code that notifications can have. All that is of the version in force. It also says who has left, and which
        amendments wait for whose signature.
      security: [{token: []}]
      responses:
        "200":
          description: The consortium.
          content: {application/json: {schema: {$ref: "#/components/schemas/Consortium"}}}
        "401": {$ref: "#/components/responses/Unauthenticated"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
