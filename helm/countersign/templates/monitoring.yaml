{{- /* The objects for the Prometheus Operator, and the dashboard for Grafana. */ -}}
{{- $labels := include "countersign.labels" (dict "root" $ "program" dict) | fromYaml }}
{{- if .Values.monitoring.enabled }}
{{- $operatorLabels := merge (deepCopy .Values.monitoring.labels) $labels }}
{{- $namespace := .Release.Namespace }}
{{- $job := printf "%s/%s" $namespace .Release.Name }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{ dict "name" .Release.Name "labels" $operatorLabels | toJson }}
spec:
  selector:
    matchLabels:
      {{- include "countersign.selector" (dict "root" $ "program" dict) | nindent 6 }}
  podMetricsEndpoints:
    - port: management
      path: /metrics
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ quote $job }}}
        - action: replace
          sourceLabels: [__meta_kubernetes_pod_label_countersign_health_organization]
          targetLabel: countersign_organization
        - action: replace
          sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: countersign_program
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{ dict "name" .Release.Name "labels" $operatorLabels | toJson }}
spec:
  {{- .Files.Get "alerts.yaml" | fromYaml | toYaml | nindent 2 }}
---
# Declares the pods and backups of this release, so that the alerts notice one that Prometheus has never seen.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{ dict "name" (printf "%s-inventory" .Release.Name) "labels" $operatorLabels | toJson }}
spec:
  groups:
    - name: countersign-inventory
      rules:
        {{- range $program := (include "countersign.programs" . | fromYaml).programs }}
        {{- $scale := printf "kube_deployment_spec_replicas{namespace=%q, deployment=%q}" $namespace $program.name }}
        {{- if include "countersign.volume" $program }}
        {{- $scale = printf "kube_statefulset_replicas{namespace=%q, statefulset=%q}" $namespace $program.name }}
        {{- end }}
        # Prefer the count from kube-state-metrics, because it also follows 'kubectl scale'.
        - record: countersign:expected_replicas
          expr: {{ printf "max(%s) or vector(%d)" $scale (int $program.replicas) | quote }}
          labels:
            job: {{ quote $job }}
            namespace: {{ quote $namespace }}
            countersign_organization: {{ quote $program.organization }}
            countersign_program: {{ quote $program.program }}
        {{- if dig "backup" "enabled" false $program }}
        - record: countersign:scheduled_backup
          expr: vector(1)
          labels:
            namespace: {{ quote $namespace }}
            cronjob: {{ printf "%s-backup" $program.name | quote }}
            countersign_organization: {{ quote $program.organization }}
        {{- end }}
        {{- end }}
{{- end }}
{{- if dig "dashboard" "enabled" false .Values.monitoring }}
{{- $sidecarLabels := .Values.monitoring.dashboard.labels | default dict }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{ dict "name" (printf "%s-grafana-dashboard" .Release.Name) "labels" (merge (deepCopy $sidecarLabels) $labels) | toJson }}
data:
  countersign.json: {{ .Files.Get "dashboard.json" | quote }}
{{- end }}
