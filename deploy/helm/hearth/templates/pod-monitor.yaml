{{- if .Values.monitoring.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ quote .Release.Name }}
  labels: {{ toJson .Values.monitoring.podMonitor.labels }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: hearth
      app.kubernetes.io/instance: {{ quote .Release.Name }}
  podMetricsEndpoints:
    - port: admin
      interval: 15s
      # Some metrics have a label `role` of their own, which the alerting rules read.
      honorLabels: true
      relabelings:
        - {targetLabel: job, replacement: hearth}
        - {targetLabel: environment, replacement: {{ quote .Values.environment }}}
        - {targetLabel: region, replacement: {{ quote .Values.region }}}
        - {targetLabel: role, sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]}
{{- end }}
