name: Priya Raman
topic: A denied claim
description: The insurer paid for her office visit, but denied the knee MRI because it had no prior authorization.
organization: billing-office
tab: billing
steps:
  - organization: hospital-a
    resources:
      - resourceType: Patient
        id: <patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.1", value: A-318260, assigner: {display: Hospital A}}]
        name: [{family: Raman, given: [Priya]}]
        gender: female
        birthDate: "1985-11-23"
        telecom: [{system: phone, value: 555-0171, use: mobile}]
        address: [{line: [77 Juniper Court], city: Millbrook, state: OR, postalCode: "97203"}]
        # Under a sharing term, this makes the patient's plan a party from the start.
        managingOrganization: {identifier: {system: "https://countersign.health/organizations", value: insurer}, display: Insurer}
      - &visit
        resourceType: Encounter
        id: <office-visit>
        subject: &patient {reference: Patient/<patient>}
        status: finished
        class: {system: <hl7>/v3-ActCode, code: AMB, display: ambulatory}
        type: [{text: Orthopedic office visit}]
        serviceProvider: {display: Hospital A}
        period: {start: <today-48 15:00>, end: <today-48 15:30>}
      - {<<: *visit, id: <imaging>, type: [{text: MRI of the left knee}],
         period: {start: <today-41 09:00>, end: <today-41 09:45>}}
      - resourceType: Condition
        id: <meniscus>
        subject: *patient
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        code: {text: Medial meniscus tear of the left knee}
        onsetDateTime: <today-55>
      - resourceType: DiagnosticReport
        id: <report>
        subject: *patient
        encounter: &imaging {reference: Encounter/<imaging>}
        status: final
        category: [{coding: [{system: <hl7>/v2-0074, code: RAD, display: Radiology}]}]
        code: {text: MRI of the left knee}
        effectiveDateTime: <today-41 09:10>
        conclusion: Horizontal tear of the posterior horn of the medial meniscus. The ligaments are intact.
  - organization: insurer
    resources:
      - resourceType: Coverage
        id: <coverage>
        beneficiary: *patient
        status: active
        type: {text: Example Health PPO}
        subscriberId: EH-7730415
        payor: [&insurer {identifier: {system: "https://countersign.health/organizations", value: insurer}, display: Insurer}]
        period: {start: <today-700>}
  - organization: billing-office
    resources:
      - &claim
        resourceType: Claim
        id: <visit-claim>
        identifier: [{system: "urn:oid:2.999.50.4", value: C-10482}]
        patient: *patient
        status: active
        use: claim
        type: &professional {coding: [{system: <hl7>/claim-type, code: professional}]}
        priority: {coding: [{system: <hl7>/processpriority, code: normal}]}
        created: <today-46>
        billablePeriod: {start: <today-48 15:00>, end: <today-48 15:30>}
        provider: {display: Hospital A}
        insurer: *insurer
        insurance: [{sequence: 1, focal: true, coverage: {reference: Coverage/<coverage>}}]
        item:
          - {sequence: 1, productOrService: {text: Orthopedic office visit}, servicedDate: <today-48>,
             encounter: [{reference: Encounter/<office-visit>}], net: &usd180 {value: 180, currency: USD}}
        total: *usd180
      - <<: *claim
        id: <mri-claim>
        identifier: [{system: "urn:oid:2.999.50.4", value: C-10517}]
        created: <today-39>
        billablePeriod: {start: <today-41 09:00>, end: <today-41 09:45>}
        item:
          - {sequence: 1, productOrService: {text: MRI of the left knee}, servicedDate: <today-41>,
             encounter: [*imaging], net: &usd1250 {value: 1250, currency: USD}}
        total: *usd1250
  - organization: insurer
    resources:
      - &response
        resourceType: ClaimResponse
        id: <visit-response>
        patient: *patient
        status: active
        use: claim
        type: *professional
        created: <today-30>
        insurer: *insurer
        request: {reference: Claim/<visit-claim>}
        outcome: complete
        item:
          - itemSequence: 1
            adjudication:
              - {category: &submitted {coding: [{system: <hl7>/adjudication, code: submitted}]}, amount: *usd180}
              - {category: &benefit {coding: [{system: <hl7>/adjudication, code: benefit}]}, amount: *usd180}
        payment: {type: {coding: [{system: <hl7>/ex-paymenttype, code: complete}]}, date: <today-30>, amount: *usd180}
      - <<: *response
        id: <mri-response>
        created: <today-12>
        request: {reference: Claim/<mri-claim>}
        disposition: Denied. Advanced imaging requires prior authorization.
        item:
          - itemSequence: 1
            adjudication:
              - {category: *submitted, amount: *usd1250}
              - category: *benefit
                amount: &nothing {value: 0, currency: USD}
                reason:
                  coding:
                    - {system: "https://x12.org/codes/claim-adjustment-reason-codes", code: "197",
                       display: Prior authorization absent}
        payment: {type: {coding: [{system: <hl7>/ex-paymenttype, code: complete}]}, amount: *nothing}
# The gateway refuses this result, because the date of birth in PID-7 should be 19851123. Only Hospital A's chart
# reports the refusal, and the start page opens this patient at the billing office.
message: |
  MSH|^~\&|LAB|HOSPA|||<hl7-today-1>101500||ORU^R01|SAMPLE-2|P|2.5.1
  PID|1||A-318260^^^HOSPA&2.999.50.1&ISO^MR||Raman^Priya||19740922|F
  OBR|1||L-77120|718-7^Hemoglobin^LN|||<hl7-today-1>083000||||||||||||||||||F
  OBX|1|NM|718-7^Hemoglobin^LN||13.1|g/dL^g/dL^UCUM|12.0-15.5|N|||F
