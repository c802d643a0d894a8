LookupRequest:
  type: object
  required: [reason]
  additionalProperties: false
  properties:
    reason: {type: string, minLength: 3, maxLength: 190, example: was treated there in May}
    members:
      description: The members to ask. The default is all members that register patients.
      type: array
      minItems: 1
      items: {$ref: "#/components/schemas/OrganizationId"}

LookupOutcome:
  type: object
  required: [matches, unanswered]
  properties:
    matches: {type: integer, description: The number of other cards that await an admission or a decision.}
    unanswered:
      description: The members that did not respond, and may hold further cards.
      type: array
      items: {$ref: "#/components/schemas/OrganizationId"}

TreatmentQuery:
  description: A provider's description of a patient whom it has registered.
  type: object
  required: [card, query, memberIds]
  properties:
    card: {$ref: "#/components/schemas/CardId"}
    query:
      type: object
      required: [patient, reason]
      properties:
        patient: {type: object, description: A FHIR Patient with a full name and birth date.}
        reason: {type: string, minLength: 1, maxLength: 190}
    site: {type: string, description: "The requester's site that has registered the patient, such as `hospital-a/south`."}
    memberIds:
      description: The patient's member ids, each as `payer|id`.
      type: array
      maxItems: 50
      items: {type: string}
    confirmed: {type: boolean, description: "For an admission, whether a person has confirmed the match."}
    consent: {type: boolean, description: "For an admission, whether that person attests the patient's consent."}

TreatmentMatches:
  type: object
  required: [matches]
  properties:
    matches:
      type: array
      items:
        type: object
        required: [card, certain, score, evidence]
        properties:
          card: {$ref: "#/components/schemas/CardId"}
          certain: {type: boolean, description: Whether the match needs no decision by a person.}
          score: {type: number, minimum: 0, maximum: 1}
          evidence: {type: array, items: {type: string}, description: The kinds of agreement and difference.}

UnrelatedParties:
  type: object
  required: [cards]
  properties:
    next: {$ref: "#/components/schemas/CardId"}
    cards:
      type: array
      items:
        type: object
        required: [card, parties, unrelated]
        properties:
          card: {$ref: "#/components/schemas/CardId"}
          parties: {type: array, items: {$ref: "#/components/schemas/OrganizationId"}}
          unrelated: {type: array, items: {$ref: "#/components/schemas/OrganizationId"}}
