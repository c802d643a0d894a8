{{- /*
The pod of a job that backs up or restores a program. It has the program's files and volumes, but labels of its own, so
that the program's Service does not select it. Arguments: root, program, job (for the labels), key and arguments.
*/ -}}
{{- define "countersign.backup.pod" -}}
{{- $program := .program -}}
{{- $volume := include "countersign.volume" $program -}}
metadata:
  labels:
    {{- include "countersign.selector" (dict "root" .root "program" .job) | nindent 4 }}
spec:
  {{- include "countersign.pod" .root | nindent 2 }}
  {{- if or (($program.attachments).s3).defaultCredentials ($program.vault).kubernetes }}
  # The access to the bucket or the key service is granted to the program's service account.
  serviceAccountName: {{ $program.name }}
  {{- end }}
  restartPolicy: Never
  {{- if and $volume (not $program.restore) }}
  # Only pods on one node can share the program's volume and its SQLite locks.
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              {{- include "countersign.selector" . | nindent 14 }}
  {{- end }}
  containers:
    - name: {{ first .arguments }}
      {{- include "countersign.container" .root | nindent 6 }}
      args: {{ toJson .arguments }}
      resources: {{ toJson $program.backup.resources }}
      volumeMounts:
        - {name: folder, mountPath: /etc/countersign, readOnly: true}
        - {name: key, mountPath: /etc/countersign-backup, readOnly: true}
        - {name: backups, mountPath: /backups{{ if eq .key.path "identity" }}, readOnly: true{{ end }}}
        - {name: data, mountPath: /var/lib/countersign}
        - {name: temporary, mountPath: /tmp}
        {{- if ($program.attachments).claim }}
        - {name: attachments, mountPath: /var/lib/countersign/attachments}
        {{- end }}
  volumes:
    - name: folder
      {{- include "countersign.folder" . | nindent 6 }}
    - name: key
      secret:
        secretName: {{ .key.secret }}
        defaultMode: 0440
        items: [{key: {{ .key.key }}, path: {{ .key.path }}}]
    - name: backups
      persistentVolumeClaim: {claimName: {{ required (printf "%s needs backup.claim, the claim that holds its backups" $program.organization) $program.backup.claim }}}
    {{- if $volume }}
    - {name: data, persistentVolumeClaim: {claimName: data-{{ $program.name }}-0}}
    {{- else }}
    - {name: data, emptyDir: {}}
    {{- end }}
    - {name: temporary, emptyDir: {}}
    {{- with ($program.attachments).claim }}
    - {name: attachments, persistentVolumeClaim: {claimName: {{ toJson . }}}}
    {{- end }}
{{- end -}}

{{- /* The NetworkPolicy of such a job, which reaches only the program's database, bucket and key service. */ -}}
{{- define "countersign.backup.policy" -}}
{{- $policy := .root.Values.networkPolicy -}}
{{- $context := dict "root" .root "program" .job -}}
{{- if $policy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .name }}
  labels:
    {{- include "countersign.labels" $context | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "countersign.selector" $context | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "countersign.to" $policy.dns | nindent 4 }}
    {{- if (.program.store).postgres }}
    {{- include "countersign.to" $policy.postgres | nindent 4 }}
    {{- end }}
    {{- if (.program.attachments).s3 }}
    {{- include "countersign.to" $policy.s3 | nindent 4 }}
    {{- end }}
    {{- include "countersign.toUrl" (dict "url" (.program.vault).url "rule" $policy.vault) | nindent 4 }}
    {{- if or (.program.attachments).s3 .program.vault }}
    {{- include "countersign.network.toProxy" .root | nindent 4 }}
    {{- end }}
{{- end }}
{{- end -}}
