# A pilot as one container. Found it first: see manual/province/data-centre.md.
name: motcua
services:
  motcua:
    image: localhost/motcua
    command: [setup, serve]
    restart: unless-stopped
    stop_grace_period: 2m
    ports:
      - "443:8601"
    volumes:
      - data:/var/lib/motcua
      # A second disk. Remove this line if the backups go to a bucket.
      - /srv/backup:/srv/backup
    healthcheck:
      test: [CMD, motcua, host, status]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: [no-new-privileges]
volumes:
  data:
