{{- /*
A program's folder, /etc/countersign, put together as 'countersign consortium init' makes it: settings, consortium
document, keys, certificates and passwords, each in its place.
*/ -}}
{{- define "countersign.folder" -}}
{{- $program := .program -}}
projected:
  defaultMode: 0440
  sources:
    - configMap: {name: {{ $program.name }}}
    {{- with .root.Values.consortium.configMap }}
    - configMap:
        name: {{ . }}
        items: [{key: consortium.json, path: consortium.json}{{ if eq $program.kind "notification" }}, {key: catalogue.json, path: catalogue.json}{{ end }}{{ with $program.amendments }}, {key: {{ . }}, path: amendments.json}{{ end }}]
    {{- end }}
    {{- include "countersign.network.files" .root | indent 4 }}
    {{- if and (.root.Values.tracing).endpoint (ne $program.kind "preparation") }}
    {{- with .root.Values.tracing.authorization }}
    - secret:
        name: {{ .secret }}
        items: [{key: {{ .key }}, path: tracing/authorization}]
    {{- end }}
    {{- end }}
    {{- with $program.kafkaSecret }}
    - secret:
        name: {{ . }}
        items: [{key: tls-combined.pem, path: kafka/tls-combined.pem}, {key: ca.crt, path: kafka/ca.crt}]
    {{- end }}
    {{- with $program.tlsSecret }}
    - secret:
        name: {{ . }}
        items: [{key: tls.crt, path: tls/tls.crt}, {key: tls.key, path: tls/tls.key}]
    {{- end }}
    {{- with $program.keysSecret }}
    - secret:
        name: {{ . }}
        items: [{key: approval.key, path: keys/approval.key}, {key: seal.key, path: keys/seal.key}, {key: wrapping.key, path: keys/wrapping.key}]
    - secret:
        name: {{ . }}
        optional: true
        items: [{key: later.key, path: keys/later.key}]
    {{- end }}
    {{- with $program.vault }}
    - secret:
        name: {{ $program.keysSecret }}
        optional: true
        items: [{key: database.key, path: keys/database.key}]
    {{- with .kubernetes }}
    - serviceAccountToken: {path: vault/jwt, audience: {{ .audience | default "vault" | toJson }}}
    {{- else }}
    - secret:
        name: {{ .token.secret }}
        items: [{key: {{ .token.key }}, path: vault/token}]
    {{- end }}
    {{- end }}
    {{- with dig "webhooks" "trustSecret" "" $program }}
    - secret:
        name: {{ . }}
        items: [{key: ca.crt, path: webhooks/ca.crt}]
    {{- end }}
    {{- with dig "subscriptions" "trustSecret" "" $program }}
    - secret:
        name: {{ . }}
        items: [{key: ca.crt, path: subscriptions/ca.crt}]
    {{- end }}
    {{- with $program.cursorKey }}
    - secret:
        name: {{ required (printf "%s needs notification.cursorKey.secret, the Secret that authenticates cursors" $program.name) .secret }}
        items: [{key: {{ .key }}, path: cursor.key}]
    {{- end }}
    {{- with $program.journalKey }}
    - secret:
        name: {{ required (printf "%s needs gateway.journalKey.secret, the Secret that encrypts its journal" $program.name) .secret }}
        items: [{key: {{ .key }}, path: journal.key}]
    {{- end }}
    {{- range $file, $value := dict "client-secret" (dig "oauth" "clientSecret" dict ($program.outbound | default dict)) "tokens.key" (dig "local" "key" dict ($program.outbound | default dict)) }}
    {{- with $value }}
    - secret:
        name: {{ .secret }}
        items: [{key: {{ .key }}, path: outbound/{{ $file }}}]
    {{- end }}
    {{- end }}
    {{- with dig "local" "key" dict ($program.outbound | default dict) }}
    - secret:
        name: {{ .secret }}
        optional: true
        items: [{key: {{ .key }}.next, path: outbound/tokens.key.next}]
    {{- end }}
    {{- with dig "attachments" "s3" "secretAccessKey" dict $program }}
    - secret:
        name: {{ .secret }}
        items: [{key: {{ .key }}, path: s3/secret-access-key}]
    {{- end }}
    {{- with dig "postgres" dict ($program.store | default dict) }}
    {{- with .password }}
    - secret:
        name: {{ .secret }}
        items: [{key: {{ .key }}, path: postgres/password}]
    {{- end }}
    {{- with dig "migrator" "password" dict . }}
    - secret:
        name: {{ .secret }}
        items: [{key: {{ .key }}, path: postgres/migrator}]
    {{- end }}
    {{- with .authority }}
    - secret:
        name: {{ .secret }}
        items: [{key: {{ .key }}, path: postgres/ca.crt}]
    {{- end }}
    {{- end }}
{{- end -}}
