{{/*
Unless they say otherwise, the templates here and in _pod.tpl take a dictionary with these keys:
  root    the chart's context
  role    directory, super-peer or edge
  values  that role's section of the values
  admin   the port of its probes and metrics
*/}}

{{- define "hearth.name" -}}
{{ .root.Release.Name }}-{{ .role }}
{{- end }}

{{- define "hearth.selector" -}}
app.kubernetes.io/name: hearth
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .role }}
{{- end }}

{{- define "hearth.labels" -}}
{{ include "hearth.selector" . }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
region: {{ .root.Values.region | quote }}
environment: {{ .root.Values.environment | quote }}
{{- end }}

{{- define "hearth.metadata" -}}
name: {{ include "hearth.name" . }}
labels:
  {{- include "hearth.labels" . | nindent 2 }}
{{- end }}

{{/* /etc/hearth/ROLE.toml. A JSON string is also a TOML string. */}}
{{- define "hearth.config" -}}
{{- $all := .root.Values -}}
[node]
data = "/var/lib/hearth/{{ .role }}"
region = {{ toJson $all.region }}
cluster = "/etc/hearth-cluster/cluster.toml"
node_list = "/etc/hearth-cluster/node_list"

[log]
level = {{ toJson $all.logLevel }}

[events]
{{- with $all.events.retention }}
retention = {{ toJson . }}
{{- end }}
flush_interval = {{ toJson $all.events.flushInterval }}
spool_size = {{ toJson $all.events.spoolSize }}
{{- with $all.store.location }}

[store]
location = {{ toJson . }}
{{- end }}

[{{ .role }}]
join_token_file = "/etc/hearth-join/token"
{{- if eq .role "directory" }}
strike_after = {{ toJson .values.strikeAfter }}
{{- else }}
drain_time = "{{ int .values.drainSeconds }}s"
{{- end }}
{{- with .values.bandwidth }}
bandwidth = {{ toJson . }}
{{- end }}
{{- with .values.accountBandwidth }}
account_bandwidth = {{ toJson . }}
{{- end }}
{{- if eq .role "edge" }}
domain = {{ tpl .values.domain .root | toJson }}
{{- with .values.trustedProxies }}
trusted_proxies = {{ toJson . }}
{{- end }}
{{- if or .values.tlsSecret .values.acmeThumbprint }}

[site]
{{- end }}
{{- with .values.acmeThumbprint }}
acme_thumbprint = {{ toJson . }}
{{- end }}
{{- if .values.tlsSecret }}
certificate = "/etc/hearth-tls/tls.crt"
key = "/etc/hearth-tls/tls.key"
{{- end }}
{{- end }}
{{- end }}

{{/* The source of the S3 credentials, or nothing without S3. */}}
{{- define "hearth.credentials" -}}
{{ if .root.Values.store.location }}{{ default "variables" .root.Values.store.credentials }}{{ end }}
{{- end }}

{{- define "hearth.hasDrills" -}}
{{ if and .root.Values.drills.enabled (ne .role "edge") }}true{{ end }}
{{- end }}

{{/* The ConfigMap that is mounted at /etc/hearth. */}}
{{- define "hearth.configMap" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hearth.metadata" . | nindent 2 }}
data:
  {{ .role }}.toml: |
    {{- include "hearth.config" . | nindent 4 }}
  {{- if eq .role "directory" }}
  {{- (.root.Files.Glob "files/{enrol,export}.sh").AsConfig | nindent 2 }}
  {{- end }}
  {{- if eq .role "super-peer" }}
  {{- (.root.Files.Glob "files/await_name.sh").AsConfig | nindent 2 }}
  {{- end }}
  {{- if include "hearth.hasDrills" . }}
  {{- (.root.Files.Glob "files/fault.sh").AsConfig | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "hearth.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "hearth.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "hearth.selector" . | nindent 6 }}
{{- end }}

{{- define "hearth.autoscaler" -}}
{{- $scaling := .values.autoscaling }}
{{- if gt (int $scaling.minReplicas) (int $scaling.maxReplicas) }}
{{- fail (printf "the %s has more minReplicas than maxReplicas" .role) }}
{{- end -}}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "hearth.metadata" . | nindent 2 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "hearth.name" . }}
  minReplicas: {{ $scaling.minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ $scaling.cpuPercent }}}
    {{- if $scaling.loadPercent }}
    - type: Pods
      pods:
        metric: {name: hearth_{{ eq .role "edge" | ternary "edge" "relay" }}_load_ratio}
        target: {type: AverageValue, averageValue: {{ mul 10 $scaling.loadPercent }}m}
    {{- end }}
    {{- if and $scaling.megabitsPerSecond (eq .role "edge") }}
    - type: Pods
      pods:
        metric: {name: hearth_edge_bytes}
        target: {type: AverageValue, averageValue: {{ mul 125 $scaling.megabitsPerSecond }}k}
    {{- end }}
    {{- with $scaling.extraMetrics }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  behavior:
    # Each pod that goes moves its users, so they go one at a time.
    scaleDown:
      stabilizationWindowSeconds: 600
      policies:
        - {type: Pods, value: 1, periodSeconds: 300}
{{- end }}

{{/* Takes a `service` section. A load balancer keeps the callers' addresses, which Hearth limits. */}}
{{- define "hearth.serviceType" -}}
type: {{ .type }}
{{- if eq .type "LoadBalancer" }}
externalTrafficPolicy: Local
{{- end }}
{{- end }}
