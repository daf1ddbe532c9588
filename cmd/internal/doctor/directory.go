package doctor

import (
	"slices"
	"time"

	"motcua/directory/health"
	"motcua/directory/server"
)

// Directory judges a server of the directory, and what it knows of the others and of the offices.
func Directory(s server.Status, now time.Time) []Finding {
	return slices.Concat([]Finding{
		running(s.Version, s.Started, now), tables(s), address(s), Servers(s), upgrades(s), Edition(s),
		calendar(s.Calendar), DirectoryBackup(s.Backup, now), logs(s.Nodes, now), offices(s.Nodes),
	}, hosts(s), unheard(s), unusual(s), backupTargets(s), listedContacts(s.NoContact))
}

func tables(s server.Status) Finding {
	if s.Failure != "" {
		return Found("tables", health.Wrong, verbatim(s.Failure), Say(
			"see the log of this server; while the others go on, put it in order or replace it (motcua directory token --help)",
			"xem nhật ký của máy chủ này; khi các máy khác còn chạy, hãy sửa hoặc thay nó (motcua directory token --help)"))
	}
	key := Say("whoever has this folder can read them (directory serve --key-file)",
		"ai có thư mục này đều đọc được (directory serve --key-file)")
	if s.KeyApart {
		key = Say("their key is kept apart", "khóa được giữ ở nơi riêng")
	}
	return Found("tables", health.Fine, join(Say("at entry %d", "đến mục số %d", s.Applied), key))
}

// address judges whether other machines look for this server where it is.
func address(s server.Status) Finding {
	known := s.Addr
	for _, m := range s.Servers {
		if m.Name == s.Name && m.Addr != "" {
			known = m.Addr
		}
	}
	switch {
	case s.Addr != known:
		return Found("address", health.Doubt,
			Say("this server was started for %s, and the tables have %s",
				"máy chủ này chạy với địa chỉ %s, còn danh bạ ghi %s", s.Addr, known),
			Say("it is entered once a majority of the servers answers and all have this version: motcua directory status",
				"địa chỉ sẽ được ghi khi đa số máy chủ trả lời và tất cả cùng phiên bản này: motcua directory status"))
	case s.Astray:
		return Found("address", health.Doubt,
			Say("others look for this server at %s, and it listens on %s",
				"các máy khác tìm máy chủ này ở %s, còn nó nhận kết nối ở %s", known, s.Listen),
			Say("start it with --addr HOST:PORT, at which they reach it; after setup or join: motcua setup --address ADDRESS",
				"chạy nó với --addr HOST:PORT mà các máy khác kết nối được; nếu cài bằng setup hoặc join: "+
					"motcua setup --address ADDRESS"))
	}
	return Found("address", health.Fine, verbatim(known))
}

// Servers judges whether changes are possible, and how many servers may still fail.
func Servers(s server.Status) Finding {
	all, up := s.Votes()
	answer := Say("%d of %d answer", "%d/%d máy trả lời", up, all)
	behind := slices.IndexFunc(s.Servers, func(m server.ServerStatus) bool { return m.StaysBehind })
	switch needed := all/2 + 1; {
	case up < needed:
		return Found("servers", health.Wrong,
			Say("%s, and %d are needed: until then nothing can be changed",
				"%s, cần có %d: chưa đủ thì không thay đổi được gì", answer, needed),
			Say("start the others; if they are lost for good: motcua directory recover --help",
				"bật các máy còn lại; nếu đã mất hẳn: motcua directory recover --help"))
	case s.Leader == "":
		return Found("servers", health.Doubt, Say("%s, and none leads just now", "%s, hiện chưa máy nào dẫn đầu", answer),
			Say("ask again in some seconds", "thử lại sau vài giây"))
	case behind >= 0:
		return Found("servers", health.Doubt,
			Say("%s, but %s stays %d entries behind: it cannot stand in for another",
				"%s, nhưng %s vẫn chậm %d mục: chưa thay được máy khác",
				answer, s.Servers[behind].Name, s.Servers[behind].Lag),
			Say("check its disk, and that its line has 1 Mbit/s", "kiểm tra ổ đĩa và đường truyền của máy đó: cần 1 Mbit/s"))
	case up == needed && up < all:
		return Found("servers", health.Doubt,
			Say("%s: when one more fails nothing can be changed", "%s: hỏng thêm một máy là không thay đổi được gì", answer),
			Say("start the others, or replace the dead one: motcua directory token --help",
				"bật các máy còn lại hoặc thay máy hỏng: motcua directory token --help"))
	case all < 3:
		return Found("servers", health.Doubt,
			Say("%s: when one fails nothing can be changed", "%s: hỏng một máy là không thay đổi được gì", answer),
			Say("grow to three: motcua directory token --help", "tăng lên ba máy: motcua directory token --help"))
	}
	return Found("servers", health.Fine, Say("%s, %s leads", "%s, %s dẫn đầu", answer, s.Leader))
}

func upgrades(s server.Status) Finding {
	for _, m := range s.Servers {
		if health.IsTooOld(m.Version) {
			return Found("program", health.Wrong,
				Say("%s runs %s, which is too old beside this server", "%s chạy %s, quá cũ so với máy chủ này", m.Name, m.Version),
				Say("install this server's package there", "cài gói phần mềm của máy chủ này lên máy đó"))
		}
	}
	for _, m := range s.Servers {
		if m.Version != "" && m.Version != s.Version {
			return Found("program", health.Doubt,
				Say("%s runs %s and this server %s", "%s chạy %s, còn máy chủ này chạy %s", m.Name, m.Version, s.Version),
				Say("finish the upgrade: what is new is used once all have it",
					"hoàn tất việc nâng cấp: tính năng mới chỉ dùng được khi mọi máy đều có"))
		}
	}
	return Found("program", health.Fine, Say("the same everywhere", "mọi máy như nhau"))
}

// Edition judges how full editions are: every public table has to fit in one.
func Edition(s server.Status) Finding {
	size := Say("number %d, %.1f of %d MiB", "số %d, dùng %.1f trong %d MiB",
		s.Edition, float64(s.EditionSize)/(1<<20), s.EditionMost>>20)
	todo := Say("shorten the longest forms and texts, and publish them as corrections",
		"rút gọn các tờ khai và nội dung dài nhất, rồi công bố bản sửa")

	switch {
	case s.Pending && s.EditionSize > s.EditionMost:
		return Found("edition", health.Wrong, Say(
			"%s: no edition is issued, and nodes learn of no change, not of revocations either",
			"%s: không ra được ấn bản mới, các cơ quan không biết thay đổi nào, kể cả việc thu hồi khóa", size), todo)
	case s.EditionSize > s.EditionMost/8*7:
		return Found("edition", health.Doubt,
			Say("%s: soon publications will be refused", "%s: sắp không công bố thêm được", size),
			todo)
	}
	return Found("edition", health.Fine, size)
}

// askedLong is how long an office is asked about whose log did not go on from where it was. The status tells of it for
// ever.
const askedLong = 30 * 24 * time.Hour

// logs looks for offices whose signed past was cut off.
func logs(nodes []server.NodeStatus, now time.Time) Finding {
	for _, n := range nodes {
		if n.LogAnew != nil && n.Revoked == nil && n.Retired == nil && now.Sub(*n.LogAnew) < askedLong {
			return Found("offices' logs", health.Doubt,
				Say("that of %s does not go on from where it was since %s",
					"nhật ký của %s không nối tiếp phần trước, từ %s", n.Office, moment(*n.LogAnew)),
				Say("ask whether the office was restored from a backup; if not, somebody has rewritten what it had signed",
					"hỏi xem cơ quan có khôi phục từ bản sao lưu không; nếu không, có người đã sửa những gì cơ quan đã ký"))
		}
	}
	return Found("offices' logs", health.Fine,
		Say("each was only added to for 30 days", "30 ngày qua đều chỉ được ghi thêm"))
}

// longWait is how old a parcel is that the province ought to ask its office about.
const longWait = 24 * time.Hour

func offices(nodes []server.NodeStatus) Finding {
	all, away, oldest := 0, []string(nil), server.NodeStatus{}
	for _, n := range nodes {
		if n.Revoked != nil || n.Retired != nil || n.Closed {
			continue
		}
		all++
		if !n.Connected {
			away = append(away, string(n.Office))
		}
		if n.Oldest > oldest.Oldest {
			oldest = n
		}
	}
	words := Say("%d of %d connected here", "%d/%d đang kết nối với máy này", all-len(away), all)
	if len(away) > 0 {
		return Found("offices", health.Wrong, join(words, Say("unreachable: %s", "mất kết nối: %s", someOf(away))),
			Say("motcua province status tells since when; after a start of this server, give them a minute",
				"motcua province status cho biết từ khi nào; nếu máy chủ này vừa khởi động, hãy chờ một phút"))
	}
	if wait := time.Duration(oldest.Oldest) * time.Second; wait > longWait {
		return Found("offices", health.Doubt,
			join(words, Say(
				"a transfer of %s has waited for %s", "một gói chuyển của %s đã chờ %s", oldest.Office, age(wait))),
			Say("ask that office for: motcua doctor", "đề nghị cơ quan đó chạy: motcua doctor"))
	}
	return Found("offices", health.Fine, words)
}
