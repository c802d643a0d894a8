name: Daniel Okafor
topic: Approved, then denied
description: The insurer approved his MRI, and then denied the bill as not authorized. The record flags this, with proof.
organization: hospital-a
tab: billing
steps:
  - organization: hospital-a
    resources:
      - &person
        resourceType: Patient
        id: <patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.1", value: A-472915, assigner: {display: Hospital A}}]
        name: [{family: Okafor, given: [Daniel]}]
        gender: male
        birthDate: "1971-06-14"
        telecom: [{system: phone, value: 555-0158, use: mobile}]
        address: [{line: [12 Larch Lane], city: Millbrook, state: OR, postalCode: "97203"}]
        # Under a sharing term, this makes the patient's plan a party from the start.
        managingOrganization: {identifier: {system: "https://countersign.health/organizations", value: insurer}, display: Insurer}
      - resourceType: Condition
        id: <radiculopathy>
        subject: &patient {reference: Patient/<patient>}
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        code: &diagnosis
          coding: [{system: "http://hl7.org/fhir/sid/icd-10-cm", code: M54.16}]
          text: Lumbar radiculopathy
        onsetDateTime: <today-70>
      # Reviewers confirm the times of requests and decisions, so the whole story takes place today.
      - resourceType: Encounter
        id: <imaging>
        subject: *patient
        status: finished
        class: {system: <hl7>/v3-ActCode, code: AMB, display: ambulatory}
        type: [{text: MRI of the lumbar spine}]
        serviceProvider: {display: Hospital A}
        period: &today {start: <today+0>, end: <today+0>}
  - organization: insurer
    resources:
      - &coverage
        resourceType: Coverage
        id: <coverage>
        beneficiary: *patient
        status: active
        type: {text: Example Health PPO}
        subscriberId: EH-5518206
        payor: [&insurer {identifier: {system: "https://countersign.health/organizations", value: insurer}, display: Insurer}]
        period: {start: <today-400>}
  - organization: hospital-a
    requests:
      - - &request
          resourceType: Claim
          id: <mri-request>
          identifier: [&mri-number {system: "urn:oid:2.999.50.6", value: PA-2041}]
          patient: *patient
          status: active
          use: preauthorization
          type: &professional {coding: [{system: <hl7>/claim-type, code: professional}]}
          priority: {coding: [{system: <hl7>/processpriority, code: normal}]}
          created: <today+0>
          provider: {identifier: {system: "http://hl7.org/fhir/sid/us-npi", value: "1234567893"}, display: Hospital A}
          insurer: *insurer
          insurance: [&insurance {sequence: 1, focal: true, coverage: {reference: Coverage/<coverage>}}]
          diagnosis: [{sequence: 1, diagnosisCodeableConcept: *diagnosis}]
          item:
            - &item
              sequence: 1
              productOrService: {coding: [{system: <cpt>, code: "72148"}], text: MRI of the lumbar spine}
              quantity: {value: 1}
        - *person
        - *coverage
      - - <<: *request
          id: <therapy-request>
          identifier: [&therapy-number {system: "urn:oid:2.999.50.6", value: PA-2042}]
          item:
            - {<<: *item, productOrService: {coding: [{system: <cpt>, code: "97110"}], text: Physical therapy},
               quantity: {value: 12, unit: visits}}
        - *person
        - *coverage
      - - <<: *request
          id: <fusion-request>
          identifier: [&fusion-number {system: "urn:oid:2.999.50.6", value: PA-2043}]
          item: [{<<: *item, productOrService: {coding: [{system: <cpt>, code: "22612"}], text: Lumbar fusion}}]
        - *person
        - *coverage
      - - <<: *request
          id: <injection-request>
          identifier: [{system: "urn:oid:2.999.50.6", value: PA-2044}]
          priority: {coding: [{system: <hl7>/processpriority, code: stat}]}
          supportingInfo:
            - sequence: 1
              category: {text: Clinical note}
              valueString: The pain in his left leg has worsened despite naproxen. He can no longer sleep or work.
          item: [{<<: *item, productOrService: {coding: [{system: <cpt>, code: "62323"}], text: Epidural injection}}]
        - *person
        - *coverage
  - organization: insurer
    resources:
      - <<: &response
          resourceType: ClaimResponse
          patient: *patient
          status: active
          use: preauthorization
          type: *professional
          insurer: *insurer
          outcome: complete
        id: <approval>
        request: {identifier: *mri-number}
        preAuthRef: AUTH-58213
        preAuthPeriod: {start: <today+0>, end: <today+60>}
        item:
          - itemSequence: 1
            adjudication:
              - category: &submitted {coding: [{system: <hl7>/adjudication, code: submitted}]}
                extension:
                  - url: <pas>reviewAction
                    extension:
                      - {url: number, valueString: AUTH-58213}
                      - url: <pas>reviewActionCode
                        valueCodeableConcept: {coding: [{system: &actions "https://codesystem.x12.org/005010/306", code: A1}]}
      - <<: *response
        id: <pended>
        request: {identifier: *therapy-number}
        extension:
          - url: https://countersign.health/deadline-extension
            extension: [{url: days, valuePositiveInt: 7}, {url: reason, valueString: We need the therapist's plan of care.}]
        item:
          - itemSequence: 1
            adjudication:
              - category: *submitted
                extension:
                  - url: <pas>reviewAction
                    extension: [{url: <pas>reviewActionCode, valueCodeableConcept: {coding: [{system: *actions, code: A4}]}}]
      - <<: *response
        id: <denied>
        request: {identifier: *fusion-number}
        disposition: The plan covers a fusion only after six months of treatment without surgery.
        item:
          - itemSequence: 1
            adjudication:
              - category: *submitted
                extension:
                  - url: <pas>reviewAction
                    extension: [{url: <pas>reviewActionCode, valueCodeableConcept: {coding: [{system: *actions, code: A3}]}}]
  - organization: billing-office
    resources:
      - <<: *request
        id: <bill>
        identifier: [{system: "urn:oid:2.999.50.4", value: C-10634}]
        use: claim
        billablePeriod: *today
        insurance: [{<<: *insurance, preAuthRef: [AUTH-58213]}]
        item:
          - {<<: *item, servicedDate: <today+0>, encounter: [{reference: Encounter/<imaging>}],
             net: &charge {value: 1400, currency: USD}}
        total: *charge
  - organization: insurer
    resources:
      - <<: *response
        id: <denial>
        use: claim
        created: <today+0>
        request: {reference: Claim/<bill>}
        disposition: Denied. No prior authorization is on file.
        item:
          - itemSequence: 1
            adjudication:
              - {category: *submitted, amount: *charge}
              - category: {coding: [{system: "https://x12.org/codes/claim-adjustment-group-codes", code: CO}]}
                amount: *charge
                reason:
                  coding:
                    - {system: "https://x12.org/codes/claim-adjustment-reason-codes", code: "197",
                       display: Prior authorization absent}
        payment: {type: {coding: [{system: <hl7>/ex-paymenttype, code: complete}]}, amount: {value: 0, currency: USD}}
