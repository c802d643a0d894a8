{{- if .Values.ingress.enabled }}
{{- range $program := (include "countersign.programs" . | fromYaml).programs }}
{{- with $program.host }}
{{- $annotations := dict }}
{{- if eq ($.Values.ingress.controller | default "") "ingress-nginx" }}
{{- $annotations = include "countersign.ingressNginxAnnotations" $program | fromYaml }}
{{- end }}
{{- range $name, $value := $.Values.ingress.annotations }}
{{- $annotations = kindIs "invalid" $value | ternary (omit $annotations $name) (set $annotations $name $value) }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $program.name }}
  labels:
    {{- include "countersign.labels" (dict "root" $ "program" $program) | nindent 4 }}
  annotations:
    {{- toYaml $annotations | nindent 4 }}
spec:
  {{- with $.Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with $.Values.ingress.tlsSecret }}
  tls:
    - secretName: {{ . }}
      hosts: [{{ $program.host }}]
  {{- end }}
  rules:
    - host: {{ . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ $program.name }}
                port: {name: api}
{{- end }}
{{- end }}
{{- end }}

{{- /* Allows large uploads, keeps event streams open, and disables response buffering, which would delay events. */ -}}
{{- define "countersign.ingressNginxAnnotations" -}}
nginx.ingress.kubernetes.io/proxy-body-size: 100m
nginx.ingress.kubernetes.io/proxy-buffering: "off"
nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
nginx.ingress.kubernetes.io/proxy-send-timeout: "3600"
{{- if .tlsSecret }}
nginx.ingress.kubernetes.io/backend-protocol: HTTPS
{{- end }}
{{- end -}}
