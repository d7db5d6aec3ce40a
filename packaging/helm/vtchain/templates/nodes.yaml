{{- /* SPDX-License-Identifier: Apache-2.0

Each node is a StatefulSet of its own, because the pods of one set share their
Secrets, and no pod may see another validator's key. */}}
{{- if not .Values.nodes }}
{{- fail "there are no nodes: pass --values with the kubernetes/values.yaml that `vtchain net init` wrote" }}
{{- end }}
{{- range .Values.nodes }}
---
# The vote records must outlast the data's volume. This is no claim template,
# because an upgrade cannot add one.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: votes-{{ .name }}
  labels: {{- include "vtchain.labels" $ | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  {{- with $.Values.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ $.Values.storage.votesSize | default "1Gi" }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .name | quote }}
  labels: {{- include "vtchain.labels" $ | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ .name | quote }}
  # A node is not ready without a quorum, so nothing may wait for it.
  podManagementPolicy: Parallel
  updateStrategy:
    type: {{ $.Values.updateStrategy }}
  selector:
    matchLabels:
      {{- include "vtchain.selector" $ | nindent 6 }}
      vtchain/node: {{ .name | quote }}
  template:
    metadata:
      labels:
        {{- include "vtchain.labels" $ | nindent 8 }}
        vtchain/node: {{ .name | quote }}
        vtchain/validator: {{ .validator | quote }}
        vtchain/pages: {{ .pages | quote }}
      annotations: {{ toJson $.Values.podAnnotations }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext: {{ toJson $.Values.podSecurityContext }}
      imagePullSecrets: {{ toJson $.Values.image.pullSecrets }}
      nodeSelector: {{ toJson $.Values.nodeSelector }}
      tolerations: {{ toJson $.Values.tolerations }}
      {{- if $.Values.affinity }}
      affinity: {{ toJson $.Values.affinity }}
      {{- else }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "vtchain.selector" $ | nindent 20 }}
      {{- end }}
      containers:
        - name: node
          image: "{{ $.Values.image.repository }}:{{ $.Values.image.tag | default $.Chart.AppVersion }}"
          imagePullPolicy: {{ $.Values.image.pullPolicy }}
          command: [/usr/sbin/vtchaind, /node/node.ini]
          env: {{ toJson $.Values.extraEnv }}
          resources: {{ toJson $.Values.resources }}
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: peers, containerPort: {{ .port }}}
            - {name: api, containerPort: {{ .apiPort }}}
            - {name: probes, containerPort: {{ .probePort }}}
            {{- range .otherPorts | default list | uniq }}
            - {name: port-{{ . }}, containerPort: {{ . }}}
            {{- end }}
            {{- if .pages }}
            - {name: pages, containerPort: {{ $.Values.pages.port }}}
            {{- end }}
          # /health answers during a replay, so no startup probe is needed.
          livenessProbe:
            httpGet: {path: /health, port: probes}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /ready, port: probes}
            timeoutSeconds: 5
            periodSeconds: 5
          volumeMounts:
            - {name: node, mountPath: /node, readOnly: true}
            - {name: grants, mountPath: /node/grants, readOnly: true}
            - {name: recoveries, mountPath: /node/recoveries, readOnly: true}
            - {name: data, mountPath: /node/data}
            - {name: votes, mountPath: /node/data.votes}
            - {name: tmp, mountPath: /tmp}
            {{- range $.Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        # 288 is the mode 0440.
        - name: node
          secret: {secretName: {{ .name | quote }}, defaultMode: 288}
        - name: grants
          secret: {secretName: {{ .name }}.grants, defaultMode: 288}
        - name: recoveries
          secret: {secretName: {{ .name }}.recoveries, defaultMode: 288}
        - name: votes
          persistentVolumeClaim: {claimName: votes-{{ .name }}}
        - name: tmp
          emptyDir: {}
        {{- range $.Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ $.Values.storage.size }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .name | quote }}
  labels: {{- include "vtchain.labels" $ | nindent 4 }}
  annotations: {{ toJson $.Values.service.annotations }}
spec:
  type: {{ $.Values.service.type }}
  # Nodes become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector:
    {{- include "vtchain.selector" $ | nindent 4 }}
    vtchain/node: {{ .name | quote }}
  ports:
    - {name: peers, port: {{ .port }}, targetPort: peers}
    - {name: api, port: {{ .apiPort }}, targetPort: api}
    {{- range .otherPorts | default list | uniq }}
    - {name: port-{{ . }}, port: {{ . }}, targetPort: port-{{ . }}}
    {{- end }}
{{- end }}
