# Three nodes and the sandbox's payment provider, for trying things out:
#
#   docker compose -f deploy/docker/compose.yaml up --build --detach
#   docker compose -f deploy/docker/compose.yaml exec node-1 usher init
#   curl http://127.0.0.1:8080/readyz
#
# All settings are in the environment (usher config defaults). For a real cluster: a secret
# of your own (64 hex digits), certificates ([tls], docs/operators/certificates.md),
# `trusted_proxies`, and neither `dev` nor `insecure`.
x-node: &node
  image: usher
  build:
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  restart: on-failure
  stop_grace_period: 60s
  ulimits:
    nofile: 262144
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  depends_on: [provider]

x-settings: &settings
  USHER_CLUSTER_ID: 0190b1a0-0000-7000-8000-00000000c0de
  USHER_HTTP: 0.0.0.0:8080
  USHER_PEER: 0.0.0.0:8090
  # Reachable inside the container only: operators use `docker compose exec`.
  USHER_ADMIN: 127.0.0.1:8091
  USHER_PEERS: '[{ id = 1, addr = "node-1:8090" }, { id = 2, addr = "node-2:8090" }, { id = 3, addr = "node-3:8090" }]'
  USHER_SHARDS: "4"
  USHER_DEV: "true"
  # The containers' network is private.
  USHER_INSECURE: "true"
  USHER_PAYMENTS__GATEWAY: sandbox
  USHER_PAYMENTS__URL: http://10.77.0.10:9000
  USHER_PAYMENTS__WEBHOOK_SECRET: whsec_compose

services:
  provider:
    image: usher
    command:
      - sandbox-provider
      - --listen=0.0.0.0:9000
      - --secret=whsec_compose
      - --webhook=http://10.77.0.11:8080/webhooks/payments/sandbox
      - --webhook=http://10.77.0.12:8080/webhooks/payments/sandbox
      - --webhook=http://10.77.0.13:8080/webhooks/payments/sandbox
    networks: { sale: { ipv4_address: 10.77.0.10 } }

  node-1:
    <<: *node
    environment: { <<: *settings, USHER_NODE_ID: "1" }
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["node-1:/var/lib/usher"]
    networks: { sale: { ipv4_address: 10.77.0.11 } }

  node-2:
    <<: *node
    environment: { <<: *settings, USHER_NODE_ID: "2" }
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["node-2:/var/lib/usher"]
    networks: { sale: { ipv4_address: 10.77.0.12 } }

  node-3:
    <<: *node
    environment: { <<: *settings, USHER_NODE_ID: "3" }
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["node-3:/var/lib/usher"]
    networks: { sale: { ipv4_address: 10.77.0.13 } }

networks:
  sale:
    ipam:
      config: [{ subnet: 10.77.0.0/24 }]

volumes:
  node-1:
  node-2:
  node-3:
