package doctor

import (
	"slices"

	"motcua/directory/health"
	"motcua/directory/server"
)

// hosts has one finding for the machines whose offices are all unreachable.
func hosts(s server.Status) []Finding {
	down := s.HostsDown()
	if len(down) == 0 {
		return nil
	}
	words := Say("down, with all offices: %s", "mất liên lạc, cùng mọi cơ quan trên đó: %s", someOf(down))
	return []Finding{Found("hosts", Wrong, words, health.HostRemedy)}
}

// backupTargets judges the stores by this server's own attempts, and all targets by the offices' reports.
func backupTargets(s server.Status) (out []Finding) {
	reported := slices.Clone(s.FailingTargets)
	for _, v := range s.Stores {
		switch {
		case v.Problem != "":
			reported = slices.DeleteFunc(reported, func(name string) bool { return name == string(v.Name) })
			out = append(out, Found("guardian", Doubt,
				Say("%s is down: %s", "không dùng được %s: %s", v.Name, v.Problem), health.TargetRemedy))
		case slices.Contains(reported, string(v.Name)): // it answers, but the offices fail
		case v.Directory:
			out = append(out, Found("guardian", Fine,
				Say("%s has the directory as of %s", "%s có bản sao lưu danh bạ đến %s", v.Name, moment(v.Tried))))
		default:
			out = append(out, Found("guardian", Fine, Say("%s answers", "%s đang hoạt động", v.Name)))
		}
	}
	if len(reported) > 0 {
		out = append(out, Found("guardian", Doubt, Say("by the offices' last reports, backups do not reach %s",
			"theo báo cáo gần nhất của các cơ quan, không gửi được bản sao lưu đến %s", someOf(reported)),
			health.TargetRemedy))
	}
	return out
}
