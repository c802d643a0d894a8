ClaimState:
  description: The state of a claim in its life cycle.
  type: string
  enum: [submitted, rejected, answered, denied, paid-in-part, paid, reversed, voided, replaced]

Receivables:
  description: A page of claims with their amounts.
  type: object
  required: [receivables]
  properties:
    next: {type: string, description: An opaque cursor. Send it as `after` to get the next page.}
    receivables:
      type: array
      items:
        type: object
        required: [card, claim, state, balance, author, date, age, incomplete]
        properties:
          card: {$ref: "#/components/schemas/CardId"}
          patient: {type: string, description: The patient's name.}
          number: {type: string, description: The first identifier of the entry.}
          author: {$ref: "#/components/schemas/OrganizationId"}
          date: {type: string, format: date}
          age: {type: integer, description: The number of days since `date`.}
          incomplete: {type: boolean, description: "Whether missing, hidden or erased entries could make this row wrong."}
          claim: {type: string, example: Claim/17}
          payer: {type: string}
          payerMember: {type: string, description: The member that adjudicates the claim. It is empty if unknown.}
          state: {$ref: "#/components/schemas/ClaimState"}
          lists: {type: array, items: {type: string}, description: The lists that include the claim.}
          currency: {type: string}
          charge: {type: number, description: Missing if the claim states no amount. The balance is then zero.}
          paid: {type: number}
          writtenOff: {type: number}
          patientShare: {type: number}
          balance: {type: number, description: The open amount. It is negative if the provider owes a refund.}
          adjustments:
            type: array
            items:
              type: object
              properties:
                group: {type: string, enum: [CO, PR, OA, PI]}
                reason: {type: string, description: The claim adjustment reason code.}
                amount: {type: number}

UnbilledVisits:
  description: A page of finished visits without a claim.
  type: object
  required: [visits]
  properties:
    next: {type: string, description: An opaque cursor. Send it as `after` to get the next page.}
    visits:
      type: array
      items:
        type: object
        required: [card, encounter, author, date, age, incomplete]
        properties:
          card: {$ref: "#/components/schemas/CardId"}
          patient: {type: string, description: The patient's name.}
          number: {type: string, description: The first identifier of the entry.}
          author: {$ref: "#/components/schemas/OrganizationId"}
          date: {type: string, format: date}
          age: {type: integer, description: The number of days since `date`.}
          incomplete: {type: boolean, description: "Whether missing, hidden or erased entries could make this row wrong."}
          encounter: {type: string, example: Encounter/17}
          class: {type: string, example: AMB}
