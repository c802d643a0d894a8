Authorizations:
  description: A list of prior authorizations.
  type: object
  required: [authorizations]
  properties:
    next: {type: string, description: An opaque cursor. Send it as `after` to get the next page.}
    authorizations: {type: array, items: {$ref: "#/components/schemas/Authorization"}}

AuthorizationState:
  description: The state of a prior authorization, or of one of its items.
  type: string
  enum: [requested, pended, approved, modified, denied, answered, rejected, canceled]

Authorization:
  description: A request with its updates and decisions. The lists across patients omit `items`, `timeline` and `flags`.
  type: object
  required: [id, card, entry, request, author, payerMember, state, outcome, urgent, requested, due, findings, incomplete]
  properties:
    id: {type: string, description: The FHIR id of the first request's Claim.}
    card: {$ref: "#/components/schemas/CardId"}
    entry: {type: string, description: The id of the first request on its card.}
    patient: {type: string, description: The patient's name.}
    request: {type: string, description: "The latest request, to which a decision refers.", example: Claim/17}
    identifier: {type: string, description: The sender's identifier of the first request.}
    author: {$ref: "#/components/schemas/OrganizationId"}
    provider: {type: string, description: The name or else the identifier of the request's provider. It can be empty.}
    payer: {type: string, description: The payer's name.}
    payerMember: {type: string, description: The member that decides.}
    services: {type: array, items: {type: string}, description: The requested codes or ranges of codes.}
    numbers: {type: array, items: {type: string}, description: The authorization numbers that the payer has issued.}
    urgent: {type: boolean}
    state: {$ref: "#/components/schemas/AuthorizationState"}
    outcome:
      description: The figure of the yearly report that counts this authorization.
      type: string
      enum: [open, approved, modified, denied, answered, canceled]
    deniedItems: {type: integer, description: The number of items that are denied.}
    requested: {type: string, format: date-time, description: The time of the first request.}
    started: {type: string, format: date-time, description: The time of the request or update that set the deadline.}
    due: {type: string, format: date-time}
    decided: {type: string, format: date-time}
    elapsedSeconds: {type: integer, description: The time from `started` to `decided`.}
    extended: {type: boolean, description: Whether the payer has extended the deadline.}
    overdue: {type: boolean, description: Whether an item is open after its deadline.}
    late: {type: boolean, description: "Whether an item is overdue, or was decided after its deadline."}
    timesConfirmed: {type: boolean, description: Whether the other side has confirmed each stated time.}
    findings: {$ref: "#/components/schemas/AuthorizationFindings"}
    confidential: {type: boolean}
    incomplete: {type: boolean, description: "Whether missing, hidden, erased or blocked entries could make it wrong."}
    items: {type: array, items: {$ref: "#/components/schemas/AuthorizationItem"}}
    timeline: {type: array, items: {$ref: "#/components/schemas/AuthorizationStep"}}
    flags: {$ref: "#/components/schemas/AuthorizationFlags"}

AuthorizationItem:
  description: A requested item with its latest decision.
  type: object
  required: [sequence, state, approved, approvedEarlier, reasons]
  properties:
    sequence: {type: integer}
    state: {$ref: "#/components/schemas/AuthorizationState"}
    code: {type: string}
    display: {type: string}
    quantity: {type: number, description: The requested quantity.}
    number: {type: string, description: The authorization number.}
    reasons: {type: array, items: {type: string}}
    approvedEarlier:
      type: boolean
      description: Whether `approved` and `number` are those of an earlier form of the item, whose approval is still valid.
    approved:
      type: array
      items:
        type: object
        properties:
          code: {type: string, description: "A code, or a range such as 72141-72158."}
          quantity: {type: number}
          start: {type: string}
          end: {type: string}

AuthorizationStep:
  description: An entry in the history of an authorization. The change, the signers and the time are its first version's.
  type: object
  required: [kind, source, card, entry, change, author, approvers, remarks, time]
  properties:
    kind: {type: string, enum: [request, update, cancellation, decision, bill, denial]}
    source: {type: string, example: ClaimResponse/17}
    card: {$ref: "#/components/schemas/CardId"}
    entry: {type: string, description: The id of the entry on its card.}
    change: {$ref: "#/components/schemas/ChangeId"}
    author: {$ref: "#/components/schemas/OrganizationId"}
    approvers: {type: array, items: {$ref: "#/components/schemas/OrganizationId"}}
    remarks: {type: array, items: {type: string}, description: The codes of the approvers' remarks.}
    time: {type: string, format: date-time, description: "The stated time if it is confirmed, or else the time of arrival."}
    stated: {type: string, description: The value of `created`.}
    confirmed: {type: boolean, description: Missing for a bill and a denial.}
    state: {$ref: "#/components/schemas/AuthorizationState"}
    number: {type: string, description: The first identifier of a bill.}
    extension:
      description: The extension of the deadline that this decision has made.
      type: object
      properties:
        days: {type: integer}
        reason: {type: string}

AuthorizationFindings:
  description: The current results of checking bills and denials against the prior authorizations.
  type: array
  items: {type: string, enum: [authorization-exceeded, authorization-ignored]}

AuthorizationApprovals:
  description: The billed items that a prior authorization covers.
  type: array
  items:
    type: object
    required: [item, authorization, cause, number]
    properties:
      item: {type: integer, description: The sequence number of the bill's item.}
      authorization: {type: string, description: The id of the authorization.}
      cause: {type: string, enum: [approved, approved-in-general, number-omitted]}
      number: {type: string, description: The authorization number. It can be empty.}

AuthorizationFlags:
  description: The billed items that have a finding.
  type: array
  items:
    type: object
    required: [code, cause, detail, authorization, claim, item]
    properties:
      code: {type: string, enum: [authorization-exceeded, authorization-ignored]}
      cause: {type: string, example: quantity}
      detail: {type: string, description: An explanation in English.}
      authorization: {type: string, description: The id of the authorization.}
      claim: {type: string, example: Claim/18}
      item: {type: integer, description: The sequence number of the bill's item.}
      response: {type: string, description: The denial., example: ClaimResponse/18}
      reason: {type: string, description: The denial's claim adjustment reason code.}

AuthorizationReport:
  description: The figures of each payer that has received a request in the year.
  type: object
  required: [year, payers]
  properties:
    year: {type: integer}
    payers:
      type: array
      items:
        type: object
        required: [payerMember, standard, urgent]
        properties:
          payerMember: {type: string}
          standard: {$ref: "#/components/schemas/AuthorizationFigures"}
          urgent: {$ref: "#/components/schemas/AuthorizationFigures"}

AuthorizationFigures:
  description: Numbers of authorizations. The six outcomes add up to `requested`.
  type: object
  properties:
    requested: {type: integer}
    approved: {type: integer}
    modified: {type: integer}
    denied: {type: integer}
    answered: {type: integer}
    canceled: {type: integer}
    open: {type: integer}
    extended: {type: integer}
    approvedAfterExtension: {type: integer}
    late: {type: integer}
    incomplete: {type: integer}
    meanSeconds: {type: integer, description: The mean of `elapsedSeconds`. Missing if nothing is decided.}
    medianSeconds: {type: integer, description: The median of `elapsedSeconds`. Missing if nothing is decided.}
