package doctor

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/guardian"
	"motcua/node/server"
)

// Node judges the node of an office.
func Node(s server.Status, now time.Time) []Finding {
	if s.Clock != nil {
		now = s.Clock.Now
	}
	return append([]Finding{
		running(s.Version, time.Unix(s.Started, 0), now), keys(s.Keys), reach(s), edition(s), calendar(s.Calendar),
		parcels(s, now), refused(s.Refused), notices(s.Notices, now), backup(s.Backup, now),
	}, slices.Concat(clockDoubt(s.Clock), contacts(s.NoContact), receipts(s.Receipts), Signing(s.Signing, now),
		recognition(s.Reading), Data(s.Data, now), Upkeep(s, now))...)
}

// Upkeep judges what a node keeps up by itself.
func Upkeep(s server.Status, now time.Time) []Finding {
	return slices.Concat(Drills(s.Drills, now), HTTPS(s.HTTPS, now), Settings(s.Settings),
		staleBackup(s.Backup), []Finding{Updates(s.Update, now)})
}

func clockDoubt(d *server.ClockDoubt) []Finding {
	if d == nil {
		return nil
	}
	const layout = "02/01/2006 15:04"
	shows, now := "it shows "+d.Machine.In(directory.Zone).Format(layout), d.Now.In(directory.Zone).Format(layout)
	f := Finding{Check: "clock", Grade: Wrong, Do: setClock + ". If it is wrong after each start, replace its battery"}
	switch d.Source {
	case "province":
		f.Words = shows + "; the office goes by the province's time, " + now
	case "officer":
		f.Words = shows + "; the office goes by the time that " + d.By + " has confirmed, " + now
	default:
		f.Words = shows + " and is in doubt (" + strings.ReplaceAll(d.Cause, "_", " ") + "); nothing is dated"
		f.Do = "have an officer confirm the time at /vi/desk/clock; " + f.Do
	}
	return []Finding{f}
}

func keys(k server.KeyStatus) Finding {
	switch {
	case k.Revoked:
		return Finding{
			"keys", Wrong, "the province has revoked this machine's key, and nothing that it sends is accepted",
			"ask the province, and enrol a machine for the office anew",
		}
	case k.Refusal != "":
		return Finding{"keys", Doubt, "the directory refuses the new ones: " + k.Refusal, "motcua key rotate --help"}
	}
	return Finding{Check: "keys", Grade: Fine, Words: k.Key}
}

func reach(s server.Status) Finding {
	const todo = "check the line and the firewall: UDP and TCP of the port of --listen; " +
		"the counter works on, and parcels go on a stick with motcua bundle write"
	switch {
	case !s.Line:
		return Finding{"line", Doubt, "cut by hand, as a drill", "motcua demo heal"}
	case len(s.Connected) == 0 && s.Seen == 0:
		return Finding{"line", Wrong, "no other machine answers", todo}
	case !s.Directory:
		return Finding{"line", Doubt, fmt.Sprintf("%d machines answer, and no server of the directory", s.Seen), todo}
	}
	return Finding{Check: "line", Grade: Fine, Words: fmt.Sprintf("%d machines answer, the directory among them", s.Seen)}
}

func edition(s server.Status) Finding {
	switch {
	case s.Forks > 0:
		return Finding{
			"edition", Wrong, "the directory has signed editions that contradict each other",
			"bring the files in the folder forks to the province",
		}
	case s.Edition == 0:
		return Finding{
			"edition", Wrong, "none has come yet, and without one no dossier is accepted",
			"mend the line, or take one from a stick: motcua node edition install --help",
		}
	}
	return Finding{Check: "edition", Grade: Fine, Words: fmt.Sprintf("number %d", s.Edition)}
}

// parcels judges what waits for its receipt. The oldest come first.
func parcels(s server.Status, now time.Time) Finding {
	const todo = "motcua node status tells why, motcua node retry tries now"
	if s.Waiting == 0 || len(s.Unsent) == 0 {
		return Finding{Check: "parcels", Grade: Fine, Words: "none waits"}
	}
	late, over := 0, 0
	for _, u := range s.Unsent {
		if u.Overdue {
			over++
		} else if u.Raised {
			late++
		}
	}
	words := fmt.Sprintf("%d wait, the oldest for %s", s.Waiting, age(now.Sub(time.Unix(s.Unsent[0].Since, 0))))
	switch {
	case over > 0:
		words += fmt.Sprintf("; %d past their time, and a person has to decide about them", over)
		return Finding{"parcels", Wrong, words, todo}
	case late > 0:
		return Finding{"parcels", Doubt, fmt.Sprintf("%s; %d should have been acknowledged by now", words, late), todo}
	}
	return Finding{Check: "parcels", Grade: Fine, Words: words}
}

func refused(r []server.Refused) Finding {
	if len(r) == 0 {
		return Finding{Check: "refused", Grade: Fine, Words: "nothing that was sent was refused"}
	}
	words := fmt.Sprintf("%s refused a parcel for good: %s (%d refused in all)", r[0].To, r[0].Refusal, len(r))
	return Finding{"refused", Doubt, words,
		"the desk's outbox (Hộp gửi) names the dossier; its officer decides what to do"}
}

// notices judges whether applicants are told what they are waiting for.
func notices(all []server.NoticeStatus, now time.Time) Finding {
	f := Finding{Check: "notices", Grade: Fine, Words: "no way to applicants is set up (motcua node notices)"}
	for _, n := range all {
		switch {
		case !n.On:
			continue
		case n.Waiting > 0 && now.Sub(time.Unix(n.Since, 0)) > longWait:
			return Finding{
				"notices", Doubt, fmt.Sprintf("%d wait to go by %s, the oldest for %s: %s", n.Waiting, n.Channel,
					age(now.Sub(time.Unix(n.Since, 0))), orFine(n.Problem)), "try it: motcua node notices try --help",
			}
		}
		f.Words = "applicants are told"
	}
	return f
}

// How old the guardian's copy may be while something is left to copy.
const (
	oldBackup     = 24 * time.Hour
	tooOldBackup  = 7 * 24 * time.Hour
	backupCommand = "see manual/province/backup-and-recovery.md; the last attempt: "
)

func backup(b guardian.Status, now time.Time) Finding {
	switch {
	case b.Key == 0:
		return Finding{
			"backup", Doubt, "there is none: no key of the province for backups has come here yet",
			"if it stays so, the province has none and makes one: motcua recovery init",
		}
	case b.Until.IsZero():
		return Finding{"backup", Doubt, "not begun", backupCommand + orFine(b.Problem)}
	}
	f := Finding{
		Check: "backup", Grade: Fine,
		Words: fmt.Sprintf("at %s, up to %s ago", b.Guardian, age(now.Sub(latest(b.Until, b.Files)))),
	}
	if b.Problem == "" {
		return f
	}
	switch old := now.Sub(latest(b.Until, b.Files)); {
	case old > tooOldBackup:
		f.Grade = Wrong
	case old > oldBackup:
		f.Grade = Doubt
	default:
		return f
	}
	f.Do = backupCommand + b.Problem
	return f
}

// staleBackup tells of backups that may still hold destroyed records.
func staleBackup(b guardian.Status) []Finding {
	if b.Stale == "" {
		return nil
	}
	return []Finding{{
		"old backups", Doubt, "they may still hold destroyed records: " + b.Stale,
		"see \"Backups forget what was destroyed\" in manual/province/backup-and-recovery.md",
	}}
}

func latest(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

func orFine(problem string) string {
	if problem == "" {
		return "none yet"
	}
	return problem
}
