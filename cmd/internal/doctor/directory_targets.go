package doctor

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/server"
	"motcua/directory/server/s3"
)

// hosts has one finding for the machines whose offices are all unreachable.
func hosts(s server.Status) []Finding {
	down := s.HostsDown()
	if len(down) == 0 {
		return nil
	}
	words := Say("down, with all offices: %s", "mất liên lạc, cùng mọi cơ quan trên đó: %s", someOf(down))
	return []Finding{Found("hosts", health.Wrong, words, health.HostRemedy)}
}

// unusual has one finding for the offices that ask unusually much on their word.
func unusual(s server.Status) []Finding {
	var offices []string
	for _, n := range s.Nodes {
		if n.Unusual != "" {
			offices = append(offices, string(n.Office)+" ("+strings.ReplaceAll(n.Unusual, " ", ", ")+")")
		}
	}
	if len(offices) == 0 {
		return nil
	}
	words := Say("unusual requests about people: %s", "yêu cầu bất thường về người dân: %s", someOf(offices))
	return []Finding{Found("requests", health.Doubt, words, health.UnusualRemedy)}
}

// unheard has one finding for the machines that have not found a restored directory.
func unheard(s server.Status) []Finding {
	names := s.HostsUnheard()
	if len(names) == 0 {
		return nil
	}
	return []Finding{Found("hosts", health.Wrong,
		Say("not heard from since the directory was restored: %s",
			"chưa liên lạc kể từ khi khôi phục danh bạ: %s", someOf(names)),
		Say("if the machine runs, carry the edition to it: motcua directory edition, then motcua node edition install; "+
			"if it is lost: manual/province/backup-and-recovery.md",
			"nếu máy còn chạy, hãy mang ấn bản đến: motcua directory edition, rồi motcua node edition install; "+
				"nếu máy đã mất: manual/province/backup-and-recovery.md"))}
}

func superseded(v server.StoreStatus) Finding {
	return Found("guardian", health.Wrong,
		Say("%s has the backup of a later directory: this server is behind, or a second directory runs",
			"%s có bản sao lưu của danh bạ mới hơn: máy chủ này chưa cập nhật, hoặc đang có danh bạ thứ hai", v.Name),
		Say("if the directory was restored elsewhere, stop this server for good; one of several may lack its network; "+
			"a pilot on an old disk image needs: motcua restore KIT",
			"nếu danh bạ đã được khôi phục ở nơi khác, hãy dừng hẳn máy chủ này; nếu có nhiều máy chủ, kiểm tra mạng; "+
				"máy thí điểm bị đưa về ảnh đĩa cũ cần lệnh: motcua restore KIT"))
}

// storeDown takes a missing disk for an error: unlike a network, it does not come back by itself.
func storeDown(v server.StoreStatus) Finding {
	if !strings.Contains(v.Problem, s3.ErrUnmarked.Error()) {
		words := Say("%s is down: %s", "không dùng được %s: %s", v.Name, v.Problem)
		return Found("guardian", health.Doubt, words, health.TargetRemedy)
	}
	return Found("guardian", health.Wrong,
		Say("%s is down: the backup disk is missing at %s", "không dùng được %s: không thấy ổ đĩa sao lưu tại %s",
			v.Name, v.Folder),
		Say("plug the disk in and mount it", "cắm lại và gắn (mount) ổ đĩa"),
		Say("for a replacement disk, a pilot runs motcua setup --backups %s",
			"nếu thay ổ khác, máy thí điểm chạy motcua setup --backups %s", v.Folder),
		Say("other servers repeat motcua guardian store", "máy chủ khác chạy lại motcua guardian store"))
}

// problemText is an error as the server reports it. Only that of a missing disk is translated.
func problemText(problem string) directory.Text {
	const vi = "không thấy kho sao lưu: ổ đĩa đã được gắn chưa? " +
		"Nếu thay ổ khác, chạy lại motcua guardian store, hoặc motcua setup --backups"
	return directory.Text{EN: problem, VI: strings.ReplaceAll(problem, s3.ErrUnmarked.Error(), vi)}
}

// backupTargets judges the stores by this server's own attempts, and all targets by the offices' reports.
func backupTargets(s server.Status) (out []Finding) {
	reported := slices.Clone(s.FailingTargets)
	for _, v := range s.Stores {
		switch {
		case v.Superseded:
			out = append(out, superseded(v))
		case v.Problem != "":
			reported = slices.DeleteFunc(reported, func(name string) bool { return name == string(v.Name) })
			out = append(out, storeDown(v))
		case slices.Contains(reported, string(v.Name)): // it answers, but the offices fail
		case v.Directory:
			out = append(out, Found("guardian", health.Fine,
				Say("%s has the directory as of %s", "%s có bản sao lưu danh bạ đến %s", v.Name, moment(v.Tried))))
		default:
			out = append(out, Found("guardian", health.Fine, Say("%s answers", "%s đang hoạt động", v.Name)))
		}
	}
	if len(reported) > 0 {
		out = append(out, Found("guardian", health.Doubt, Say("by the offices' last reports, backups do not reach %s",
			"theo báo cáo gần nhất của các cơ quan, không gửi được bản sao lưu đến %s", someOf(reported)),
			health.TargetRemedy))
	}
	return out
}
