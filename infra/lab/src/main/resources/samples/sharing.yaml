name: Sofia Brandvold
topic: A record to share
description: Only the clinic can read her counseling entry. Sign in as Sofia, share it with a hospital, and see who has read her record.
organization: clinic
tab: sharing
asPatient: true
steps:
  - organization: clinic
    resources:
      - resourceType: Patient
        id: <patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.3", value: C-87452, assigner: {display: Clinic}}]
        name: [{family: Brandvold, given: [Sofia]}]
        gender: female
        birthDate: "1996-09-30"
        telecom: [{system: email, value: sofia@example.org}]
        address: [{line: [230 Meadow Way], city: Larkfield, state: OR, postalCode: "97405"}]
      - resourceType: AllergyIntolerance
        id: <peanut>
        patient: &patient {reference: Patient/<patient>}
        clinicalStatus: {coding: [{system: <hl7>/allergyintolerance-clinical, code: active}]}
        category: [food]
        code: {coding: [{system: <snomed>, code: "762952008"}], text: Peanut}
        reaction: [{manifestation: [{text: Swelling of the lips}], severity: moderate}]
        recordedDate: <today-1500>
      - resourceType: Condition
        id: <hypothyroidism>
        subject: *patient
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        code: {coding: [{system: <snomed>, code: "40930008"}], text: Hypothyroidism}
        onsetDateTime: <today-900>
      - resourceType: MedicationRequest
        id: <levothyroxine>
        subject: *patient
        status: active
        intent: order
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "10582"}], text: Levothyroxine}
        authoredOn: <today-60>
        dosageInstruction:
          - route: {coding: [{system: <snomed>, code: "26643006"}], text: Oral}
            timing: {repeat: {frequency: 1, period: 1, periodUnit: d, when: [ACM]}}
            doseAndRate: [{doseQuantity: {value: 75, unit: mcg, system: <ucum>, code: ug}}]
  - organization: hospital-a
    resources:
      - resourceType: Immunization
        id: <tdap>
        patient: *patient
        status: completed
        vaccineCode: {coding: [{system: "http://hl7.org/fhir/sid/cvx", code: "115"}], text: Tdap vaccine}
        occurrenceDateTime: <today-130>
  - organization: clinic
    resources:
      - resourceType: Encounter
        id: <counseling>
        meta: {security: [{system: <hl7>/v3-Confidentiality, code: R}]}
        subject: *patient
        status: finished
        class: {system: <hl7>/v3-ActCode, code: AMB, display: ambulatory}
        type: [{text: Counseling for anxiety}]
        serviceProvider: {display: Clinic}
        period: {start: <today-20 16:00>, end: <today-20 16:50>}
