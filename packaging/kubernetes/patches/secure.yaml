# SPDX-License-Identifier: Apache-2.0
# Adds users, HTTPS and mutual TLS between nodes to statefulset.yaml. Told in docs/operating/security.md.
spec:
  template:
    spec:
      containers:
        - name: rqlite
          args:
            - -disco-mode=dns
            - -disco-config={"name":"rqlite-internal"}
            - -bootstrap-expect=3
            - -auth=/etc/rqlited/secrets/users.json
            - -join-as=node
            - -join-password-file=/etc/rqlited/secrets/join-password
            - -http-cert=/etc/rqlited/secrets/node.crt
            - -http-key=/etc/rqlited/secrets/node.key
            - -node-cert=/etc/rqlited/secrets/node.crt
            - -node-key=/etc/rqlited/secrets/node.key
            - -node-ca-cert=/etc/rqlited/secrets/ca.crt
            - -node-verify-client
            - -node-verify-server-name=rqlite-node
            - -node-verify-common-name=rqlite-node
          livenessProbe:
            httpGet:
              scheme: HTTPS
          readinessProbe:
            httpGet:
              scheme: HTTPS
          volumeMounts:
            - name: secrets
              mountPath: /etc/rqlited/secrets
              readOnly: true
      volumes:
        - name: secrets
          secret:
            secretName: rqlite
            defaultMode: 0440
