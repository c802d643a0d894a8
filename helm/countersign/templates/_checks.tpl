{{- /* Refuses combinations of values that cannot work. The schema checks only one value or one organization at a time. */ -}}
{{- define "countersign.checks" -}}
{{- with .root.Values.network -}}
  {{- if and (.trust).configMap (.trust).secret -}}
    {{- fail "set either network.trust.configMap or network.trust.secret, not both" -}}
  {{- end -}}
  {{- if ne (empty (.proxy).user) (empty (.proxy).password) -}}
    {{- fail "set both network.proxy.user and network.proxy.password, or neither" -}}
  {{- end -}}
{{- end -}}
{{- /* 'auto' is the default of 0.5.0, which 'helm upgrade --reuse-values' keeps. */ -}}
{{- if and .root.Values.ingress.enabled (eq (.root.Values.ingress.controller | default "") "auto") -}}
  {{- fail "the chart no longer guesses the Ingress controller: set ingress.controller to 'ingress-nginx' or 'other'" -}}
{{- end -}}
{{- $owners := dict -}}
{{- range $program := .programs -}}
  {{- if eq .kind "member" -}}
    {{- if hasKey .store "volume" -}}
      {{- if not .store.volume.size -}}
        {{- fail (printf "%s needs store.volume.size" .organization) -}}
      {{- end -}}
      {{- if gt (int .replicas) 1 -}}
        {{- fail (printf "%s has %d replicas, but only one pod can use its SQLite volume: set replicas to 1, or use store.postgres" .organization (int .replicas)) -}}
      {{- end -}}
    {{- end -}}
    {{- with (.attachments).s3 -}}
      {{- if eq (empty .defaultCredentials) (empty .accessKeyId) -}}
        {{- fail (printf "attachments.s3 of %s needs one source of credentials: set either accessKeyId and secretAccessKey, or defaultCredentials: true" $program.organization) -}}
      {{- end -}}
    {{- end -}}
    {{- with include "countersign.attachmentStore" . -}}
      {{- if hasKey $owners . -}}
        {{- fail (printf "%s and %s store attachments in the same %s, so each would delete the other's files: give each its own" (get $owners .) $program.organization .) -}}
      {{- end -}}
      {{- $_ := set $owners . $program.organization -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- /* Kubernetes adds 11 characters to the names of StatefulSets and CronJobs, and allows 63. */ -}}
{{- define "countersign.checkName" -}}
{{- if gt (len .) 52 -}}
  {{- fail (printf "the name %s has more than 52 characters: choose a shorter release name" .) -}}
{{- end -}}
{{- end -}}

{{- /* Describes the claim or bucket in which a program stores attachments, if it has one. */ -}}
{{- define "countersign.attachmentStore" -}}
{{- with (.attachments).claim }}claim {{ . }}{{ end -}}
{{- with (.attachments).s3 }}bucket {{ .bucket }}{{ with .endpoint }} at {{ . }}{{ end }}{{ end -}}
{{- end -}}

{{- /* Warns about combinations that work only in part, or only with certain certificates and volumes. */ -}}
{{- define "countersign.warnings" -}}
{{- $programs := (include "countersign.programs" . | fromYaml).programs }}
{{- range $program := $programs }}
{{- if and .tlsSecret (not .internalUrl) (not (include "countersign.network.trust" $)) }}
{{- $called := and .host ($.Values.httpRoute).enabled }}
{{- range $programs }}
{{- $called = or $called (and (eq .organization $program.organization) (has $program.kind (.callees | default list))) }}
{{- end }}
{{- if $called }}

WARNING: {{ .name }} has a tlsSecret, but its callers in the cluster trust only public certificate authorities,
which do not certify that name. Set network.trust to the certificate's issuer, or set internalUrl.
{{- end }}
{{- end }}
{{- if .restore }}

WARNING: {{ .name }} is stopped for a restore. When the job has completed, remove 'restore' from the values of
{{ .organization }} and upgrade the release.
{{- end }}
{{- if and (.store).postgres (not (include "countersign.attachmentStore" .)) }}

WARNING: {{ .organization }} uses PostgreSQL and has no attachment store. Its service rejects large documents, and
refuses other organizations' changes that contain one. Set attachments.s3 or attachments.claim.
{{- end }}
{{- if and (.store).postgres (.attachments).claim }}
{{- $claim := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace .attachments.claim }}
{{- if and $claim (not (has "ReadWriteMany" $claim.spec.accessModes)) }}

WARNING: The claim {{ .attachments.claim }} is not ReadWriteMany, so pods of {{ .name }} on a second node cannot start.
This also blocks upgrades, which start a new pod first. Use a ReadWriteMany claim or attachments.s3.
{{- end }}
{{- end }}
{{- end }}
{{- if and .Values.ingress.enabled (eq (.Values.ingress.controller | default "") "ingress-nginx") }}

WARNING: The Ingresses have annotations for ingress-nginx, which no longer receives security fixes. Move to httpRoute;
see "Publish the APIs" in the chart's README.md.
{{- end }}
{{- end -}}
