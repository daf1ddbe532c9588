# Made by: motcua province alerts
# See manual/province/monitoring.md
groups:
  - name: motcua
    rules:
      - alert: MotcuaNotScraped
        expr: up{job="motcua"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: a server of the directory tells no metrics"
          description: "start it, with --metrics"
      - alert: MotcuaNoMajority
        expr: motcua_directory_servers_spare < 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: the directory has no majority"
          description: "start the other servers; if they are lost: motcua directory recover"
      - alert: MotcuaNoLeader
        expr: motcua_directory_has_leader < 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: no server leads"
          description: "run motcua doctor on each server"
      - alert: MotcuaServerBackupLost
        expr: motcua_directory_backup_age_seconds > 604800
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: the directory's backup is over a week old"
          description: "run motcua doctor there: it names the cause"
      - alert: MotcuaOfficeRevoked
        expr: min by (office, name) (motcua_office_revoked) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its key is revoked"
          description: "restore the office from its backup: motcua restore, or motcua host replace for a whole host"
      - alert: MotcuaHostDown
        expr: motcua_directory_hosts_down > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }}: a host is down, with all its offices"
          description: "check its power, its network and the service motcua-host; if it is lost: motcua host replace"
      - alert: MotcuaOfficeAway
        expr: max by (office, name) (motcua_office_up) < 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its node is unreachable"
          description: "call the office: check power, machine and connection"
      - alert: MotcuaTooOld
        expr: min by (office, name) (motcua_office_too_old) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its program is too old for the directory"
          description: "install the province's package there"
      - alert: MotcuaDataDamaged
        expr: min by (office, name) (motcua_office_damages) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: data are damaged or lost"
          description: "run motcua doctor there"
      - alert: MotcuaDiskFull
        expr: max by (office, name) (motcua_office_disk_free_bytes) < 536870912
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its disk is full"
          description: "free or enlarge the disk: the node refuses documents"
      - alert: MotcuaClockWrong
        expr: min by (office, name) (motcua_office_clock_error_seconds) > 600
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its clock is over 10 minutes off"
          description: "have a time service keep it: timedatectl set-ntp true"
      - alert: MotcuaCertificateEnded
        expr: max by (office, name) (motcua_office_certificate_left_seconds) < 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: a certificate has ended"
          description: "ask its issuer for another"
      - alert: MotcuaCannotSign
        expr: min by (office, name) (motcua_office_cannot_sign) > 0
        for: 30m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: it cannot sign"
          description: "check the token, and run motcua doctor there"
      - alert: MotcuaBackupLost
        expr: min by (office, name) (motcua_office_backup_age_seconds) > 604800
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its backup is over a week old"
          description: "run motcua doctor there"
      - alert: MotcuaBackupFull
        expr: max by (office, name) (motcua_office_backup_room_seconds) < 604800
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its backup is full within 7 days"
          description: "enlarge the backup target's disk, raise the quota (motcua guardian limits), or choose another (motcua guardian choose)"
      - alert: MotcuaDrillFailed
        expr: min by (office, name) (motcua_office_drill_failed) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its backup has failed the restore drill"
          description: "run motcua doctor there"
      - alert: MotcuaNoHTTPS
        expr: max by (office, name) (motcua_office_https_left_seconds) < 1
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }}: its pages have no valid certificate"
          description: "run motcua doctor there"
      - alert: MotcuaServerAway
        expr: motcua_directory_servers_away > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a server of the directory is unreachable"
          description: "start or replace it; motcua directory status names it"
      - alert: MotcuaStoreDown
        expr: motcua_directory_stores_down > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: a store for backups is down"
          description: "run motcua doctor: it names the cause"
      - alert: MotcuaUnusualRequests
        expr: min by (office, name) (motcua_office_unusual_requests) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: its requests about people are unusual"
          description: "call its head; if nobody there knows why: motcua key revoke"
      - alert: MotcuaBackupFails
        expr: min by (office, name) (motcua_office_backup_fails) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: backups do not reach the backup target"
          description: "check that the target runs and has space; motcua guardian show lists its offices"
      - alert: MotcuaServerBackupFailed
        expr: motcua_directory_backup_failed > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the directory's backup has failed"
          description: "run motcua doctor there: it names the cause"
      - alert: MotcuaServerBackupOld
        expr: motcua_directory_backup_age_seconds > 172800
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the directory's backup is over two days old"
          description: "run motcua doctor there: it names the cause"
      - alert: MotcuaNoServerBackup
        expr: motcua_directory_backup_daily < 1
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the server writes no daily backup"
          description: "start it with --backups FOLDER"
      - alert: MotcuaServerDiskLow
        expr: motcua_directory_disk_free_bytes < 2147483648
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the server has under 2 GiB of disk"
          description: "free or enlarge the disk"
      - alert: MotcuaEditionFull
        expr: motcua_directory_edition_fill_ratio > 0.875
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: editions are nearly full"
          description: "shorten the longest forms and texts"
      - alert: MotcuaCalendarEnds
        expr: motcua_directory_calendar_left_seconds < 5184000
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}: the calendar ends within 60 days"
          description: "publish the next year: motcua calendar --help"
      - alert: MotcuaOfficeMute
        expr: min by (office, name) (motcua_office_pulse_age_seconds) > 20
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it is in reach and does not answer"
          description: "run motcua doctor there"
      - alert: MotcuaParcelWaits
        expr: min by (office, name) (motcua_office_oldest_unsent_seconds) > 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: a transfer has waited over a day"
          description: "see the office's outbox; a USB drive can carry it"
      - alert: MotcuaHandOverWaits
        expr: min by (office, name) (motcua_office_unhanded) > 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it has closed and still holds dossiers"
          description: "leave its node on; motcua node hand-over says why"
      - alert: MotcuaNoBackup
        expr: max by (office, name) (motcua_office_has_backup) < 1
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it has no backup"
          description: "if no office has one: motcua recovery init"
      - alert: MotcuaBackupOld
        expr: min by (office, name) (motcua_office_backup_age_seconds) > 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: its backup is over a day old"
          description: "check its backup target, which motcua guardian show names"
      - alert: MotcuaBackupFills
        expr: max by (office, name) (motcua_office_backup_room_seconds) < 5184000
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: its backup is full within 60 days"
          description: "enlarge the backup target's disk, raise the quota (motcua guardian limits), or choose another (motcua guardian choose)"
      - alert: MotcuaStandbyBehind
        expr: min by (office, name) (motcua_office_standby_lag_seconds) > 60
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: its standby is down, or over a minute behind"
          description: "start the standby; run motcua doctor on it"
      - alert: MotcuaDrillOverdue
        expr: min by (office, name) (motcua_office_drill_age_seconds) > 3456000
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it has held no restore drill for 40 days"
          description: "run motcua doctor there"
      - alert: MotcuaHTTPSLate
        expr: min by (office, name) (motcua_office_https_late) > 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: the certificate of its pages is not being renewed"
          description: "run motcua doctor there"
      - alert: MotcuaDiskLow
        expr: max by (office, name) (motcua_office_disk_free_bytes) < 2147483648
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it has under 2 GiB of disk"
          description: "free or enlarge the disk"
      - alert: MotcuaClockOff
        expr: min by (office, name) (motcua_office_clock_error_seconds) > 60
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: its clock is over a minute off"
          description: "have a time service keep it: timedatectl set-ntp true"
      - alert: MotcuaEditionBehind
        expr: min by (office, name) (motcua_office_edition_lag_seconds) > 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it lacks the newest edition"
          description: "run motcua doctor there"
      - alert: MotcuaCertificateEnds
        expr: max by (office, name) (motcua_office_certificate_left_seconds) < 5184000
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: a certificate ends within 60 days"
          description: "ask its issuer for another: that takes weeks"
      - alert: MotcuaUpdateFailed
        expr: min by (office, name) (motcua_office_update_failed) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: an update has failed"
          description: "see motcua release status; motcua node update there says why"
      - alert: MotcuaKeyOld
        expr: min by (office, name) (motcua_office_key_age_seconds) > 94608000
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: its keys are over three years old"
          description: "run motcua key rotate there"
      - alert: MotcuaActedAlone
        expr: min by (office, name) (motcua_office_acted_alone) > 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: an officer has done alone what takes two"
          description: "appoint another signatory, to review them"
      - alert: MotcuaWorkOverdue
        expr: min by (office, name) (motcua_office_dossiers_overdue) > 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it has overdue work"
          description: "its head finds the causes on the page Leading"
      - alert: MotcuaOtherVersion
        expr: min by (office, name) (motcua_office_other_version) > 0
        for: 60m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }}: it runs another version than the directory"
          description: "finish the upgrade"
