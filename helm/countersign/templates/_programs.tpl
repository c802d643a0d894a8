{{- /*
Everything that runs, as a list under 'programs': each organization's own service, and its validator, notification
service and gateway where they are switched on. Each has what its kind has, overlaid by what the organization says, and:
  kind       member, validator, notification or gateway
  program    what 'countersign run' calls it
  name       of its objects
  callees    the kinds of its organization's programs that it calls
  backup     the organization's backup values, if the program is backed up or restored
  restore    the values of its restore, during which it has no replicas
*/ -}}
{{- define "countersign.programs" -}}
{{- $programs := list -}}
{{- $hosted := include "countersign.ledgerNodes" . | fromYaml -}}
{{- range $organization := $.Values.organizations -}}
  {{- $id := $organization.id -}}
  {{- $own := omit $organization "validator" "notification" "gateway" "ledgerNode" "backup" "restore" -}}
  {{- $backup := mergeOverwrite (deepCopy ($.Values.backup | default dict)) ($organization.backup | default dict) -}}
  {{- $ledgerNodes := $organization.ledgerNodes | default $.Values.ledger.nodes | default list -}}
  {{- with get $hosted $id -}}
    {{- $ledgerNodes = prepend $ledgerNodes .addresses | uniq -}}
  {{- end -}}
  {{- if not $ledgerNodes -}}
    {{- fail (printf "%s needs a ledger node: set ledger.nodes, or enable ledgerNode" $id) -}}
  {{- end -}}
  {{- $member := mergeOverwrite (deepCopy $.Values.member) $own (dict "kind" "member" "program" $organization.role "name" $id "enabled" true) -}}
  {{- $validator := mergeOverwrite (deepCopy $.Values.validator) ($organization.validator | default dict) (dict "kind" "validator" "program" "validator" "name" (printf "%s-validator" $id)) -}}
  {{- $notification := mergeOverwrite (deepCopy $.Values.notification) ($organization.notification | default dict) (dict "kind" "notification" "program" "notification" "name" (printf "%s-notification" $id) "recordsHost" $member.host) -}}
  {{- $gateway := mergeOverwrite (deepCopy $.Values.gateway) ($organization.gateway | default dict) (dict "kind" "gateway" "program" "gateway" "name" (printf "%s-gateway" $id) "replicas" 1) -}}
  {{- if $gateway.enabled -}}
    {{- if not $gateway.tokens -}}
      {{- fail (printf "the gateway of %s needs gateway.tokens: how it gets tokens for the organization's service" $id) -}}
    {{- end -}}
    {{- $service := include "countersign.internalUrl" (dict "root" $ "program" $member) -}}
    {{- $_ := set $gateway "outbound" (merge (dict "services" (dict $id $service)) $gateway.tokens) -}}
    {{- $_ := set $gateway "role" $organization.role -}}
    {{- $_ := set $gateway "callees" (list "member") -}}
    {{- if and $notification.enabled (or (dig "settings" "feeds" dict $gateway) (dig "subscriptions" "enabled" false $gateway)) -}}
      {{- $_ := set $gateway "eventsUrl" (include "countersign.internalUrl" (dict "root" $ "program" $notification)) -}}
      {{- $_ := set $gateway "callees" (append $gateway.callees "notification") -}}
    {{- end -}}
    {{- $_ := set $member "gatewayUrl" (include "countersign.internalUrl" (dict "root" $ "program" $gateway)) -}}
    {{- $_ := set $member "callees" (list "gateway") -}}
  {{- end -}}
  {{- range $part, $program := dict "service" $member "gateway" $gateway "notification" $notification -}}
    {{- $restore := get ($organization.restore | default dict) $part -}}
    {{- if and $restore (not (and $program.enabled (or (eq $part "service") (include "countersign.volume" $program)))) -}}
      {{- fail (printf "%s sets restore.%s, but that program is not enabled or has no volume" $id $part) -}}
    {{- end -}}
    {{- if and $program.enabled (or $backup.enabled $restore) -}}
      {{- $_ := set $program "backup" $backup -}}
    {{- end -}}
    {{- with $restore -}}
      {{- $_ := set $program "restore" (merge (dict "part" $part "identity" $organization.restore.identity) .) -}}
      {{- $_ := set $program "replicas" 0 -}}
    {{- end -}}
  {{- end -}}
  {{- range $program := list $member $validator $notification $gateway -}}
    {{- if $program.enabled -}}
      {{- $name := printf "%s-%s" $.Release.Name $program.name -}}
      {{- include "countersign.checkName" $name -}}
      {{- $shared := dict "organization" $id "name" $name "ledgerNodes" $ledgerNodes -}}
      {{- $programs = append $programs (mergeOverwrite $program $shared) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- $names := list -}}
{{- range concat $programs (values $hosted) -}}{{- $names = append $names .name -}}{{- end -}}
{{- if ne (len $names) (len (uniq $names)) -}}
  {{- fail (printf "an organization stands twice in 'organizations', or its id ends like another one's program: %s" (join ", " $names)) -}}
{{- end -}}
{{- include "countersign.checks" (dict "root" $ "programs" $programs) -}}
{{- toYaml (dict "programs" $programs) -}}
{{- end -}}

{{- /* The URL by which the other programs of its organization call a program. Its name has no release prefix yet. */ -}}
{{- define "countersign.internalUrl" -}}
{{- with .program -}}
{{- .internalUrl | default (printf "%s://%s-%s:8080" (empty .tlsSecret | ternary "http" "https") $.root.Release.Name .name) -}}
{{- end -}}
{{- end -}}

{{- /* The scheme with which clients outside the cluster reach a program's 'host'. */ -}}
{{- define "countersign.publicScheme" -}}
{{- if (.Values.httpRoute).enabled -}}
  {{- .Values.httpRoute.scheme -}}
{{- else -}}
  {{- empty .Values.ingress.tlsSecret | ternary "http" "https" -}}
{{- end -}}
{{- end -}}

{{- /* The volume that a program keeps its data on, if it has one: then it is a StatefulSet. */ -}}
{{- define "countersign.volume" -}}
{{- $volume := eq .kind "member" | ternary (dig "volume" dict (.store | default dict)) (.volume | default dict) -}}
{{- with $volume }}{{ toYaml . }}{{ end -}}
{{- end -}}

{{- /* Whether it may ask https addresses for the keys of issuers: "yes", or nothing. */ -}}
{{- define "countersign.asksIssuers" -}}
{{- range .Values.auth.issuers }}{{ if .jwksUri }}yes{{ end }}{{ end -}}
{{- end -}}

{{- /* The ports on which a gateway takes HL7 v2, as a list under 'ports'. */ -}}
{{- define "countersign.mllpPorts" -}}
{{- $ports := list -}}
{{- range dig "mllp" dict (.settings | default dict) -}}
  {{- $ports = append $ports (int (.port | default 2575)) -}}
{{- end -}}
{{- toYaml (dict "ports" $ports) -}}
{{- end -}}
