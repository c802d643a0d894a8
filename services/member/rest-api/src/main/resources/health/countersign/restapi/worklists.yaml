FailedChanges:
  description: A page of the organization's rejected and expired changes, newest first.
  type: object
  required: [changes]
  properties:
    next: {type: string, description: The value of `after` for the next page.}
    changes:
      type: array
      items:
        allOf: [$ref: "#/components/schemas/Report"]
        type: object
        required: [patient]
        properties:
          patient: {type: string, description: The patient's name. It is empty if the card has no readable name.}

GatewayMessage:
  description: The status of a message in the gateway's journal. An erased message has only the required fields.
  type: object
  required: [id, place, format, state, received, changed, tries, erased]
  properties:
    id: {type: string}
    place: {type: integer, description: The message's position in the journal.}
    format: {type: string, description: "The name of an endpoint or feed, or `x12`, `x12-payer` or `cda`."}
    state: {type: string, enum: [queued, waiting, refused, rejected, delivered, discarded]}
    received: {type: string, format: date-time}
    changed: {type: string, format: date-time}
    tries: {type: integer, description: The number of delivery attempts.}
    erased: {type: boolean}
    type: {type: string, example: ORU^R01}
    numbers: {type: array, items: {type: string}, description: The control ids or claim numbers.}
    patients: {type: array, items: {type: string}, description: The keys by which the gateway orders a patient's messages.}
    reason: {type: string, description: Why the message waits or was not delivered.}
    entries: {type: array, items: {type: string}, description: The resource versions that the message wrote.}
    warnings: {type: array, items: {type: string}, description: "All warnings, including routine notes."}
    attention: {type: array, items: {type: string}, description: "The warnings that a person should look at. A list has only a note in place of clinical warnings."}
    needsReview: {type: boolean, description: Present if the message is delivered and nobody has reviewed those warnings.}
    assignable: {type: boolean, description: Present if the message is a document that a person can assign to a patient.}
    heldBackBy: {type: string, description: The id of an earlier message that blocks this one.}
    withheld: {type: string, description: Present if patient data is omitted because the read could not be audited.}
    history:
      type: array
      items:
        type: object
        properties:
          at: {type: string, format: date-time}
          action: {type: string}
          by: {type: string}
          patient: {type: string, description: The id of the Patient to which the document was assigned.}

GatewayMessagePatients:
  description: The patients that a message is about.
  type: object
  required: [identifiers, patients]
  properties:
    identifiers: {type: array, items: {type: string}, description: "The message's patient identifiers, as `system|value`."}
    patients: {type: array, items: {type: string}, description: The ids of the Patients that an X12 message matches.}

GatewayMessages:
  description: A page of up to 100 messages, oldest first.
  type: object
  required: [messages]
  properties:
    total: {type: integer, description: The number of messages on all pages. Absent in a search by `number`.}
    unreviewed: {type: integer, description: "The number of delivered messages that await a review, whatever the filter."}
    incomplete: {type: string, description: The reason why a search by `number` may have missed messages.}
    messages: {type: array, items: {$ref: "#/components/schemas/GatewayMessage"}}

ImportGaps:
  description: Clinical entries that were not stored on a card.
  type: object
  required: [gaps]
  properties:
    gaps:
      type: array
      items:
        type: object
        required: [id, origin, type, title, confidential]
        properties:
          id: {type: string, pattern: '^[0-9a-f]{64}$', description: A hash of the entry's identity in its source.}
          origin: {type: string, pattern: '^[0-9a-f]{64}$', description: A hash of the entry's content.}
          type: {type: string, description: "The resource type, or an empty string."}
          title: {type: string, description: A description for staff. It is truncated to 500 characters.}
          confidential: {type: boolean, description: Whether to hide the gap from guardians.}

ImportGapDismissal:
  description: The notices to dismiss.
  type: object
  required: [gaps]
  properties:
    gaps: {type: array, items: {type: string, pattern: '^[0-9a-f]{64}$'}, description: The `gap` of each flag.}

MessageGaps:
  description: The clinical entries of a gateway message that were not stored.
  type: object
  required: [message, identifiers, changes, gaps]
  properties:
    message: {type: string, description: The id of the message.}
    identifiers: {type: array, items: {type: string}, description: "The patient identifiers, as `system|value`."}
    changes: {type: array, items: {$ref: "#/components/schemas/ChangeId"}}
    gaps:
      type: array
      items:
        type: object
        required: [type, title]
        properties:
          type: {type: string, description: "The resource type, or an empty string."}
          title: {type: string}
