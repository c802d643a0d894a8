Check:
  description: A payer's check. The amounts of its lines add up to its total.
  type: object
  required: [number, date, currency, total, payer, payee, lines]
  properties:
    id: {type: string, format: uuid, readOnly: true}
    received: {type: string, format: date-time, readOnly: true, description: When the check first arrived here.}
    change: {type: string, readOnly: true, description: The change that wrote the current version.}
    number: {type: string, maxLength: 200}
    date: {type: string, format: date}
    currency: {type: string, example: USD}
    total: {type: number}
    payer: {$ref: "#/components/schemas/CheckPayer"}
    payee:
      type: object
      properties:
        npi: {type: string}
        name: {type: string}
        member: {$ref: "#/components/schemas/OrganizationId"}
        office: {$ref: "#/components/schemas/OrganizationId"}
        site:
          description: The site of this organization that the check pays. Of the sites, only it finds the check.
          $ref: "#/components/schemas/ParticipantId"
    segments: {type: array, items: {type: string}, description: "The heading of the 835, without bank data."}
    lines:
      type: array
      maxItems: 20000
      items:
        type: object
        required: [kind, amount]
        properties:
          line: {type: integer, readOnly: true}
          status: {type: string, enum: [matched, unmatched, assigned, erased], readOnly: true}
          assignment: {$ref: "#/components/schemas/CheckAssignment"}
          kind: {type: string, enum: [claim, adjustment]}
          amount: {type: number, description: The line's effect on the total.}
          charge: {type: number, description: Required for a claim.}
          number: {type: string, description: The provider's claim number (CLP01).}
          patient: {$ref: "#/components/schemas/CheckPatient"}
          response: {type: string, format: uuid, description: The id of the ClaimResponse that the payer writes for the line.}
          adjustments:
            type: array
            items:
              type: object
              required: [amount]
              properties: {group: {type: string}, reason: {type: string}, amount: {type: number}}
          reason: {type: string, description: The reason code of a provider-level adjustment.}
          reference: {type: string, description: The reference of a provider-level adjustment.}
          segments: {type: array, items: {type: string}}

CheckPayer:
  description: The payer of a check.
  type: object
  properties:
    id: {type: string}
    name: {type: string}
    member: {$ref: "#/components/schemas/OrganizationId"}

CheckPatient:
  description: The patient of a claim, as the payer states it.
  type: object
  properties: {family: {type: string}, given: {type: string}, memberId: {type: string}}

CheckAssignment:
  description: The destination of an assigned amount. At least one field is required.
  type: object
  properties:
    claim: {type: string, example: Claim/17}
    note: {type: string, maxLength: 2000, description: The payer can read the note.}

Checks:
  description: A page of checks.
  type: object
  required: [checks]
  properties:
    next: {type: string, description: The value of `after` for the next page.}
    checks: {type: array, items: {$ref: "#/components/schemas/Check"}}

UnmatchedAmounts:
  description: A page of the lines that are neither matched nor assigned.
  type: object
  required: [amounts]
  properties:
    next: {type: string, description: The value of `after` for the next page.}
    amounts:
      type: array
      items:
        type: object
        required: [check, checkNumber, date, payer, currency, line, kind, amount]
        properties:
          check: {type: string, format: uuid}
          checkNumber: {type: string}
          date: {type: string, format: date}
          payer: {$ref: "#/components/schemas/CheckPayer"}
          currency: {type: string}
          line: {type: integer}
          kind: {type: string, enum: [claim, adjustment]}
          amount: {type: number}
          charge: {type: number}
          number: {type: string}
          patient: {$ref: "#/components/schemas/CheckPatient"}
          reason: {type: string}
          reference: {type: string}
