# An etcd and three nodes that run tasks and feeds. installing.md says how to make the image.
name: actororchestrator

x-member: &member
  image: actororchestrator/ao:0.7.0
  environment:
    AO_ENDPOINTS: https://etcd:2379
    AO_SECRET_KEY_FILE: /run/secrets/secret-key
  # The variables that the files of feeds name, such as passwords.
  env_file:
    - {path: feeds.env, required: false}
  # Compose would make the file readable by every user, which ao refuses. 1654 is the image's user.
  secrets: &secrets
    - {source: secret-key, uid: "1654", gid: "1654", mode: 0400}
  mem_limit: 2g
  depends_on:
    etcd:
      condition: service_healthy
  # With on-failure, the containers would stay down after a reboot.
  restart: unless-stopped
  # 30 seconds to hand the work over, and 5 to give the leadership back.
  stop_grace_period: 45s

services:
  etcd:
    image: actororchestrator/ao:0.7.0
    command:
      - etcd
      - --name=store
      - --data-dir=/home/app/etcd
      - --listen-client-urls=https://0.0.0.0:2379
      - --advertise-client-urls=https://etcd:2379
    environment:
      AO_ENDPOINTS: https://127.0.0.1:2379
      AO_SECRET_KEY_FILE: /run/secrets/secret-key
    secrets: *secrets
    # The store is in memory, and its quota follows this limit.
    mem_limit: 2g
    healthcheck:
      test: [CMD, dotnet, ao.dll, endpoint, health]
      interval: 10s
    ports:
      - 127.0.0.1:2379:2379
    restart: unless-stopped
    volumes:
      - etcd:/home/app

  n1:
    <<: *member
    hostname: n1
    command: [node, --name=n1, "--with=dm,cdc", --capacity=2, --listen=0.0.0.0:7000, --data=/home/app/ao, --dashboard]
    ports:
      - 127.0.0.1:7000:7000
    volumes:
      - n1:/home/app

  n2:
    <<: *member
    hostname: n2
    command: [node, --name=n2, "--with=dm,cdc", --capacity=2, --listen=0.0.0.0:7000, --data=/home/app/ao]
    volumes:
      - n2:/home/app

  n3:
    <<: *member
    hostname: n3
    command: [node, --name=n3, "--with=dm,cdc", --capacity=2, --listen=0.0.0.0:7000, --data=/home/app/ao]
    volumes:
      - n3:/home/app

secrets:
  secret-key:
    environment: AO_SECRET_KEY

volumes:
  etcd:
  n1:
  n2:
  n3:
