{{- define "hearth.podMetadata" -}}
labels:
  {{- include "hearth.labels" . | nindent 2 }}
annotations:
  checksum/config: {{ include "hearth.config" . | sha256sum }}
  kubectl.kubernetes.io/default-container: hearth
  {{- if .root.Values.monitoring.annotations }}
  prometheus.io/scrape: "true"
  prometheus.io/port: {{ .admin | quote }}
  {{- end }}
{{- end }}

{{/* A pod's `spec` without its containers. After the drain come the last usage and events. */}}
{{- define "hearth.pod" -}}
{{- $all := .root.Values -}}
terminationGracePeriodSeconds: {{ add (default 0 .values.lingerSeconds) (default 0 .values.drainSeconds) 45 }}
{{- with $all.serviceAccount }}
serviceAccountName: {{ quote . }}
{{- end }}
automountServiceAccountToken: false
enableServiceLinks: false
{{- if include "hearth.hasDrills" . }}
# Process 1 cannot be frozen or killed from inside its namespace.
shareProcessNamespace: true
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 24370
  runAsGroup: 24370
  fsGroup: 24370
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with $all.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
topologySpreadConstraints:
  {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
  - topologyKey: {{ . }}
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels:
        {{- include "hearth.selector" $ | nindent 8 }}
  {{- end }}
volumes:
  - name: config
    configMap: {name: {{ include "hearth.name" . }}}
  - name: cluster
    # A directory has to show its keys before the node list can be signed.
    configMap: {name: {{ quote $all.clusterConfigMap }}, optional: {{ eq .role "directory" }}}
  - name: join
    secret: {secretName: {{ quote $all.joinSecret }}, defaultMode: 288}  # 0440
  - name: tmp
    emptyDir: {medium: Memory, sizeLimit: 64Mi}
  {{- /* An export on its way to or from the store may be too big for memory. */}}
  - name: {{ if eq .role "directory" }}scratch{{ else }}data{{ end }}
    emptyDir: {}
  {{- if eq (include "hearth.credentials" .) "file" }}
  - name: store
    secret: {secretName: {{ quote $all.store.secret }}, defaultMode: 288}
  {{- end }}
  {{- with .values.tlsSecret }}
  - name: tls
    secret: {secretName: {{ quote . }}, defaultMode: 288}
  {{- end }}
{{- end }}

{{/* What all containers have. */}}
{{- define "hearth.container" -}}
{{- $all := .root.Values -}}
{{- $tag := default .root.Chart.AppVersion $all.image.tag -}}
image: "{{ $all.image.repository }}{{ with $all.image.digest }}@{{ . }}{{ else }}:{{ $tag }}{{ end }}"
imagePullPolicy: {{ $all.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
env:
  - {name: HEARTH_ROLE, value: {{ .role }}}
  - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
  - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
  - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
  - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
  - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
  {{- if eq .role "directory" }}
  - {name: TMPDIR, value: /var/tmp}
  {{- end }}
  {{- if $all.store.location }}
  {{- if eq (include "hearth.credentials" .) "variables" }}
  {{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
  - name: {{ . }}
    valueFrom: {secretKeyRef: {name: {{ quote $all.store.secret }}, key: {{ . }}}}
  {{- end }}
  {{- else if eq (include "hearth.credentials" .) "file" }}
  - {name: AWS_SHARED_CREDENTIALS_FILE, value: /etc/hearth-store/credentials}
  {{- end }}
  {{- with $all.store.endpoint }}
  - {name: AWS_ENDPOINT_URL_S3, value: {{ quote . }}}
  {{- end }}
  {{- with $all.store.region }}
  - {name: AWS_REGION, value: {{ quote . }}}
  {{- end }}
  {{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/hearth}
  - {name: tmp, mountPath: /tmp}
  - {name: config, mountPath: /etc/hearth, readOnly: true}
  - {name: cluster, mountPath: /etc/hearth-cluster, readOnly: true}
  - {name: join, mountPath: /etc/hearth-join, readOnly: true}
  {{- if eq .role "directory" }}
  - {name: scratch, mountPath: /var/tmp}
  {{- end }}
  {{- if eq (include "hearth.credentials" .) "file" }}
  - {name: store, mountPath: /etc/hearth-store, readOnly: true}
  {{- end }}
  {{- if .values.tlsSecret }}
  - {name: tls, mountPath: /etc/hearth-tls, readOnly: true}
  {{- end }}
{{- end }}

{{/* The container of the server itself, without its ports. The admin port binds no wildcard. */}}
{{- define "hearth.server" -}}
name: hearth
command: [/usr/bin/hearth, {{ .role }}]
args:
  - --admin=[$(POD_IP)]:{{ .admin }}
  {{- if eq .role "super-peer" }}
  - {{ printf "--public=%s" (tpl .values.publicAddress .root) | quote }}
  {{- end }}
{{ include "hearth.container" . }}
resources: {{ toJson .values.resources }}
{{- with .values.lingerSeconds }}
# kube-proxy passes connections to a terminating pod only while that is ready.
lifecycle: {preStop: {exec: {command: [sleep, {{ int . | quote }}]}}}
{{- end }}
# The admin port opens only when the server has joined and has opened its log.
startupProbe:
  httpGet: {path: /healthz, port: admin}
  periodSeconds: 2
  failureThreshold: 150
livenessProbe:
  httpGet: {path: /healthz, port: admin}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 12
readinessProbe:
  httpGet: {path: /readyz, port: admin}
  periodSeconds: 2
  timeoutSeconds: 2
  failureThreshold: 2
{{- end }}
