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
          incomplete: {type: boolean, description: "Whether missing, hidden, erased or blocked entries could make it wrong."}
          claim: {type: string, example: Claim/17}
          entry: {type: string, description: The id of the claim on its card.}
          account: {type: string, description: The id of the claim's account.}
          provider: {type: string, description: The name or else the identifier of the claim's provider. It can be empty.}
          appealOutcome: {$ref: "#/components/schemas/AppealOutcome"}
          approvals: {$ref: "#/components/schemas/AuthorizationApprovals"}
          payer: {type: string}
          payerMember: {type: string, description: The member that adjudicates the claim. It is empty if none does.}
          state: {$ref: "#/components/schemas/ClaimState"}
          lists: {type: array, items: {type: string}, description: The lists that include the claim.}
          currency: {type: string}
          charge: {type: number, description: Missing if the claim states no amount. The balance is then zero.}
          paid: {type: number}
          writtenOff: {type: number}
          patientShare: {type: number}
          balance: {type: number, description: The open amount. It is negative if the provider owes a refund.}
          payerBalance: {type: number, description: The part of the balance that payers owe.}
          patientBalance: {type: number, description: The part of the balance that the patient owes.}
          findings: {$ref: "#/components/schemas/AuthorizationFindings"}
          adjustments: {$ref: "#/components/schemas/ClaimAdjustments"}

ClaimAdjustments:
  description: The adjustments in the payer's valid decisions, one for each group and reason.
  type: array
  items:
    type: object
    properties:
      group: {type: string, enum: [CO, PR, OA, PI]}
      reason: {type: string, description: The claim adjustment reason code.}
      amount: {type: number}

Accounts:
  description: The accounts of a patient. An account has one provider's claims for the same care.
  type: object
  required: [accounts]
  properties:
    otherProviders:
      description: The members that hold further bills, if there are any. Only the patient and her guardians get this field.
      type: array
      items: {type: string}
    accounts:
      type: array
      items:
        type: object
        required: [id, provider, currency, incomplete, balance, debtors, claims, postings]
        properties:
          id: {type: string, description: The FHIR id of the account's first claim.}
          provider: {type: string}
          currency: {type: string}
          incomplete: {type: boolean, description: "Whether missing, hidden or erased entries could make it wrong."}
          balance: {type: number, description: The open amount. It is negative if the provider owes a refund.}
          findings: {$ref: "#/components/schemas/AuthorizationFindings"}
          debtors: {type: array, items: {$ref: "#/components/schemas/Debtor"}}
          claims: {type: array, items: {$ref: "#/components/schemas/AccountClaim"}}
          postings: {type: array, items: {$ref: "#/components/schemas/Posting"}}

Debtor:
  description: A payer, the patient, or the unknown sender of a payment.
  type: object
  required: [kind]
  properties:
    kind: {type: string, enum: [payer, patient, unidentified]}
    id: {type: string, description: The identifier of a payer.}
    name: {type: string, description: The name of a payer.}
    balance: {type: number, description: The amount that this debtor owes. Only the list `debtors` has it.}

AccountClaim:
  description: A claim with its state and its part of the account's amounts.
  type: object
  required: [claim, card, entry, state, balance]
  properties:
    claim: {type: string, example: Claim/17}
    card: {$ref: "#/components/schemas/CardId"}
    entry: {type: string, description: The id of the claim on its card.}
    number: {type: string, description: The first identifier of the claim.}
    payer: {type: string}
    state: {$ref: "#/components/schemas/ClaimState"}
    currency: {type: string}
    charge: {type: number, description: Missing if the claim states no amount.}
    paid: {type: number}
    writtenOff: {type: number}
    patientShare: {type: number}
    balance: {type: number}
    payerBalance: {type: number}
    patientBalance: {type: number}
    adjustments: {$ref: "#/components/schemas/ClaimAdjustments"}
    findings: {$ref: "#/components/schemas/AuthorizationFindings"}
    flags: {$ref: "#/components/schemas/AuthorizationFlags"}
    approvals: {$ref: "#/components/schemas/AuthorizationApprovals"}
    confidential: {type: boolean, description: Whether the claim concerns confidential care.}
    sources:
      description: The claim's responses and payments, each with its card and its id on that card.
      type: array
      items:
        type: object
        properties:
          source: {type: string, example: ClaimResponse/17}
          card: {$ref: "#/components/schemas/CardId"}
          entry: {type: string}
    responses: {type: array, items: {type: string}, description: The references to the payer's valid decisions.}
    decisions:
      description: The amounts of the payer's valid decisions. There are several if the payer has split the claim.
      type: array
      items:
        type: object
        properties:
          response: {type: string, example: ClaimResponse/17}
          paysPatient: {type: boolean, description: Whether the payment goes to the patient instead of the provider.}
          charge: {type: number, description: The part of the claim's charge that is decided.}
          paid: {type: number}
          adjustments: {$ref: "#/components/schemas/ClaimAdjustments"}
          lines:
            description: The decision on each item, if there is one. These adjustments add to those of the decision.
            type: array
            items:
              type: object
              properties:
                sequence: {type: integer}
                charge: {type: number}
                paid: {type: number}
                adjustments: {$ref: "#/components/schemas/ClaimAdjustments"}
    undecidedRest: {type: number, description: The part of the charge that the payer has left open by splitting the claim.}
    appeals:
      type: array
      items:
        type: object
        properties:
          source: {type: string, example: PaymentReconciliation/17}
          date: {type: string}
          note: {type: string}
          pending: {type: boolean, description: Whether the appealed decision is still valid and an amount is open.}
          outcome: {$ref: "#/components/schemas/AppealOutcome"}
          responses: {type: array, items: {type: string}, description: The decisions with which the payer has answered.}
          paidBefore: {type: number, description: The payer's payment before its answer. Missing without an answer.}
          paid: {type: number, description: The payer's payment after its answer. Missing without an answer.}

AppealOutcome:
  description: The outcome of an appeal. A row of receivables has that of its claim's latest appeal, if there is one.
  type: string
  enum: [pending, upheld, changed, reversed, closed]

Posting:
  description: One change to the amounts in an account.
  type: object
  required: [id, kind, source, claim, debtor, amount]
  properties:
    id: {type: string}
    kind: {type: string, enum: [charge, payment, adjustment, transfer, reversal]}
    source: {type: string, description: The resource from which the posting is derived., example: ClaimResponse/17}
    date: {type: string, description: The day that the source states. It can be empty.}
    claim: {type: string, example: Claim/17}
    debtor: {$ref: "#/components/schemas/Debtor"}
    amount: {type: number, description: The change to the debt. It is negative for a payment or a write-off.}
    from:
      description: The debt that a transfer reduces by the same amount.
      type: object
      properties:
        claim: {type: string}
        debtor: {$ref: "#/components/schemas/Debtor"}
    reverses: {type: string, description: The id of the posting that a reversal takes back.}
    reason: {type: string, description: "The group and reason code, such as CO 45, or the provider's note."}
    check: {type: string, description: The number of the check or funds transfer. It can be empty.}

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
