package findings

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/remoteadmin"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/health"
	"motcua/node/mail"
)

// record is findings.json. Only the running server writes it.
type record struct {
	Accepted    []Acceptance     `json:"accepted,omitempty"`
	MailTo      []string         `json:"mail_to,omitempty"`
	MailServer  *mail.MailServer `json:"mail_server,omitempty"` // the last known, for when no office answers
	MailProblem string           `json:"mail_problem,omitempty"`
	Mailed      time.Time        `json:"mailed,omitzero"`
	Told        []trouble        `json:"told,omitempty"`
	Adrift      bool             `json:"adrift,omitempty"`  // the doctor has last found no time service
	Padding     string           `json:"padding,omitempty"` // room to grow on a full disk
}

const paddingBytes = 32 << 10

// Acceptance says that somebody knows of a warning, and takes the risk.
type Acceptance struct {
	Key
	Words  string    `json:"words"` // of the warning at that time
	By     string    `json:"by"`
	Reason string    `json:"reason"`
	At     time.Time `json:"at"`
	// Watched is set once the server has seen the warning itself. Some are found only by root's doctor.
	Watched bool `json:"watched,omitempty"`
}

// drifting matches what changes in a finding while its cause stays: times, ages and sizes. Counts do not match.
var drifting = regexp.MustCompile(`\d\d/\d\d/\d{4} \d\d:\d\d|\d+ (seconds|minutes|hours|days)|\b\d+\.\d |\d+ MiB`)

// covers is false once the warning has become an error, or says something else.
func (a Acceptance) covers(it Item) bool {
	if a.Key != it.Key || it.Grade != health.Doubt {
		return false
	}
	return drifting.ReplaceAllString(a.Words, "") == drifting.ReplaceAllString(it.Words, "")
}

func (s Server) file() datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(s.Dir, "findings.json")}
}

// load returns a record that tells of the damage, if the file cannot be read.
func (s Server) load() (r record) {
	if err := s.file().Load(&r); err != nil {
		return record{MailProblem: err.Error()}
	}
	r.Padding = ""
	return r
}

func (s Server) save(r record) error {
	padded := r
	padded.Padding = strings.Repeat(" ", paddingBytes)
	err := s.file().Save(padded)
	if err != nil && s.overwrite(r) == nil {
		return nil
	}
	return err
}

// overwrite needs no free space. A crash in it may damage the file, which is then a finding.
func (s Server) overwrite(r record) error {
	b, err := json.Marshal(r)
	if err != nil {
		return err
	}
	info, err := os.Stat(s.file().Path)
	if err != nil {
		return err
	}
	room := int(info.Size()) - len(b)
	if room < 0 {
		return errors.New("the record has outgrown its file")
	}

	f, err := os.OpenFile(s.file().Path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = f.Write(append(b, bytes.Repeat([]byte(" "), room)...))
	return errors.Join(err, f.Close())
}

// Review adds whether anybody gets mail, and turns accepted warnings into fine findings.
func (s Server) Review(items []Item) []Item {
	if remoteadmin.Folder(s.Dir).Exists() { // the record is on the server
		return items
	}
	return s.keeper().load().review(s.keeper(), items)
}

func (r record) review(s Server, items []Item) []Item {
	items = slices.Concat(items, itemsOf("", "", r.judgeMail(s)))
	for i, it := range items {
		at := slices.IndexFunc(r.Accepted, func(a Acceptance) bool { return a.covers(it) })
		if at < 0 {
			continue
		}

		a := r.Accepted[at]
		it.Grade = health.Fine
		it.Accepted = &a
		words := doctor.Say("accepted by %s on %s (%s): %s", "%s đã chấp nhận ngày %s (%s): %s",
			a.By, a.At.In(directory.Zone).Format("02/01/2006"), a.Reason, it.words())
		items[i] = it.saying(words, directory.Text{})
	}
	return items
}

func (r record) judgeMail(s Server) doctor.Finding {
	remedy := doctor.Say("set the mail server: motcua settings set --help; then: motcua doctor --mail-to ADDRESS",
		"đặt máy chủ thư: motcua settings set --help; sau đó: motcua doctor --mail-to ĐỊA_CHỈ")
	nobody := doctor.Say("nobody gets a mail about trouble", "chưa ai nhận thư báo sự cố")
	switch {
	case r.MailProblem != "":
		return doctor.Found("alerts", health.Doubt,
			doctor.Say("mail about trouble is not sent: %s", "không gửi được thư báo sự cố: %s", r.MailProblem), remedy)
	case len(r.MailTo) > 0:
		return doctor.Found("alerts", health.Fine, doctor.Say("go to %s", "gửi đến %s", strings.Join(r.MailTo, ", ")))
	case s.onPilot(): // a larger province may have Prometheus
		return doctor.Found("alerts", health.Doubt, nobody, remedy)
	}
	return doctor.Found("alerts", health.Fine, doctor.Say("%s (--mail-to)", "%s (--mail-to)", nobody))
}
