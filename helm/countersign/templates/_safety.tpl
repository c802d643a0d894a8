{{- /* The unsafe values of this release, as a YAML list of messages. */ -}}
{{- define "countersign.unsafeValues" -}}
{{- if eq (.Values.auth.privacy | default "") "legacy" }}
- The privacy mode 'legacy' no longer exists. Prepare your clients as described in docs/upgrade.md#from-050, and
  then delete auth.privacy.
{{- end }}
{{- if and (or .Values.organizations .Values.kafka.bootstrapServers .Values.ledger.nodes) (not .Values.image.repository) }}
- image.repository is not set, and the project publishes no images on Docker Hub. Push the image
  countersign/countersign to your registry, and set image.repository to its name there.
{{- end }}
{{- if and .Values.preparation.topics (include "countersign.kafkaIsExposed" (dict "root" $ "program" .Values.preparation)) }}
- The job that creates the topics would connect to Kafka without TLS. Set preparation.kafkaSecret. On a network that you
  trust, set kafka.allowPlaintext to true instead.
{{- end }}
{{- range $name, $issuer := .Values.auth.issuers }}
{{- if not (or .organization .organizations) }}
- auth.issuers.{{ $name }} does not name the organization that its tokens act for. Set its 'organization', or list under
  'organizations' those that its tokens may name.
{{- end }}
{{- end }}
{{- range include "countersign.ledgerNodes" . | fromYaml }}
{{- if not .image.repository }}
- ledgerNode.image.repository is not set for {{ .name }}, and the project publishes no images on Docker Hub. Push the
  image countersign/bigchaindb to your registry, and set ledgerNode.image.repository to its name there.
{{- end }}
{{- if include "countersign.peerPortIsOpen" (dict "service" .peerService "policy" $.Values.networkPolicy) }}
- The {{ .peerService.type }} Service {{ .name }}-peers opens Tendermint's peer port to any address. Use a LoadBalancer
  with the other nodes' addresses in ledgerNode.peerService.sourceRanges. If a firewall or a private network already
  restricts the port, set ledgerNode.peerService.restrictedExternally to true.
{{- end }}
{{- end }}
{{- range (include "countersign.programs" . | fromYaml).programs }}
{{- if and (.webhooks).enabled (not (include "countersign.volume" .)) }}
- The notification service {{ .name }} has webhooks but no volume, so it loses all subscriptions if Kafka moves or loses
  its data. Set notification.volume.size.
{{- end }}
{{- if and (ne .kind "gateway") (include "countersign.kafkaIsExposed" (dict "root" $ "program" .)) }}
- {{ .name }} would connect to Kafka without TLS. Set {{ .kind }}.kafkaSecret, and do not override security.protocol in
  kafka.client. On a network that you trust, set kafka.allowPlaintext to true instead.
{{- end }}
{{- if include "countersign.postgresIsExposed" ((.store).postgres).url }}
- {{ .name }} could connect to PostgreSQL without TLS. Add sslmode=verify-full to the query of store.postgres.url. On a
  network that you trust, add sslmode=require or sslmode=disable instead.
{{- end }}
{{- $gateway := .name }}
{{- range include "countersign.missingTimeZones" (.settings | default dict) | fromYamlArray }}
- {{ $gateway }} cannot interpret times without an offset. Set gateway.settings.{{ . }} to the senders' time zone, such
  as America/Chicago.
{{- end }}
{{- end }}
{{- end -}}

{{- /* Returns "yes" if a program would refuse its Kafka settings, because they name other machines without TLS. */ -}}
{{- define "countersign.kafkaIsExposed" -}}
{{- $protocol := get (include "countersign.kafkaClient" . | fromYaml) "security.protocol" | trim | upper -}}
{{- if not (or .root.Values.kafka.allowPlaintext (has $protocol (list "SSL" "SASL_SSL"))) -}}
  {{- range .root.Values.kafka.bootstrapServers }}{{ if not (include "countersign.isLoopback" .) }}yes{{ end }}{{ end -}}
{{- end -}}
{{- end -}}

{{- /* Returns "yes" if a JDBC URL names another machine, and lets the driver fall back to a connection without TLS. */ -}}
{{- define "countersign.postgresIsExposed" -}}
{{- with . -}}
  {{- $mode := regexFindAll "[?&]sslmode=[^&]*" . -1 | last | default "" | splitList "=" | last | lower -}}
  {{- $verifies := and (not $mode) (regexMatch "[?&]ssl(=(?i:true)?)?(&|$)" .) -}}
  {{- if not (or $verifies (has $mode (list "disable" "require" "verify-ca" "verify-full"))) -}}
    {{- range trimPrefix "jdbc:postgresql://" . | splitList "/" | first | splitList "," -}}
      {{- if not (include "countersign.isLoopback" .) }}yes{{ end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "countersign.isLoopback" -}}
{{- if regexMatch `^((?i:localhost)|127(\.[0-9]+){3}|\[::1\])(:[0-9]+)?$` . }}yes{{ end -}}
{{- end -}}

{{- /* The time zone settings that are missing from a gateway's configured inputs, as a YAML list. */ -}}
{{- define "countersign.missingTimeZones" -}}
{{- range $name, $endpoint := .mllp }}
{{- if not (dig "time-zone" "" ($endpoint | default dict)) }}
- mllp.{{ $name }}.time-zone
{{- end }}
{{- end }}
{{- if and .x12 (not .x12.zone) }}
- x12.zone
{{- end }}
{{- end -}}

{{- /*
Returns "yes" if any address outside the cluster can connect to a ledger node's peer Service. A NodePort hides the
source addresses, so a network policy cannot restrict it.
*/ -}}
{{- define "countersign.peerPortIsOpen" -}}
{{- $restricted := or (not .service) (.service).restrictedExternally (not (has (.service).type (list "LoadBalancer" "NodePort"))) -}}
{{- if and (not $restricted) (eq .service.type "LoadBalancer") -}}
  {{- range list .service.sourceRanges (and .policy.enabled (.policy.ledgerPeers).to) -}}
    {{- /* An address block with the prefix length 0 contains every address. */ -}}
    {{- $restricted = or $restricted (and . (not (contains "/0\"" (toJson .)))) -}}
  {{- end -}}
{{- end -}}
{{- if not $restricted }}yes{{ end -}}
{{- end -}}
