{{- define "countersign.labels" -}}
{{ include "countersign.selector" . }}
app.kubernetes.io/part-of: countersign
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .root.Chart.Name .root.Chart.Version }}
{{- end -}}

{{- /* What never changes, and tells one program from all others. */ -}}
{{- define "countersign.selector" -}}
app.kubernetes.io/name: countersign
app.kubernetes.io/instance: {{ .root.Release.Name }}
{{- with .program.program }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- with .program.organization }}
countersign.health/organization: {{ . }}
{{- end }}
{{- end -}}

{{- define "countersign.image" -}}
{{- include "countersign.imageReference" (dict "root" . "image" .Values.image) -}}
{{- end -}}

{{- /* The reference to an image, by its digest if it has one. */ -}}
{{- define "countersign.imageReference" -}}
{{- with .image -}}
{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.root.Chart.AppVersion }}{{ end }}
{{- end -}}
{{- end -}}

{{- /* What is the same in every pod: who it runs as, and where. The user is the image's. */ -}}
{{- define "countersign.pod" -}}
{{- include "countersign.podOfUser" (dict "root" . "user" 10001) -}}
{{- end -}}

{{- define "countersign.podOfUser" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: {{ .user }}
  runAsGroup: {{ .user }}
  fsGroup: {{ .user }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .root.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- with .root.Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .root.Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end -}}

{{- define "countersign.containerPolicy" -}}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end -}}

{{- define "countersign.container" -}}
image: {{ include "countersign.image" . | quote }}
{{ include "countersign.containerPolicy" . }}
env:
  {{- with .Values.javaOptions }}
  - {name: JAVA_OPTS, value: {{ quote . }}}
  {{- end }}
  {{- include "countersign.network.env" . | indent 2 }}
{{- end -}}

{{- /* The name of a Job that is not a hook. A Job's pod template cannot be changed, so another template gets another name. */ -}}
{{- define "countersign.jobName" -}}
{{ .name | trunc 54 | trimSuffix "-" }}-{{ sha256sum .pod | trunc 8 }}
{{- end -}}

{{- /* The spec of the claim for a volume of the form {size, storageClass}. */ -}}
{{- define "countersign.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .storageClass }}
storageClassName: {{ . }}
{{- end }}
resources: {requests: {storage: {{ .size }}}}
{{- end -}}

{{- /* One rule of a NetworkPolicy: these namespaces may come in at this port. */ -}}
{{- define "countersign.from" -}}
{{- with .namespaces -}}
- from:
    {{- range . }}
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ . }}}}
    {{- end }}
  ports: [{port: {{ $.port }}}]
{{- end -}}
{{- end -}}

{{- /* One rule of a NetworkPolicy: these ports may be gone out to; an empty 'to' is any address. */ -}}
{{- define "countersign.to" -}}
- ports:
    {{- range required "a rule under networkPolicy is missing, or has no ports" .ports }}
    - {port: {{ . }}, protocol: TCP}
    {{- if eq (int .) 53 }}
    - {port: 53, protocol: UDP}
    {{- end }}
    {{- end }}
  {{- with .to }}
  to: {{ toJson . }}
  {{- end }}
{{- end -}}
