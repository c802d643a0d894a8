{{- with include "countersign.unsafeValues" . | fromYamlArray }}
{{- fail (printf "the values are not safe:\n- %s" (join "\n- " .)) }}
{{- end }}
