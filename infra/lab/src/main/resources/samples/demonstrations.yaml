# The patient of the start page's demonstrations, which add entries to her record. The page does not list her.
# She shares some coded terms with the patient in trend.yaml, because forms suggest only the terms of several patients.
name: Nora Okafor
steps:
  - organization: hospital-a
    resources:
      - resourceType: Patient
        id: <patient>
        identifier: [{type: {text: Medical record number}, system: "urn:oid:2.999.50.1", value: A-427193, assigner: {display: Hospital A}}]
        name: [{family: Okafor, given: [Nora]}]
        gender: female
        birthDate: "1972-08-19"
        telecom: [{system: phone, value: 555-0152, use: mobile}]
        address: [{line: [64 Linden Avenue], city: Fairhaven, state: OR, postalCode: "97001"}]
        # Under a sharing term, this makes the patient's plan a party from the start.
        managingOrganization: {identifier: {system: "https://countersign.health/organizations", value: insurer}, display: Insurer}
      - &visit
        resourceType: Encounter
        id: <emergency-visit>
        subject: &patient {reference: Patient/<patient>}
        status: finished
        class: {system: <hl7>/v3-ActCode, code: EMER, display: emergency}
        type: [{text: Emergency department visit}]
        reasonCode: [{text: Reaction to a penicillin injection}]
        serviceProvider: {display: Hospital A}
        period: {start: <today-1130 13:10>, end: <today-1130 21:30>}
      - resourceType: AllergyIntolerance
        id: <penicillin>
        patient: *patient
        clinicalStatus: {coding: [{system: <hl7>/allergyintolerance-clinical, code: active}]}
        verificationStatus: {coding: [{system: <hl7>/allergyintolerance-verification, code: confirmed}]}
        category: [medication]
        criticality: high
        code: {coding: [{system: <rxnorm>, code: "7980", display: Penicillin G}], text: Penicillin G}
        reaction: [{manifestation: [{text: Anaphylaxis}], severity: severe}]
        recordedDate: <today-1130>
      - resourceType: Condition
        id: <hypertension>
        subject: *patient
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        code: {coding: [{system: <snomed>, code: "59621000", display: Essential hypertension}], text: Essential hypertension}
        onsetDateTime: <today-1500>
      - resourceType: MedicationRequest
        id: <lisinopril>
        subject: *patient
        status: active
        intent: order
        medicationCodeableConcept: {coding: [{system: <rxnorm>, code: "29046", display: Lisinopril}], text: Lisinopril}
        authoredOn: <today-60>
        dosageInstruction:
          - route: {coding: [{system: <snomed>, code: "26643006"}], text: Oral}
            timing: {repeat: {frequency: 1, period: 1, periodUnit: d}}
            doseAndRate: [{doseQuantity: {value: 10, unit: mg, system: <ucum>, code: mg}}]
      - resourceType: Observation
        id: <potassium>
        subject: *patient
        status: final
        category: [{coding: [{system: <hl7>/observation-category, code: laboratory}]}]
        code: {coding: [{system: <loinc>, code: 2823-3, display: "Potassium [Moles/volume] in Serum or Plasma"}], text: Potassium}
        effectiveDateTime: <today-60 08:30>
        valueQuantity: &potassium-unit {value: 4.3, unit: mmol/L, system: <ucum>, code: mmol/L}
        referenceRange: [{low: {<<: *potassium-unit, value: 3.5}, high: {<<: *potassium-unit, value: 5.1}}]
  - organization: hospital-b
    resources:
      - <<: *visit
        id: <urgent-care-visit>
        class: {system: <hl7>/v3-ActCode, code: AMB, display: ambulatory}
        type: [{text: Urgent care visit}]
        reasonCode: [{text: Facial pain and fever}]
        serviceProvider: {display: Hospital B}
        period: {start: <today-1 09:00>, end: <today-1 09:30>}
      - resourceType: Condition
        id: <sinusitis>
        subject: *patient
        clinicalStatus: {coding: [{system: <hl7>/condition-clinical, code: active}]}
        code: {coding: [{system: <snomed>, code: "75498004"}], text: Acute bacterial sinusitis}
        onsetDateTime: <today-11>
