{{- /* SPDX-License-Identifier: Apache-2.0 */}}
{{- if .Values.pages }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-pages
  labels: {{- include "vtchain.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "vtchain.selector" . | nindent 4 }}
    vtchain/pages: "true"
  ports:
    - {name: http, port: 80, targetPort: pages}
{{- end }}
{{- if .Values.ingress.enabled }}
{{- if not .Values.pages }}
{{- fail "ingress.enabled needs pages: add [pages] to the deployment file and run `vtchain net init` again" }}
{{- end }}
{{- $hosts := list .Values.pages.host .Values.pages.walletHost | uniq }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ .Release.Name }}-pages
  labels: {{- include "vtchain.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.ingress.annotations }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: {{ toJson $hosts }}
      {{- with .Values.ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    {{- range $hosts }}
    - host: {{ quote . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ $.Release.Name }}-pages
                port: {name: http}
    {{- end }}
{{- end }}
