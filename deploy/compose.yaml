# A Hearth home in a container. Load the image, and write a file `.env` beside this one:
#
#   LAN_HOST=192.168.1.20    the address of this computer in your network
#   MEDIA=/srv/media         the folder with your music, films and photos
#   PUID=1000                a user and a group that can read that folder
#   PGID=1000
#   TZ=Europe/Berlin         your time zone, for clips and photos that state none
#
# Then run `docker compose up -d` or `podman-compose up -d`, and open the link that
# `docker logs hearth` or `podman logs hearth` shows. Keep PUID afterwards: that user owns the data.
services:
  hearth:
    image: localhost/hearth:latest
    # The image is loaded from a file, and no registry has it.
    pull_policy: never
    container_name: hearth
    # A home takes its first name from the host name.
    hostname: hearth
    command: [home, --lan, auto]
    environment:
      HEARTH_HOME__LAN_HOST: ${LAN_HOST:?set LAN_HOST to the address of this computer}
      # Only for Docker Desktop, if the home refuses your own network: see install.md.
      HEARTH_HOME__LAN_ANY_CALLER: ${ANY_CALLER:-false}
      TZ: ${TZ:-UTC}
    user: ${PUID:-1000}:${PGID:-1000}
    volumes:
      - data:/var/lib/hearth
      - type: bind
        source: ${MEDIA:?set MEDIA to the folder with your media}
        target: /media
        read_only: true
        bind:
          # A mistyped MEDIA must fail, and not start a home on a new, empty folder.
          create_host_path: false
      # A further disk, which a phone can then add under Settings, Folders and scan:
      # - /srv/films:/mnt/films:ro
    # DLNA and direct paths need the host's network: multicast does not cross a bridge, and a home
    # tells gateways the addresses of its own interfaces, so publishing port 24377 would not help.
    # For those, replace `ports` and `environment` with `network_mode: host`, and switch DLNA on
    # in the app's settings.
    ports:
      # IPv4 only: Docker's proxy would make IPv6 callers from the internet look like neighbours.
      - 0.0.0.0:24378:24378
    healthcheck:
      test: [CMD, hearth-healthy]
      interval: 30s
      timeout: 10s
      start_period: 60s
    restart: always
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    # SELinux would deny the media. The alternative, `selinux: z` under `bind`, relabels every file,
    # which locks Samba out and fails on NFS and exFAT.
    security_opt: [no-new-privileges, label=disable]

volumes:
  data:
