# SPDX-License-Identifier: Apache-2.0
#
# Four validators on one machine. In a copy of this folder, run:
#
#   vtchain net init compose.ini --out net
#   VTCHAIN_USER=$(id -u):$(id -g) docker compose up --wait
name: vtchain

x-node: &node
  image: ${VTCHAIN_IMAGE:-vtchain:0.4.0}
  # The keys in net/ are readable only for the user who made them.
  user: ${VTCHAIN_USER:?set it to the UID:GID of the folder net}
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  stop_grace_period: 60s
  healthcheck:
    test: [CMD, curl, --fail, --silent, "http://127.0.0.1:7301/ready"]
    interval: 5s
    start_period: 10m

services:
  a:
    <<: *node
    volumes: ["./net/a:/node"]
    ports: ["127.0.0.1:7201:7201"]
  b:
    <<: *node
    volumes: ["./net/b:/node"]
  c:
    <<: *node
    volumes: ["./net/c:/node"]
  d:
    <<: *node
    volumes: ["./net/d:/node"]
