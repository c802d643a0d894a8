Drafts:
  description: FHIR resources to check. A draft with the type and id of a stored entry is a new version of that entry.
  type: object
  required: [resources]
  additionalProperties: false
  properties:
    resources:
      type: array
      maxItems: 100
      items:
        type: object
        required: [resourceType]
        additionalProperties: true
        properties:
          resourceType: {type: string, example: MedicationRequest}

DraftWarnings:
  description: One result for each draft, in the order of the request.
  type: object
  required: [results]
  properties:
    results:
      type: array
      items:
        type: object
        required: [warnings]
        properties:
          warnings: {type: array, items: {$ref: "#/components/schemas/ClinicalWarning"}}

RecordWarnings:
  description: The clinical warnings of a record.
  type: object
  required: [entries, warnings]
  properties:
    entries:
      description: The entries that have a warning.
      type: array
      items:
        type: object
        required: [card, type, id, warnings]
        properties:
          card: {$ref: "#/components/schemas/CardId"}
          type: {type: string}
          id: {type: string, description: The entry's id on its card.}
          warnings: {type: array, items: {$ref: "#/components/schemas/ClinicalWarning"}}
    warnings:
      description: The warnings about the whole record, for example that it is incomplete.
      type: array
      items: {$ref: "#/components/schemas/ClinicalWarning"}

ClinicalWarning:
  description: A fact that a clinician should know before acting. Its texts quote the record, and are not escaped.
  type: object
  required: [kind, reason, level, summary, detail, evidence]
  properties:
    kind:
      type: string
      description: |
        `allergy`, `duplicate-medication`, `duplicate-test`, `impossible-quantity`, `emergency-vital-sign` or
        `not-checked`. Later releases may add kinds.
    reason: {type: string, description: A stable code within the kind., example: same-class}
    level: {type: string, enum: [critical, warning, info]}
    summary: {type: string, maxLength: 139}
    detail: {type: string, description: "The complete text, with the evidence, its organization and its date."}
    evidence:
      type: array
      items:
        type: object
        required: [card, type, id, title, details, author, firstAuthor, source, changedBy, date]
        properties:
          card: {$ref: "#/components/schemas/CardId"}
          type: {type: string}
          id: {type: string, description: The entry's id on its card.}
          title: {type: string}
          details: {type: string}
          author:
            description: The organization or site that wrote the current version.
            $ref: "#/components/schemas/ParticipantId"
          firstAuthor:
            description: The organization or site that first recorded the entry.
            $ref: "#/components/schemas/ParticipantId"
          source: {type: string, description: The name of the first author., example: North Clinic via Hospital A}
          changedBy: {type: string, description: "The name of `author` if it is not the first author, or an empty string."}
          date: {type: string, description: "A FHIR date, or an empty string."}
