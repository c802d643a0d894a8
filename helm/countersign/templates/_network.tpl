{{- /*
The settings for private certificate authorities and the proxy, as environment variables. Unlike a settings file,
variables also reach the jobs and any command that an operator runs in a pod.
*/ -}}
{{- define "countersign.network.env" -}}
{{- if include "countersign.network.trust" . }}
- {name: COUNTERSIGN_NETWORK_TRUST, value: /etc/countersign/network/ca.crt}
{{- end }}
{{- if ((.Values.network).proxy).url }}
{{- $proxy := .Values.network.proxy }}
{{- $except := list ".svc" ".cluster.local" }}
{{- $names := list }}
{{- range (include "countersign.programs" . | fromYaml).programs }}{{ $names = append $names .name }}{{ end }}
{{- range include "countersign.ledgerNodes" . | fromYaml }}{{ $names = append $names .name }}{{ end }}
{{- range $names }}{{ $except = concat $except (list . (printf "%s.%s" . $.Release.Namespace)) }}{{ end }}
- {name: COUNTERSIGN_NETWORK_PROXY_URL, value: {{ toJson $proxy.url }}}
- {name: COUNTERSIGN_NETWORK_PROXY_EXCEPT, value: {{ concat $except ($proxy.except | default list) | join "," | toJson }}}
{{- with $proxy.user }}
- {name: COUNTERSIGN_NETWORK_PROXY_USER, value: {{ toJson . }}}
- {name: COUNTERSIGN_NETWORK_PROXY_PASSWORD_FILE, value: /etc/countersign/network/proxy-password}
{{- end }}
{{- end }}
{{- end -}}

{{- /* The sources of a projected volume for the files that those variables name. */ -}}
{{- define "countersign.network.files" -}}
{{- with include "countersign.network.trust" . | fromYaml }}
- {{ .kind }}:
    name: {{ .name }}
    items: [{key: {{ .key }}, path: network/ca.crt}]
{{- end }}
{{- if ((.Values.network).proxy).url }}
{{- with .Values.network.proxy.password }}
- secret:
    name: {{ .secret }}
    items: [{key: {{ .key }}, path: network/proxy-password}]
{{- end }}
{{- end }}
{{- end -}}

{{- /* The kind, name and key of the object that holds the private certificate authorities, if there is one. */ -}}
{{- define "countersign.network.trust" -}}
{{- with (.Values.network).trust -}}
{{- if or .configMap .secret -}}
{{- toYaml (dict "kind" (empty .secret | ternary "configMap" "secret") "name" (or .secret .configMap) "key" .key) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- /* The egress rule for the proxy, if there is one. */ -}}
{{- define "countersign.network.toProxy" -}}
{{- include "countersign.toUrl" (dict "url" ((.Values.network).proxy).url "rule" .Values.networkPolicy.proxy) -}}
{{- end -}}

{{- /* The egress rule for a URL that may be empty. A rule without ports gets the port of the URL. */ -}}
{{- define "countersign.toUrl" -}}
{{- with .url -}}
{{- $url := urlParse . -}}
{{- $port := regexFind ":[0-9]+$" $url.host | trimPrefix ":" | default (eq $url.scheme "https" | ternary "443" "80") -}}
{{- include "countersign.to" (merge (deepCopy ($.rule | default dict)) (dict "ports" (list $port))) -}}
{{- end -}}
{{- end -}}
