{{- /* Only the last release can run beside this one. Helm renders all templates before it applies any, so this failure
changes nothing. An upgrade that stops all services passes. Without a cluster, `lookup` finds nothing: then the migration
refuses, and new pods stay unready. The chart's version counts, because an image's tag can be any number. */}}
{{- if include "usher.running" . | fromYamlArray }}
{{- $version := semver .Chart.Version }}
{{- $last := printf "%d.%d.0" $version.Major (sub $version.Minor 1) }}
{{- range $component, $_ := include "usher.catalogue" . | fromYaml }}
{{- $name := include "usher.name" (dict "root" $ "component" $component) }}
{{- $deployment := lookup "apps/v1" "Deployment" $.Release.Namespace $name }}
{{- $installed := dig "metadata" "labels" "helm.sh/chart" "" $deployment | regexFind "[0-9]+[.][0-9]+[.][0-9]+" }}
{{- if and $installed (dig "spec" "replicas" 0 $deployment) (semverCompare (print "<" $last) $installed) }}
{{- fail (printf "%s runs Usher %s, which cannot run beside %s. Upgrade to %s first. Or stop all services by upgrading with --set replicas=0, wait until their pods have ended, and upgrade again with your usual replicas" $name $installed $.Chart.Version $last) }}
{{- end }}
{{- end }}
{{- end }}
