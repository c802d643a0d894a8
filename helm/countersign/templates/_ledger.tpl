{{- /* The BigchainDB nodes that this release runs, as a map from the organization's id to the node's values. */ -}}
{{- define "countersign.ledgerNodes" -}}
{{- $nodes := dict -}}
{{- range .Values.organizations -}}
  {{- $node := mergeOverwrite (deepCopy ($.Values.ledgerNode | default dict)) (.ledgerNode | default dict) -}}
  {{- if $node.enabled -}}
    {{- $name := printf "%s-%s-ledger" $.Release.Name .id -}}
    {{- include "countersign.checkName" $name -}}
    {{- $addresses := dict "api" (printf "http://%s:9984" $name) "stream" (printf "ws://%s:9985" $name) -}}
    {{- $_ := set $nodes .id (merge (dict "program" "ledger" "organization" .id "name" $name "addresses" $addresses) $node) -}}
  {{- end -}}
{{- end -}}
{{- toYaml $nodes -}}
{{- end -}}

{{- /* The egress rule for the ledger nodes that this release runs, if there are any. */ -}}
{{- define "countersign.toLedgerNodes" -}}
{{- if include "countersign.ledgerNodes" . | fromYaml -}}
{{- $selector := include "countersign.selector" (dict "root" . "program" (dict "program" "ledger")) | fromYaml -}}
{{- include "countersign.to" (dict "ports" (list 9984 9985) "to" (list (dict "podSelector" (dict "matchLabels" $selector)))) -}}
{{- end -}}
{{- end -}}

{{- define "countersign.ledgerImage" -}}
{{- include "countersign.imageReference" (dict "root" .root "image" .node.image) -}}
{{- end -}}

{{- /* A pod that exits as soon as a node's image has been pulled. Arguments: root, program (for the labels) and node. */ -}}
{{- define "countersign.ledgerImagePull.pod" -}}
metadata:
  labels:
    {{- include "countersign.selector" . | nindent 4 }}
spec:
  {{- include "countersign.podOfUser" (dict "root" .root "user" 10002) | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: pull
      image: {{ include "countersign.ledgerImage" . | quote }}
      {{- include "countersign.containerPolicy" .root | nindent 6 }}
      command: ["true"]
      resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 64Mi}}
{{- end -}}
