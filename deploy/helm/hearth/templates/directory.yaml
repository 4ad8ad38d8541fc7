{{- $it := dict "root" $ "role" "directory" "values" .Values.directory "admin" 24382 }}
{{- $name := include "hearth.name" $it }}
{{- if and .Values.export.enabled (not .Values.store.location) }}
{{- fail "export.enabled needs store.location" }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "hearth.metadata" $it | nindent 2 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.directory.replicas }}
  # No directory is ready before all have shown their keys.
  podManagementPolicy: Parallel
  # A restarted directory is unready until it has caught up. This adds time for its homes to return,
  # but older controllers ignore it together with the policy above.
  minReadySeconds: 30
  selector:
    matchLabels:
      {{- include "hearth.selector" $it | nindent 6 }}
  template:
    metadata:
      {{- include "hearth.podMetadata" $it | nindent 6 }}
    spec:
      {{- include "hearth.pod" $it | nindent 6 }}
      initContainers:
        - name: enrol
          command: [/bin/sh, /etc/hearth/enrol.sh]
          args: [{{ printf "[%s]:24374" (tpl .Values.directory.publicAddress $) | quote }}]
          {{- include "hearth.container" $it | nindent 10 }}
          # A restore runs here.
          resources: {{ toJson .Values.directory.resources }}
      containers:
        - {{ include "hearth.server" $it | indent 10 | trim }}
          ports:
            - {name: control, containerPort: 24374}
            - {name: admin, containerPort: {{ $it.admin }}}
        {{- if .Values.export.enabled }}
        - name: export
          command: [/bin/sh, /etc/hearth/export.sh]
          args:
            - {{ printf "%s/exports" (trimSuffix "/" .Values.store.location) | quote }}
            - {{ int .Values.export.intervalSeconds | quote }}
            - {{ int .Values.export.offsetSeconds | quote }}
          {{- include "hearth.container" $it | nindent 10 }}
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 1Gi}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.directory.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.directory.storage.size }}}
---
{{ include "hearth.configMap" $it }}
---
{{ include "hearth.disruptionBudget" $it }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "hearth.metadata" $it | nindent 2 }}
spec:
  clusterIP: None
  selector:
    {{- include "hearth.selector" $it | nindent 4 }}
  ports:
    - {name: control, port: 24374}
{{- range until (int .Values.directory.replicas) }}
---
# Callers check a directory's key, so each pod needs an address of its own.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ . }}
  labels:
    {{- include "hearth.labels" $it | nindent 4 }}
  annotations: {{ toJson $.Values.directory.service.annotations }}
spec:
  {{- include "hearth.serviceType" $.Values.directory.service | nindent 2 }}
  # A directory without a quorum is unready, and needs the others to reach it.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ . }}
  ports:
    - {name: control, port: 24374}
{{- end }}
