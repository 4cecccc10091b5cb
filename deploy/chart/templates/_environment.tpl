{{- /* The secret settings of all services, and the entries of the Secret. */}}
{{- define "usher.secretNames" -}}
{{- $settings := list }}
{{- $entries := list }}
{{- range include "usher.catalogue" . | fromYaml }}
{{- range .secrets }}
{{- $pair := trimSuffix "?" . | splitList "=" }}
{{- $settings = append $settings (first $pair) }}
{{- $entries = append $entries (last $pair) }}
{{- end }}
{{- end }}
settings: {{ uniq $settings | toJson }}
entries: {{ uniq $entries | toJson }}
{{- end }}

{{- /* The settings that connect a service to the others. */}}
{{- define "usher.wiring" -}}
{{- $services := include "usher.services" .root | fromYaml }}
{{- $service := get $services .component | default dict }}
{{- $scheme := ternary "https" "http" .root.Values.tls.enabled }}
{{- range $name, $peer := $services }}
{{- if $peer.callers }}
{{ $name }}_url: {{ $scheme }}://{{ include "usher.name" (dict "root" $.root "component" $name) }}:{{ $peer.port }}
{{- end }}
{{- end }}
{{- with $service.port }}
listen: "{{ include "usher.address" $.root }}:{{ . }}"
{{- end }}
management_listen: "{{ include "usher.address" .root }}:{{ $service.management }}"
{{- if eq .component "gateway" }}
{{- $management := include "usher.name" (dict "root" .root "component" "management") }}
status_targets: {{ $management }}{{ with $services.keycloak }},{{ $management }}:{{ .management }}{{ end }}
{{- end }}
{{- if .root.Values.tls.enabled }}
tls_certificate_file: /run/tls/tls.crt
tls_key_file: /run/tls/tls.key
tls_authority_file: /run/tls/ca.crt
tls_client_authority_file: /run/tls/ca.crt
{{- end }}
{{- end }}

{{- /* The variables of a component. Each appears once, from the first that has it: `extraEnv`, `secretRefs`, the
settings, the Secret. */}}
{{- define "usher.environment" -}}
{{- $values := include "usher.values" . | fromYaml }}
{{- $references := .root.Values.secretRefs | default dict }}
{{- $names := include "usher.secretNames" .root | fromYaml }}
{{- $known := append (ternary $names.settings $names.entries .root.Values.trial.enabled) "database_ca" }}
{{- range keys $references }}
{{- if not (has . $known) }}{{ fail (printf "secretRefs.%s is none of these: %s" . (sortAlpha $known | join ", ")) }}{{ end }}
{{- end }}

{{- $settings := $values.settings }}
{{- if $settings.provisioning_secret }}
{{- fail "provisioning_secret cannot be under `settings`: put it into the Secret, or use secretRefs" }}
{{- end }}
{{- if include "usher.verifiesWorkloads" . }}
{{- $issuers := print "kubernetes," ($settings.workload_issuers | default "") | nospace | splitList "," }}
{{- $_ := set $settings "workload_issuers" (compact $issuers | uniq | join ",") }}
{{- end }}
{{- if .languages }}
{{- if $settings.languages_dir }}{{ fail "set either `languages` or the setting languages_dir" }}{{ end }}
{{- $_ := set $settings "languages_dir" "/run/languages" }}
{{- end }}
{{- $secrets := list "database_url" }}
{{- if eq .component "migrate" }}
{{- $settings = pick $settings "environment" "allow_embedded" "database_url" "database_url_file" }}
{{- else if eq .component "apply" }}
{{- $secrets = list "provisioning_secret" }}
{{- $settings = pick (include "usher.wiring" . | fromYaml | mergeOverwrite $settings) "public_url" "provisioning_secret_file"
  "identity_url" "organisation_url" "tls_authority_file" "tls_certificate_file" "tls_key_file" }}
{{- $_ := set $settings "public_url" (trimSuffix "/" $settings.public_url) }}
{{- else if eq .component "trial" }}
{{- $secrets = omit $references "database_ca" | keys }}
{{- else }}
{{- $secrets = (get (include "usher.services" .root | fromYaml) .component).secrets }}
{{- $settings = include "usher.wiring" . | fromYaml | mergeOverwrite $settings }}
{{- end }}

{{- $variables := dict "HOME" (dict "value" "/run/home") }}
{{- range $name, $value := $settings }}
{{- /* Helm reads numbers as floats, which `toString` writes as 1e+06. */}}
{{- with ternary $value (toJson $value) (kindIs "string" $value) }}
{{- $_ := set $variables (print "USHER_" (upper $name)) (dict "value" .) }}
{{- end }}
{{- end }}
{{- range $secrets }}
{{- $pair := trimSuffix "?" . | splitList "=" }}
{{- $name := print "USHER_" (first $pair | upper) }}
{{- $reference := get $references (last $pair) }}
{{- if or $reference (not (pick $variables $name (print $name "_FILE"))) }}
{{- /* A file to apply requires the account. The change also restarts the identity service, which then reads a new entry. */}}
{{- $isNeeded := and (eq (first $pair) "provisioning_secret") (include "usher.applyConfigMap" $.root) }}
{{- $entry := dict "name" $.root.Values.secret "key" (last $pair) "optional" (and (hasSuffix "?" .) (not $isNeeded)) }}
{{- $_ := set $variables $name (dict "valueFrom" (dict "secretKeyRef" ($reference | default $entry))) }}
{{- $_ := unset $variables (print $name "_FILE") }}
{{- end }}
{{- end }}

{{- /* Plain values come last, so that they can use the others as $(NAME). */}}
{{- $extra := list }}
{{- $taken := dict }}
{{- range reverse $values.extraEnv }}
{{- if not (hasKey $taken .name) }}{{ $extra = prepend $extra . }}{{ end }}
{{- $_ := set $taken .name true }}
{{- $variables = omit $variables .name (trimSuffix "_FILE" .name) }}
{{- end }}
{{- $plain := list }}
{{- $referenced := list }}
{{- range $name, $variable := $variables }}
{{- $_ := set $variable "name" $name }}
{{- if $variable.valueFrom }}{{ $referenced = append $referenced $variable }}{{ else }}{{ $plain = append $plain $variable }}{{ end }}
{{- end }}
{{- concat $referenced $extra $plain | toYaml }}
{{- end }}
