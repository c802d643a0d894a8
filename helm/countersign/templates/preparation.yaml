{{- /*
Before programs start: topics, and the lanes' first transactions on the ledger. Both are hooks, since programs wait for
neither: they end with a clear message, and 'helm install --wait' would wait for jobs that come after them.
Doing it again changes nothing.

If the release runs a ledger node, a hook would wait for a node that Helm has not created yet. The job that opens the
lanes is then an ordinary object, and retries until enough members have started their nodes.
*/ -}}
{{- $policy := .Values.networkPolicy }}
{{- $create := list "topics" "create" "--settings" "/etc/countersign/settings.yaml" }}
{{- if .Values.preparation.rights }}{{ $create = append $create "--rights" }}{{ end }}
{{- $topics := dict "kind" "preparation" "program" "topics" "name" (printf "%s-topics" .Release.Name) "kafkaSecret" .Values.preparation.kafkaSecret "amendments" .Values.consortium.amendments "needs" (list $policy.dns $policy.kafka) "arguments" $create }}
{{- $hosted := include "countersign.ledgerNodes" . | fromYaml }}
{{- $nodes := list }}
{{- range $hosted }}{{ $nodes = append $nodes .addresses }}{{ end }}
{{- $nodes = concat $nodes (.Values.ledger.nodes | default list) | uniq }}
{{- if and .Values.organizations .Values.preparation.lanes (not $nodes) }}
{{- fail "the job that opens the lanes needs ledger.nodes: set that value, or set preparation.lanes to false" }}
{{- end }}
{{- $apis := list }}{{ $streams := list }}
{{- range $nodes }}{{ $apis = append $apis .api }}{{ $streams = append $streams .stream }}{{ end }}
{{- $lanes := dict "kind" "preparation" "program" "lanes" "name" (printf "%s-lanes" .Release.Name) "needs" (list $policy.dns $policy.ledger) "arguments" (list "consortium" "open" "/etc/countersign/genesis.json" "--ledger" (join "," $apis) "--ledger-stream" (join "," $streams)) }}
{{- range $job := list (and .Values.preparation.topics .Values.kafka.bootstrapServers $topics) (and .Values.preparation.lanes $nodes $lanes) }}
{{- if $job }}
{{- $context := dict "root" $ "program" $job }}
{{- $hook := or (eq $job.program "topics") (empty $hosted) }}
{{- $pod := include "countersign.preparationPod" (merge (dict "restart" ($hook | ternary "Never" "OnFailure")) $context) }}
{{- $name := $hook | ternary $job.name (include "countersign.jobName" (dict "name" $job.name "pod" $pod)) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels:
    {{- include "countersign.labels" $context | nindent 4 }}
  {{- if $hook }}
  annotations:
    {{- include "countersign.before" "1" | nindent 4 }}
  {{- end }}
spec:
  {{- if $hook }}
  backoffLimit: 5
  activeDeadlineSeconds: {{ $.Values.preparation.deadlineSeconds }}
  {{- else }}
  backoffLimit: 2147483647
  {{- end }}
  template:
    {{- $pod | nindent 4 }}
{{- if eq $job.program "topics" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $job.name }}
  labels:
    {{- include "countersign.labels" $context | nindent 4 }}
  annotations:
    {{- include "countersign.before" "0" | nindent 4 }}
data:
  settings.yaml: |
    consortium: consortium.json
    {{- if $job.amendments }}
    amendments: amendments.json
    {{- end }}
    application: {{ $.Values.validator.application }}
    {{- include "countersign.settings.kafka" $context | nindent 4 }}
{{- end }}
{{- if $policy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "countersign.labels" $context | nindent 4 }}
  {{- if $hook }}
  annotations:
    {{- include "countersign.before" "0" | nindent 4 }}
  {{- end }}
spec:
  podSelector:
    matchLabels:
      {{- include "countersign.selector" $context | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- range $job.needs }}
    {{- include "countersign.to" . | nindent 4 }}
    {{- end }}
    {{- if eq $job.program "lanes" }}
    {{- include "countersign.toLedgerNodes" $ | nindent 4 }}
    {{- include "countersign.network.toProxy" $ | nindent 4 }}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "countersign.preparationPod" -}}
metadata:
  labels:
    {{- include "countersign.selector" . | nindent 4 }}
spec:
  {{- include "countersign.pod" .root | nindent 2 }}
  restartPolicy: {{ .restart }}
  containers:
    - name: {{ .program.program }}
      {{- include "countersign.container" .root | nindent 6 }}
      args: {{ toJson .program.arguments }}
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: folder, mountPath: /etc/countersign, readOnly: true}
        - {name: temporary, mountPath: /tmp}
  volumes:
    - name: folder
      {{- if eq .program.program "topics" }}
      {{- include "countersign.folder" . | nindent 6 }}
      {{- else }}
      projected:
        defaultMode: 0440
        sources:
          - configMap:
              name: {{ .root.Values.consortium.configMap }}
              items: [{key: genesis.json, path: genesis.json}]
          {{- include "countersign.network.files" .root | indent 10 }}
      {{- end }}
    - {name: temporary, emptyDir: {}}
{{- end -}}

{{- define "countersign.before" -}}
helm.sh/hook: pre-install,pre-upgrade
helm.sh/hook-weight: {{ . | quote }}
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end -}}
