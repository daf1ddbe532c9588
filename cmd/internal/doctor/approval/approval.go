// Package approval makes the doctor's table for the approval of a level-3 system by Decree 331/2026: the controls of
// TCVN 14423:2026 that concern the application, and how each stands on one server.
package approval

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/node/server"
)

// State is how a control stands. Scripts match it.
type State string

// The states of a control.
const (
	Met     State = "met"
	BuiltIn State = "built_in" // the program always works so, and nothing was measured
	Partly  State = "partly"
	Lacking State = "lacking"
	Unknown State = "unknown"
)

var (
	bestFirst  = []State{Met, BuiltIn, Partly, Lacking, Unknown}
	stateNames = map[State]directory.Text{
		Met:     say("met", "đạt"),
		BuiltIn: say("built in", "có sẵn"),
		Partly:  say("partly", "một phần"),
		Lacking: say("lacking", "chưa đạt"),
		Unknown: say("unknown", "chưa rõ"),
	}
	notice = say(
		"Level 3 by Decree 331/2026: the controls of TCVN 14423:2026 that concern the application.\n"+
			"The standard was read in summaries only: compare this table with its text. This is no certification.\n"+
			"Other machines, networks, premises and organisation are not assessed. See manual/province/approval.md.",
		"Cấp độ 3 theo Nghị định 331/2026: các yêu cầu của TCVN 14423:2026 đối với phần mềm.\n"+
			"Tiêu chuẩn chỉ được đọc qua bản tóm tắt: hãy đối chiếu với toàn văn. Bảng này không phải là chứng nhận.\n"+
			"Không đánh giá các máy khác, mạng, trụ sở và tổ chức. Xem manual/province/approval.md.")
)

var say = doctor.Say

// Offices has the status of each office of a server, by code; nil for one that does not answer.
type Offices map[string]*server.Status

// Table is the state of all controls, in one language.
type Table struct {
	Notice   string    `json:"notice"`
	Made     time.Time `json:"made"`
	Offices  []string  `json:"offices"`
	Controls []Row     `json:"controls"`

	lang string
}

// Row is one control, at the office where it stands worst.
type Row struct {
	ID     string `json:"id"`
	Clause string `json:"clause"`
	Asks   string `json:"asks"`
	State  State  `json:"state"`
	Here   string `json:"here"`
	Left   string `json:"left,omitempty"` // to the province
	// Offices are those in this state, if others stand better.
	Offices []string `json:"offices,omitempty"`
}

// Of judges the offices of a server, whose data are on one disk.
func Of(offices Offices, disk Disk, now time.Time, lang string) Table {
	t := Table{Notice: notice.In(lang), Made: now, Offices: slices.Sorted(maps.Keys(offices)), lang: lang}
	silent := result{
		Unknown, say("the office does not report it", "cơ quan không trả lời về mục này"),
		say("start or upgrade the office", "khởi động hoặc nâng cấp máy của cơ quan"),
	}

	for _, c := range controls {
		worst := silent
		byState := map[State][]string{}
		for i, code := range t.Offices {
			r := silent
			if s := offices[code]; s != nil && s.Protection != nil {
				r = c.judge(facts{s, s.Protection.Policy.Security(), disk, now})
			}
			byState[r.state] = append(byState[r.state], code)
			if i == 0 || slices.Index(bestFirst, r.state) > slices.Index(bestFirst, worst.state) {
				worst = r
			}
		}

		row := Row{
			ID: c.id, Clause: c.clause, Asks: c.asks.In(lang),
			State: worst.state, Here: worst.here.In(lang), Left: worst.left.In(lang),
		}
		if len(byState) > 1 {
			row.Offices = byState[worst.state]
		}
		t.Controls = append(t.Controls, row)
	}
	return t
}

// Print writes the table for people.
func (t Table) Print(w io.Writer) {
	made := t.Made.In(directory.Zone).Format("02/01/2006 15:04")
	fmt.Fprintln(w, t.Notice)
	fmt.Fprintln(w, say("As of %s, for %s", "Lúc %s, tại %s", made, strings.Join(t.Offices, ", ")).In(t.lang))

	line := func(label directory.Text, words string) {
		if words != "" {
			fmt.Fprintf(w, "%10s%s: %s\n", "", label.In(t.lang), words)
		}
	}
	for _, r := range t.Controls {
		fmt.Fprintf(w, "\n%-10s%s  %s\n", stateNames[r.State].In(t.lang), r.Clause, r.Asks)
		line(say("offices", "cơ quan"), strings.Join(r.Offices, ", "))
		line(say("here", "hiện trạng"), r.Here)
		line(say("left to the province", "tỉnh cần làm"), r.Left)
	}
}
