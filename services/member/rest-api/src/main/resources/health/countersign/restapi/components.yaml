parameters:
  Card:
    name: card
    in: path
    required: true
    schema: {$ref: "#/components/schemas/CardId"}
  Attachments:
    name: attachments
    in: query
    description: |
      Controls how large inline attachments are returned.

      - `inline`: the content is returned in `data`, next to the file reference in `_data`. If the file is not available
        at this service, `data` is omitted and the response has the flag `attachment-missing`.
      - `signed`: attachments are returned as they were signed, with only the file reference.
    schema: {type: string, enum: [inline, signed], default: inline}
  Change:
    name: change
    in: path
    required: true
    schema: {$ref: "#/components/schemas/ChangeId"}
  Message:
    name: id
    in: path
    required: true
    description: The id of a message in the gateway's journal.
    schema: {type: string}
  Check:
    name: id
    in: path
    required: true
    description: The id of the check, which its payer has chosen.
    schema: {type: string, format: uuid}
  CheckLine:
    name: line
    in: path
    required: true
    description: The position of the line in the check.
    schema: {type: integer, minimum: 1}
  CheckCursor:
    name: after
    in: query
    description: The value of `next` from the previous page.
    schema: {type: string, pattern: '^\d{1,18}_[0-9a-f-]{36}_\d{1,6}$'}
  Limit:
    name: limit
    in: query
    description: The maximum number of items to return.
    schema: {type: integer, minimum: 1, maximum: 999, default: 100}
  Fields:
    name: fields
    in: query
    description: |
      A comma-separated list of the fields to cite: `code`, `period`, `encounter`, `patient` and `content`. The field
      `content` is the whole resource, and only organizations that may read the section can request it. A citation
      always includes `type` and `id`. The default is all fields except `content`.
    schema:
      type: string
      pattern: '^\s*((content|type|id|code|period|encounter|patient)\s*(,\s*(?=\S)|$))*$'
    example: code,period
  Encounter:
    name: encounter
    in: query
    description: |
      The visit that is being billed, in the form in which other entries of the card refer to it. The visit must be
      committed. The service records it in the audit log and later compares it with the claims.
    schema:
      type: string
      pattern: '^(urn:uuid:|Encounter/)[A-Za-z0-9.-]{1,64}$'
    example: Encounter/2f1e6c7a-0d0a-4b53-9a49-6f0f7f2e5d11
  Reason:
    name: reason
    in: query
    description: |
      The purpose of the citation, in one line. The audit log records this value instead of `X-Purpose-Of-Use`.
    schema: {type: string, maxLength: 200}
  Purpose:
    name: X-Purpose-Of-Use
    in: header
    description: |
      The reason for reading patient data, as an HL7 PurposeOfUse code such as `TREAT`, or as free text in UTF-8. The
      value is recorded in the audit log. While the audit log cannot be written, the service rejects reads with
      `unavailable`, unless the purpose is an emergency (`ETREAT` or `BTG`).
    schema: {type: string, maxLength: 200}
  IncludesRestricted:
    name: restricted
    in: query
    description: With `false`, restricted entries are left out before the record is reconciled and checked.
    schema: {type: boolean, default: true}
  ChartZone:
    name: zone
    in: query
    description: The reader's time zone. Without it, times keep their recorded offsets, and days begin in UTC.
    schema: {type: string}
    example: America/New_York
  ChartLanguage:
    name: Accept-Language
    in: header
    description: The language of the text, English (the default) or German.
    schema: {type: string}
  Prefer:
    name: Prefer
    in: header
    description: |
      With `wait=20` (RFC 7240), the service delays its response for up to 20 seconds, until the change is committed,
      rejected or expired. The maximum wait is 25 seconds. Without this header, the service does not wait.
    schema: {type: string}
  IdempotencyKey:
    name: Idempotency-Key
    in: header
    description: |
      A value that is unique to each change, such as a UUID, consisting of 1 to 255 visible ASCII characters. If you
      receive no response, send the same request again with the same key. For three days, a repeated request returns the
      original response, and the change is submitted only once.
    schema: {type: string, pattern: '^[!-~]{1,255}$'}

headers:
  X-Committed-Changes:
    description: The number of committed changes with data of a partly applied message. They remain on the card.
    schema: {type: integer}
  Location:
    description: The path of the change's report.
    schema: {type: string}

responses:
  Submitted:
    description: The change is signed and stored durably. Read its report to learn whether it is committed.
    headers: {Location: {$ref: "#/components/headers/Location"}}
    content: {application/json: {schema: {$ref: "#/components/schemas/Submitted"}}}
  NotFound:
    description: |
      - `not-found`: the requested item does not exist, or the caller may not see it.
      - `card-unknown`: there is no card with this id, whether committed or not.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  GatewayNotFound:
    description: |
      - `not-found`: the gateway has no such message.
      - `gateway-not-configured`: this service knows no gateway.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  GatewayConflict:
    description: |
      - `message-done`: the message has already been delivered or erased.
      - `withdrawal-too-late`: the message's data was committed before it could be withdrawn.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  GatewayFailure:
    description: |
      - `gateway-unavailable`: the gateway did not respond. The request may have taken effect.
      - `gateway-token-refused`: the gateway does not accept the same token audience and issuers as this service.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  NotConfirmed:
    description: |
      `not-confirmed`: the entry is not committed or does not exist. Only the entries of committed changes can be cited.
      Try again later, or use the `Prefer` header to wait for the commit.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Conflict:
    description: |
      - `base-missing`: the card already has an entry with this type and id, and another organization wrote its current
        version. To correct that entry, copy its version from `current` in this response into `bases`. If your entry is
        a new one, give it a different id.
      - `citation-missing`: a claim needs a citation of the care that it bills, and no organization provided one. The
        `detail` field explains why. Add the citation to `citations`.
      - `sharing-paused`: the patient has opted out of sharing, or has excluded a party that cannot be removed.
      - `restriction-violated`: the handover, Consent or link contradicts a restriction that the patient has placed.
      - `restricted-entry-foreign`: the change restricts another organization's entry, or updates its restricted entry.
      - `emergency-rewritten`: the change alters the Consent of an emergency access, which can only be ended.
      - `consent-derived`: the change alters a Consent that the service maintains to enforce another one.
      - `idempotency-running`: the first request with this `Idempotency-Key` is still in progress. Retry later.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/MendableProblem"}}}
  CheckProgress:
    description: With 200, the work is committed. With 202, it is pending, so repeat the request.
    content:
      application/json:
        schema: {type: object, required: [state], properties: {state: {type: string, enum: [committed, pending]}}}
  CheckConflict:
    description: |
      - `check-differs`: another check has this id.
      - `sharing-paused`: the patient has restricted sharing, and the posting's author cannot settle the claim.
      - `line-assigned`: the line has another assignment. Undo it first.
      - `line-closed`: the line is matched or erased.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  CheckUnprocessable:
    description: |
      - `payee-unknown`: the payee or its billing office is uncertain. Name them in `payee`.
      - `policy-unsatisfiable`: no other party of the check is still a member.
      - `check-refused`: the other parties of the check have refused the change.
      - `claim-unknown`: this organization has no such claim.
      - `claim-unfit`: the claim has no account, or has another payer, payee or currency.
      - `policy-unsatisfiable`: the parties of the patient's card cannot countersign the posting.
      - `posting-refused`: the posting was not accepted on the patient's card, so the assignment is undone.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  NoFileStorage:
    description: "`attachments-not-kept`: this service has no file storage."
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Unprocessable:
    description: |
      The change cannot be submitted in its current form. The `detail` field has more information.

      - `type-unsupported`: cards cannot contain resources of this type.
      - `directory-misused`: a provider directory cannot hold patient data, be erased or lose a party.
      - `sections-mixed`: the entries belong to more than one section. Send one change for each section.
      - `patient-erased`, `entry-erased`: this patient or entry was erased earlier. If the data was collected again
        after the erasure, send `registration=new`.
      - `card-not-handed-over`: one of the new parties is not a consortium member.
      - `card-not-opened`: the first change of a card may contain only entries of the `identity` section, and `parties`
        may list only consortium members.
      - `policy-unsatisfiable`: the section's endorsement policy requires approvals that the parties of this card cannot
        give.
      - `label-not-enforceable`: an entry outside the `medical` section is labeled restricted.
      - `labels-mixed`: the entries have different confidentiality labels. Send one change for each label.
      - `payer-unknown`: the claim cannot reach the payer that it names.
      - `provider-unknown`: the claim's provider is uncertain, or is not a party of the card.
      - `profile-invalid`: the organization's profile is malformed, or gives one identifier to two members.
      - `site-invalid`: the entry of a site is malformed, or a Consent names a site that does not exist.
      - `payers-mixed`: the entries concern different insurers or providers. Send one change for each.
      - `evidence-missing`: a prior authorization request must be sent to `/fhir/Claim/$submit`.
      - `restricted-change-refused`: your organization's own review rules refuse a change that few or no others can read.
      - `base-untouched`: `bases` lists an entry that is not part of the change.
      - `change-malformed`: an entry appears twice, the change has more than 256 entries and facts in total, or `reason`
        is too long.
      - `idempotency-mismatch`: this `Idempotency-Key` was already used for a different request. Use a new key.
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
  Problem:
    description: |
      For the following errors, correct the request:

      - `method-not-allowed` (405): the `Allow` header lists the methods that this path supports.
      - `unsupported-media-type` (415): send `Content-Type: application/json`.
      - `too-large` (413, 414, 431): the request is too large. Split a large change into several smaller ones.

      A write fails with `amendment-missing` (503) while the consortium lacks a protocol feature. Send it again after
      the members have run `countersign consortium amend`.

      For the following errors, retry the same request. If the response has a `Retry-After` header, wait that long
      first.

      - `too-slow` (408): the service did not receive the complete request in time.
      - `starting` (503): the service has just started and is still loading the records.
      - `unavailable` (503): the service or one of its dependencies is temporarily unavailable.
      - `citation-missing` (503): none of the organizations that could cite the billed care is reachable.
      - `card-busy` (503): too many requests are waiting to read much of a large card. Try again later.
      - `too-many-changes` (503): changes are arriving faster than they can be committed. Send fewer changes at a time.
      - `signer-unavailable` (503): the organization's key service is unavailable. Try again later.
      - `internal` (500): the service had an internal error. To find the cause, search the service's log for the
        `traceId`.
      - `timeout` (504): the request timed out, but it may still have taken effect. Retry with the same
        `Idempotency-Key`.
    headers: {Retry-After: {$ref: "#/components/headers/Retry-After"}}
    content: {application/problem+json: {schema: {$ref: "#/components/schemas/MendableProblem"}}}
