{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{- define "vtchain.selector" -}}
app.kubernetes.io/name: vtchain
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "vtchain.labels" -}}
{{ include "vtchain.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}
