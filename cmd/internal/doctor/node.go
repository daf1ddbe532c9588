package doctor

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/backup"
	"motcua/node/server"
)

// Node judges the node of an office.
func Node(s server.Status, now time.Time) []Finding {
	if s.Standby != nil && s.Standby.Here {
		return append(Standby(s.Standby, now), running(s.Version, time.Unix(s.Started, 0), now))
	}
	if s.Clock != nil {
		now = s.Clock.Now
	}
	return append([]Finding{
		running(s.Version, time.Unix(s.Started, 0), now), keys(s.Keys), reach(s), edition(s), calendar(s.Calendar),
		parcels(s, now), refused(s.Refused), notices(s.Notices, now), judgeBackup(s.Backup, now),
	}, slices.Concat(clockDoubt(s.Clock), contacts(s.NoContact), receipts(s.Receipts), Signing(s.Signing, now),
		recognition(s.Reading), malware(s.Protection, now), Data(s.Data, now), Upkeep(s, now))...)
}

// Upkeep judges what a node keeps up by itself.
func Upkeep(s server.Status, now time.Time) []Finding {
	return slices.Concat(Standby(s.Standby, now), Drills(s.Drills, now), HTTPS(s.HTTPS, now), Settings(s.Settings),
		staleBackup(s.Backup), guardians(s.Backup), unreadFiles(s.UnreadFiles), updateCopies(s.Update),
		selfAudit(s.Audit), []Finding{Updates(s.Update, now)})
}

func clockDoubt(d *server.ClockDoubt) []Finding {
	if d == nil {
		return nil
	}
	shows := Say("it shows %s", "máy chỉ %s", moment(d.Machine))
	todo := Say("%s. If it is wrong after each start, replace its battery",
		"%s. Nếu lần nào bật máy cũng sai giờ, hãy thay pin đồng hồ", setClock)
	switch d.Source {
	case "province":
		return []Finding{Found("clock", health.Wrong, Say("%s; the office goes by the province's time, %s",
			"%s; cơ quan đang theo giờ của tỉnh, %s", shows, moment(d.Now)), todo)}
	case "officer":
		return []Finding{Found("clock", health.Wrong, Say("%s; the office goes by the time that %s has confirmed, %s",
			"%s; cơ quan đang theo giờ do %s xác nhận, %s", shows, d.By, moment(d.Now)), todo)}
	}
	cause := directory.Text{EN: strings.ReplaceAll(d.Cause, "_", " "), VI: cmp.Or(clockCausesVI[d.Cause], d.Cause)}
	return []Finding{Found("clock", health.Wrong,
		Say(
			"%s and may be wrong (%s); nothing is dated", "%s và có thể sai (%s); máy tạm ngừng ghi ngày giờ", shows, cause),
		Say("have an officer confirm the time at /vi/desk/clock", "nhờ một công chức xác nhận giờ tại /vi/desk/clock"),
		todo)}
}

var clockCausesVI = map[string]string{
	"before_last_record": "sớm hơn bản ghi cuối", "far_ahead": "vượt quá xa", "jumped": "giờ bị nhảy",
	"differs": "khác giờ của tỉnh",
}

func keys(k server.KeyStatus) Finding {
	switch {
	case k.Revoked:
		return Found("keys", health.Wrong,
			Say("the province has revoked this machine's key, and nothing that it sends is accepted",
				"tỉnh đã thu hồi khóa của máy này, mọi thứ máy gửi đi đều bị từ chối"),
			Say("ask the province why, then restore the office: manual/province/backup-and-recovery.md",
				"hỏi tỉnh lý do, rồi khôi phục cơ quan: manual/province/backup-and-recovery.md"))
	case k.Refusal != "":
		return Found("keys", health.Doubt,
			Say("the directory refuses the new ones: %s", "danh bạ từ chối khóa mới: %s", k.Refusal),
			verbatim("motcua key rotate --help"))
	}
	return Found("keys", health.Fine, verbatim(k.Key))
}

func reach(s server.Status) Finding {
	todo := Say("check the connection and the firewall: UDP and TCP of the port of --listen; "+
		"the counter keeps working, and transfers go on a USB drive with motcua bundle write",
		"kiểm tra đường truyền và tường lửa: UDP và TCP ở cổng của --listen; "+
			"quầy vẫn làm việc, gói chuyển có thể gửi qua USB bằng motcua bundle write")
	switch {
	case !s.Line:
		return Found("line", health.Doubt, Say(
			"disconnected by hand, as a drill", "đang ngắt để diễn tập"), verbatim("motcua demo heal"))
	case len(s.Connected) == 0:
		return Found("line", health.Wrong,
			Say("offline: no other machine answers", "mất kết nối: không máy nào khác trả lời"), todo)
	case !s.Directory:
		return Found("line", health.Doubt, Say("%d machines answer, and no server of the directory",
			"%d máy trả lời, nhưng không có máy chủ danh bạ nào", s.Seen), todo)
	}
	return Found("line", health.Fine,
		Say("%d machines answer, the directory among them", "%d máy trả lời, trong đó có danh bạ", s.Seen))
}

func edition(s server.Status) Finding {
	switch {
	case s.Forks > 0:
		return Found("edition", health.Wrong,
			Say("the directory has signed editions that contradict each other", "danh bạ đã ký các ấn bản mâu thuẫn nhau"),
			Say("bring the files in the folder forks to the province", "gửi các tệp trong thư mục forks cho tỉnh"))
	case s.Edition == 0:
		return Found("edition", health.Wrong,
			Say("none has come yet, and without one no dossier is accepted", "chưa có ấn bản nên chưa tiếp nhận được hồ sơ"),
			Say("repair the connection, or install one from a USB drive: motcua node edition install --help",
				"sửa đường truyền, hoặc nạp ấn bản từ USB: motcua node edition install --help"))
	}
	return Found("edition", health.Fine, Say("number %d", "số %d", s.Edition))
}

// parcels judges what waits for its receipt. The oldest come first.
func parcels(s server.Status, now time.Time) Finding {
	if s.Waiting == 0 || len(s.Unsent) == 0 {
		return Found("parcels", health.Fine, Say("none waits", "không gói nào đang chờ"))
	}
	late, over := 0, 0
	for _, u := range s.Unsent {
		if u.Overdue {
			over++
		} else if u.Raised {
			late++
		}
	}
	words := Say("%d wait, the oldest for %s", "%d gói đang chờ, lâu nhất là %s",
		s.Waiting, age(now.Sub(time.Unix(s.Unsent[0].Since, 0))))
	todo := Say("motcua node status tells why, motcua node retry tries now",
		"motcua node status cho biết lý do, motcua node retry gửi lại ngay")
	switch {
	case over > 0:
		return Found("parcels", health.Wrong, Say("%s; %d past their time, and a person has to decide about them",
			"%s; %d gói đã quá hạn, cần có người quyết định", words, over), todo)
	case late > 0:
		return Found("parcels", health.Doubt,
			Say("%s; %d should have been acknowledged by now", "%s; %d gói lẽ ra đã có biên nhận", words, late), todo)
	}
	return Found("parcels", health.Fine, words)
}

func refused(r []server.Refused) Finding {
	if len(r) == 0 {
		return Found("refused", health.Fine, Say("nothing that was sent was refused", "không gói nào bị từ chối"))
	}
	return Found("refused", health.Doubt,
		Say("%s refused a transfer permanently: %s (%d refused in all)",
			"%s từ chối hẳn một gói: %s (tất cả %d gói bị từ chối)",
			r[0].To, r[0].Refusal, len(r)),
		Say("the desk's outbox (Hộp gửi) names the dossier; its officer decides what to do",
			"trang Hộp gửi cho biết đó là hồ sơ nào; công chức xử lý hồ sơ quyết định cách làm"))
}

// notices judges whether applicants are told what they are waiting for.
func notices(all []server.NoticeStatus, now time.Time) Finding {
	words := Say("no e-mail or SMS to applicants is set up (motcua node notices)",
		"chưa thiết lập cách báo cho người nộp hồ sơ (motcua node notices)")
	for _, n := range all {
		switch wait := now.Sub(time.Unix(n.Since, 0)); {
		case !n.On:
			continue
		case n.Waiting > 0 && wait > longWait:
			return Found("notices", health.Doubt,
				Say("%d wait to go by %s, the oldest for %s: %s", "%d tin đang chờ gửi qua %s, lâu nhất là %s: %s",
					n.Waiting, n.Channel, age(wait), orFine(n.Problem)),
				Say("try it: motcua node notices try --help", "gửi thử: motcua node notices try --help"))
		}
		words = Say("applicants are told", "người nộp hồ sơ được báo tin")
	}
	return Found("notices", health.Fine, words)
}

// tooOldBackup is the age from which a backup that fails is an error.
const tooOldBackup = 7 * 24 * time.Hour

func judgeBackup(b backup.Status, now time.Time) Finding {
	todo := Say("see manual/province/backup-and-recovery.md; the last attempt: %s",
		"xem manual/province/backup-and-recovery.md; lần thử gần nhất: %s", orFine(b.Problem))
	old := now.Sub(latest(b.Until, b.Files))
	words := Say("at %s, up to %s ago", "lưu tại %s, có dữ liệu đến cách đây %s", b.Guardian, age(old))
	if b.Problem != "" {
		words = Say("backups do not reach %s, which has the work up to %s ago",
			"không gửi được bản sao lưu đến %s; nơi đó có dữ liệu đến cách đây %s", b.Guardian, age(old))
	}
	unreached := b.Problem != "" && b.Problem != backup.ErrNoKey.Error() && !b.Alone // the target brings the key
	switch {
	case b.Key == 0 && !unreached:
		return Found("backup", health.Doubt,
			Say("there is none: no key of the province for backups has come here yet",
				"chưa có: máy chưa nhận được khóa sao lưu của tỉnh"),
			Say("if it stays so, the province has none and makes one: motcua recovery init",
				"nếu vẫn vậy thì tỉnh chưa có khóa và cần tạo: motcua recovery init"))
	case b.Until.IsZero():
		return Found("backup", health.Doubt, Say("not complete yet", "chưa hoàn tất"), todo)
	case b.Problem != "" && old > tooOldBackup:
		return Found("backup", health.Wrong, words, todo)
	case b.Problem != "":
		return Found("backup", health.Doubt, words, todo)
	}
	return Found("backup", health.Fine, words)
}

// staleBackup tells of backups that may still hold destroyed records.
func staleBackup(b backup.Status) []Finding {
	if b.Stale == "" {
		return nil
	}
	return []Finding{Found("old backups", health.Doubt,
		Say("they may still hold destroyed records: %s", "có thể vẫn chứa tài liệu đã tiêu hủy: %s", b.Stale),
		Say(`see "Backups forget what was destroyed" in manual/province/backup-and-recovery.md`,
			`xem mục "Backups forget what was destroyed" trong manual/province/backup-and-recovery.md`))}
}

func latest(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

func orFine(problem string) directory.Text {
	return cmp.Or(problemText(problem), Say("none yet", "chưa có"))
}
