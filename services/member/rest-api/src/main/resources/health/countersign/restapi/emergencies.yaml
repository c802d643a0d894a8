CardEmergencies:
  description: The emergencies in which a card was opened, oldest first.
  type: object
  required: [emergencies]
  properties:
    emergencies:
      type: array
      items:
        type: object
        required: [organization, since, until, active, consent]
        properties:
          organization: {$ref: "#/components/schemas/OrganizationId"}
          since: {type: string, format: date-time}
          until: {type: string, format: date-time, description: The planned end of the access.}
          active: {type: boolean}
          consent: {type: string, description: The id of the Consent on the card.}
          reason: {type: string, description: Present only if this organization can read it in the medical section.}

EmergencyRequest:
  description: A request for emergency access by one of this organization's users.
  type: object
  required: [number, at, subject, card, reason]
  properties:
    number: {type: integer, description: The sequence number of the request in the audit log.}
    at: {type: string, format: date-time}
    subject: {type: string, description: The person who requested access.}
    card: {$ref: "#/components/schemas/CardId"}
    reason: {type: string}
    review:
      type: object
      description: Absent until someone has reviewed the request.
      required: [number, at, subject, note]
      properties:
        number: {type: integer}
        at: {type: string, format: date-time}
        subject: {type: string, description: The reviewer.}
        note: {type: string}
    reads:
      type: array
      description: The accesses to the card and its linked cards. Only `GET /v1/emergencies/{number}` has this field.
      items:
        type: object
        required: [number, at, subject, card, what]
        properties:
          number: {type: integer}
          at: {type: string, format: date-time}
          subject: {type: string}
          card: {$ref: "#/components/schemas/CardId"}
          what: {type: string}
