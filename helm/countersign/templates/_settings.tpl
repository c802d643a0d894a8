{{- /* A program's settings file, as 'countersign run' reads it. Paths in it begin where it lies. */ -}}
{{- define "countersign.settings" -}}
{{- $values := .root.Values -}}
{{- $program := .program -}}
management: {host: 0.0.0.0, port: 9400}
{{- if ($values.tracing).endpoint }}
tracing:
  endpoint: {{ toJson $values.tracing.endpoint }}
  sample-percent: {{ $values.tracing.samplePercent }}
  {{- if $values.tracing.authorization }}
  authorization-file: tracing/authorization
  {{- end }}
{{- end }}
logs: {format: json, level: {{ $values.logLevel }}}
{{- if ne $program.kind "gateway" }}
consortium: consortium.json
{{ include "countersign.settings.kafka" . }}
{{- end }}
{{- if has $program.kind (list "member" "validator") }}
ledger:
  apis: [{{ range $i, $node := $program.ledgerNodes }}{{ if $i }}, {{ end }}{{ toJson $node.api }}{{ end }}]
  streams: [{{ range $i, $node := $program.ledgerNodes }}{{ if $i }}, {{ end }}{{ toJson $node.stream }}{{ end }}]
  timeout: {{ $values.ledger.timeout }}
{{- end }}
{{- if ne $program.kind "validator" }}
http:
  host: 0.0.0.0
  port: 8080
  {{- if $program.tlsSecret }}
  certificate: tls/tls.crt
  key: tls/tls.key
  {{- end }}
auth:
  audience: {{ $values.auth.audience | default $program.organization | toJson }}
  {{- if has $program.kind (list "member" "gateway") }}
  {{- /* image.tag or image.digest may still select 0.5.0, which is not strict by default. */}}
  privacy: strict
  {{- end }}
  {{- with $program.gatewayUrl }}
  gateway: {url: {{ toJson . }}}
  {{- end }}
  issuers:
    {{- range $name, $issuer := $values.auth.issuers }}
    {{ $name }}:
      issuer: {{ toJson $issuer.issuer }}
      {{- if $issuer.jwks }}
      jwks: {{ printf "jwks-%s.json" $name }}
      {{- else }}
      jwks-uri: {{ toJson $issuer.jwksUri }}
      {{- end }}
      {{- with $issuer.organizations }}
      organizations: {{ toJson . }}
      {{- end }}
      {{- range $key := list "organization" "organizationClaim" "audience" "maxLifetime" "scopeClaim" "subjectClaim" }}
      {{- with get $issuer $key }}
      {{ kebabcase $key }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- with $issuer.smart }}
      smart:
        {{- range $key, $value := . }}
        {{ kebabcase $key }}: {{ toJson $value }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- with $program.outbound }}
  {{- $own := eq $program.kind "gateway" | ternary (dict "audience" ($values.auth.audience | default $program.organization)) dict }}
  outbound:
    {{- include "countersign.settings.outbound" (merge $own .) | nindent 4 }}
  {{- end }}
{{- end }}
{{ include (printf "countersign.settings.%s" $program.kind) . }}
{{- end -}}

{{- /* A program's Kafka client properties. A kafkaSecret selects mutual TLS, and can be renewed without a restart. */ -}}
{{- define "countersign.kafkaClient" -}}
{{- $client := dict -}}
{{- if .program.kafkaSecret -}}
{{- $client = dict
  "security.protocol" "SSL"
  "ssl.keystore.type" "PEM"
  "ssl.keystore.location" "/etc/countersign/kafka/tls-combined.pem"
  "ssl.truststore.type" "PEM"
  "ssl.truststore.location" "/etc/countersign/kafka/ca.crt" -}}
{{- end -}}
{{- toYaml (mergeOverwrite $client (.root.Values.kafka.client | default dict)) -}}
{{- end -}}

{{- define "countersign.settings.kafka" -}}
{{- with .root.Values.kafka -}}
kafka:
  bootstrap-servers: {{ toJson .bootstrapServers }}
  replication: {{ .replication }}
  retention: {{ .retention }}
  client: {{ include "countersign.kafkaClient" $ | fromYaml | toJson }}
  {{- if .allowPlaintext }}
  allow-plaintext: true
  {{- end }}
{{- end -}}
{{- end -}}

{{- define "countersign.settings.outbound" -}}
services: {{ toJson .services }}
{{- with .audience }}
audience: {{ toJson . }}
{{- end }}
{{- with .timeout }}
timeout: {{ . }}
{{- end }}
{{- with .oauth }}
oauth:
  token-uri: {{ toJson .tokenUri }}
  {{- with .tokenUris }}
  token-uris: {{ toJson . }}
  {{- end }}
  client-id: {{ toJson .clientId }}
  client-secret-file: outbound/client-secret
  {{- with .scope }}
  scope: {{ toJson . }}
  {{- end }}
{{- end }}
{{- with .local }}
local:
  issuer: {{ toJson .issuer }}
  key: outbound/tokens.key
{{- end }}
{{- end -}}

{{- define "countersign.settings.member" -}}
{{- with .program -}}
organization: {{ .organization }}
keys: keys
{{- with .vault }}
vault:
  {{- with .kubernetes }}
  kubernetes: {{ set (omit . "audience") "jwt-file" "vault/jwt" | toJson }}
  {{- else }}
  token-file: vault/token
  {{- end }}
  {{- range $name, $value := omit . "token" "kubernetes" }}
  {{ $name }}: {{ toJson $value }}
  {{- end }}
{{- end }}
rules: {{ toJson .rules }}
fhir:
  {{- $scheme := include "countersign.publicScheme" $.root }}
  {{- $own := empty .host | ternary "" (printf "%s://%s/fhir" $scheme .host) }}
  {{- with .fhir.publicUrl | default $own }}
  public-url: {{ toJson . }}
  {{- end }}
  write-timeout: {{ .fhir.writeTimeout }}
  validation: {{ .fhir.validation }}
  {{- if .fhir.bulkExport }}
  bulk-export: true
  {{- end }}
  {{- if .fhir.usCore }}
  us-core: true
  {{- end }}
  {{- if .fhir.rxnormClaim }}
  rxnorm-directory: /var/lib/countersign/rxnorm
  {{- end }}
{{- $cdsUrl := dig "cdsHooks" "publicUrl" "" . | default (trimSuffix "/fhir" $own) }}
{{- with dig "cdsHooks" "clients" dict . }}
cds-hooks:
  public-url: {{ required "cdsHooks.clients needs 'host' or cdsHooks.publicUrl" $cdsUrl | toJson }}
  clients:
    {{- range $name, $client := . }}
    {{ $name }}:
      {{- if $client.jwks }}
      jwks: {{ printf "cds-jwks-%s.json" $name }}
      {{- end }}
      {{- range $key, $value := omit $client "jwks" }}
      {{ kebabcase $key }}: {{ toJson $value }}
      {{- end }}
    {{- end }}
{{- end }}
store:
  {{- with .newRecord }}
  new-record: {{ . | quote }}
  {{- end }}
  {{- if dig "attachments" "claim" "" . }}
  attachments: {directory: /var/lib/countersign/attachments}
  {{- end }}
  {{- with dig "attachments" "s3" dict . }}
  attachments:
    s3:
      {{- range $name, $value := omit . "secretAccessKey" }}
      {{ kebabcase $name }}: {{ toJson $value }}
      {{- end }}
      {{- if .secretAccessKey }}
      secret-access-key-file: s3/secret-access-key
      {{- end }}
  {{- end }}
  {{- if include "countersign.volume" . }}
  sqlite: {file: /var/lib/countersign/view.db}
  {{- else }}
  {{- with .store.postgres }}
  postgres:
    url: {{ toJson .url }}
    user: {{ toJson .user }}
    {{- if .password }}
    password-file: postgres/password
    {{- end }}
    {{- with .schema }}
    schema: {{ . }}
    {{- end }}
    {{- with .readers }}
    readers: {{ . }}
    {{- end }}
    {{- with .migrator }}
    migrator:
      user: {{ toJson .user }}
      {{- if .password }}
      password-file: postgres/migrator
      {{- end }}
    {{- end }}
    {{- with .timeouts }}
    timeouts:
      {{- range $name, $timeout := . }}
      {{ kebabcase $name }}: {{ $timeout }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- end }}
{{- end -}}
{{- end -}}

{{- define "countersign.settings.gateway" -}}
{{- with .program -}}
{{- $settings := deepCopy .settings -}}
{{- range $settings.mllp -}}
  {{- $_ := merge . (dict "host" "0.0.0.0" "role" (eq $.program.role "billing" | ternary "billing" "medical")) -}}
{{- end -}}
{{- range $name, $feed := $settings.feeds -}}
  {{- if not $feed.events -}}
    {{- $_ := set $feed "events" (required (printf "the feed '%s' of %s needs a notification service: set notification.enabled, or the feed's 'events'" $name $.program.name) $.program.eventsUrl) -}}
  {{- end -}}
{{- end -}}
{{- if dig "subscriptions" "enabled" false . -}}
  {{- $events := dig "subscriptions" "events" .eventsUrl $settings | required (printf "the subscriptions of %s need a notification service: set notification.enabled, or gateway.settings.subscriptions.events" .name) -}}
  {{- $subscriptions := dict "events" $events "networks" (.subscriptions.networks | default list) -}}
  {{- if .subscriptions.trustSecret -}}
    {{- $_ := set $subscriptions "trust" "subscriptions/ca.crt" -}}
  {{- end -}}
  {{- $_ := merge $settings (dict "subscriptions" $subscriptions) -}}
{{- else if $settings.subscriptions -}}
  {{- fail (printf "%s has gateway.settings.subscriptions: also set gateway.subscriptions.enabled" .name) -}}
{{- end -}}
{{- $journal := dict "directory" "/var/lib/countersign/journal" "key-file" "journal.key" -}}
{{ toYaml (merge $settings (dict "organization" .organization "service" (get .outbound.services .organization) "journal" $journal)) }}
{{- end -}}
{{- end -}}

{{- define "countersign.settings.validator" -}}
{{- with .program -}}
streams:
  directory: /var/lib/countersign/streams
  application: {{ .application }}
  threads: {{ .threads }}
  standbys: {{ .standbys }}
pace: {min-interval: {{ .minInterval }}}
{{- end -}}
{{- end -}}

{{- define "countersign.settings.notification" -}}
{{- with .program -}}
catalogue: catalogue.json
cursor-key-file: cursor.key
window: {{ int .window }}
{{- if .recordsHost }}
services: {{ toJson (dict .organization (printf "%s://%s" (include "countersign.publicScheme" $.root) .recordsHost)) }}
{{- end }}
{{- if dig "webhooks" "enabled" false . }}
webhooks:
  organization: {{ .organization }}
  networks: {{ .webhooks.networks | default list | toJson }}
  {{- if .webhooks.trustSecret }}
  trust: webhooks/ca.crt
  {{- end }}
{{- end }}
stream:
  {{- if .host }}
  public-url: {{ printf "%s://%s" (include "countersign.publicScheme" $.root) .host | toJson }}
  {{- end }}
  connections: {{ int .connections }}
  origins: {{ toJson .origins }}
  {{- if include "countersign.volume" . }}
  reads: /var/lib/countersign/reads-of-streams.jsonl
  {{- end }}
{{- end -}}
{{- end -}}
