{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}
{{- $release := dict "app.kubernetes.io/name" "countersign" "app.kubernetes.io/instance" .Release.Name }}
# Nobody may do anything; what follows allows what is needed.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "countersign.labels" (dict "root" $ "program" dict) | nindent 4 }}
spec:
  podSelector: {matchLabels: {{ toJson $release }}}
  policyTypes: [Ingress, Egress]
{{- $programs := (include "countersign.programs" . | fromYaml).programs }}
{{- range $program := $programs }}
{{- $context := dict "root" $ "program" $program }}
{{- $needs := eq $program.kind "notification" | ternary (list $policy.dns $policy.kafka) (list $policy.dns $policy.kafka $policy.ledger) }}
{{- if eq $program.kind "gateway" }}
{{- $needs = list $policy.dns }}
{{- end }}
{{- if and (eq $program.kind "member") (not (include "countersign.volume" $program)) }}
{{- $needs = append $needs $policy.postgres }}
{{- end }}
{{- $asksCdsClients := false }}
{{- range dig "cdsHooks" "clients" dict $program }}{{ if .jwksUri }}{{ $asksCdsClients = true }}{{ end }}{{ end }}
{{- if and (ne $program.kind "validator") (or $asksCdsClients (include "countersign.asksIssuers" $) (dig "oauth" "" ($program.outbound | default dict))) }}
{{- $needs = append $needs $policy.issuers }}
{{- end }}
{{- if or (dig "webhooks" "enabled" false $program) (dig "subscriptions" "enabled" false $program) }}
{{- $needs = append $needs $policy.webhooks }}
{{- end }}
{{- if dig "attachments" "s3" "" $program }}
{{- $needs = append $needs $policy.s3 }}
{{- end }}
{{- $callsServices := and $program.outbound (ne $program.kind "gateway") }}
{{- range $programs }}
{{- if and .internalUrl (eq .organization $program.organization) (has .kind ($program.callees | default list)) }}
{{- $callsServices = true }}
{{- end }}
{{- end }}
{{- if $callsServices }}
{{- $needs = append $needs $policy.services }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $program.name }}
  labels:
    {{- include "countersign.labels" $context | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "countersign.selector" $context | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{podSelector: {matchLabels: {{ toJson (merge (dict "app.kubernetes.io/component" "test") $release) }}}}]
      ports: [{{ if ne $program.kind "validator" }}{port: api}, {{ end }}{port: management}]
    {{- if ne $program.kind "validator" }}
    {{- include "countersign.from" (dict "namespaces" $policy.apiFrom "port" "api") | nindent 4 }}
    {{- end }}
    {{- range $caller := $programs }}
    {{- if and $caller.outbound (hasKey $caller.outbound.services $program.organization) (or (eq $program.kind "member") (and (eq $program.kind "notification") $caller.eventsUrl)) }}
    - from: [{podSelector: {matchLabels: {{ include "countersign.selector" (dict "root" $ "program" $caller) | fromYaml | toJson }}}}]
      ports: [{port: api}]
    {{- end }}
    {{- end }}
    {{- range $member := $programs }}
    {{- if and (eq $program.kind "gateway") $member.gatewayUrl (eq $member.organization $program.organization) }}
    - from: [{podSelector: {matchLabels: {{ include "countersign.selector" (dict "root" $ "program" $member) | fromYaml | toJson }}}}]
      ports: [{port: api}]
    {{- end }}
    {{- end }}
    {{- include "countersign.from" (dict "namespaces" $policy.managementFrom "port" "management") | nindent 4 }}
    {{- range $port := (include "countersign.mllpPorts" $program | fromYaml).ports }}
    {{- with $program.senders }}
    - {from: {{ toJson . }}, ports: [{port: {{ $port }}}]}
    {{- end }}
    {{- end }}
  egress:
    {{- if eq $program.kind "gateway" }}
    - to: [{podSelector: {matchLabels: {{ toJson (merge (dict "countersign.health/organization" $program.organization) $release) }}}}]
      ports: [{port: 8080}]
    {{- with $program.receivers }}
    - to: {{ toJson . }}
    {{- end }}
    {{- end }}
    {{- range $gateway := $programs }}
    {{- if and $program.gatewayUrl (eq $gateway.kind "gateway") (eq $gateway.organization $program.organization) }}
    - to: [{podSelector: {matchLabels: {{ include "countersign.selector" (dict "root" $ "program" $gateway) | fromYaml | toJson }}}}]
      ports: [{port: 8080}]
    {{- end }}
    {{- end }}
    {{- range $needs }}
    {{- include "countersign.to" . | nindent 4 }}
    {{- end }}
    {{- if has $program.kind (list "member" "validator") }}
    {{- include "countersign.toLedgerNodes" $ | nindent 4 }}
    {{- end }}
    {{- include "countersign.network.toProxy" $ | nindent 4 }}
    {{- include "countersign.toUrl" (dict "url" ($.Values.tracing).endpoint "rule" $policy.tracing) | nindent 4 }}
    {{- include "countersign.toUrl" (dict "url" ($program.vault).url "rule" $policy.vault) | nindent 4 }}
{{- end }}
{{- end }}
