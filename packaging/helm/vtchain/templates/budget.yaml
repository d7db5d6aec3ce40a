{{- /* SPDX-License-Identifier: Apache-2.0 */}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}-validators
  labels: {{- include "vtchain.labels" . | nindent 4 }}
spec:
  {{- $validators := 0 }}
  {{- range .Values.nodes }}
  {{- if .validator }}{{ $validators = add1 $validators }}{{ end }}
  {{- end }}
  {{- /* maxUnavailable would not count a StatefulSet whose pod is gone. */}}
  minAvailable: {{ max 0 (sub $validators .Values.maxUnavailable) }}
  selector:
    matchLabels:
      {{- include "vtchain.selector" . | nindent 6 }}
      vtchain/validator: "true"
