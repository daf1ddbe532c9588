package provincecmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/refresh"
	"motcua/node/office/console"
)

// catalogueStatus is what "catalogue status" prints.
type catalogueStatus struct {
	Online      summary.Share `json:"online"`
	Listed      int           `json:"listed"`
	Unconfirmed int           `json:"unconfirmed"`
	ToConfirm   []toConfirm   `json:"to_confirm"`
	// Absent are the codes that the editor must check because they may have ended.
	Absent map[summary.Absence][]string `json:"absent,omitempty"`
	// Declined are the procedures that do not follow the National Portal's last record.
	Declined []refresh.Refusal `json:"declined,omitempty"`
}

type toConfirm struct {
	Code  string           `json:"code"`
	Name  directory.Text   `json:"name"`
	Open  int              `json:"open_dossiers"`
	Marks []catalogue.Mark `json:"marks,omitempty"`
	Card  summary.Summary  `json:"card"`
}

func catalogueStatusCommand() *cli.Command {
	c := cli.New("catalogue status", "", "show how much of the catalogue is online, and what is to be confirmed",
		"motcua catalogue status --data /var/lib/motcua/directory\nmotcua catalogue status --state 2025 --top 60")
	e := newEditor(c)
	top := c.Flags.Uint("top", 20, "list at most this `number` of unconfirmed entries, the most used first")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		_, t, err := e.readAnnexes(ctx, nil, "")
		if err != nil {
			return err
		}
		s := statusOf(t, *top)
		return cli.Show(std, *e.Json, s, e.printStatus)
	}
	return c
}

func statusOf(t catalogue.Tables, top uint) catalogueStatus {
	items := console.Records(t)
	s := catalogueStatus{Online: console.OnlineShare(t), ToConfirm: []toConfirm{}, Declined: console.Declined(t)}
	s.Listed = len(khanhhoa.Cards(t.Annexes, t.On).Listed(t.Current(t.On)))
	s.Absent = map[summary.Absence][]string{}
	for _, i := range items {
		if i.Absence != "" {
			s.Absent[i.Absence] = append(s.Absent[i.Absence], i.Code)
		}
	}

	items = slices.DeleteFunc(items, func(i console.Record) bool { return !i.Unconfirmed() })
	s.Unconfirmed = len(items)
	for _, i := range items[:min(uint(len(items)), top)] {
		s.ToConfirm = append(s.ToConfirm, toConfirm{i.Code, i.Name, i.Open, i.Marks, i.Card})
	}
	return s
}

func (e *Editor) printStatus(w io.Writer, s catalogueStatus) {
	l, n := i18n.Lang(*e.Lang), s.Online
	e.sayf(w, "Thủ tục của tỉnh: %d; mục chỉ có tên, kể cả ngành dọc: %d\n",
		"Procedures of the province: %d; listed entries, with those of vertical agencies: %d\n",
		n.Procedures, s.Listed)
	e.sayf(w, "Trực tuyến toàn trình: %d (%s); một phần: %d; chưa rõ: %d; cổng không nhận: %d\n",
		"Wholly online: %d (%s); partly: %d; not known: %d; not taken by the portals: %d\n",
		n.Whole, l.Share(n.Whole, n.Procedures), n.Partly, n.Unknown, n.Procedures-n.Whole-n.Partly-n.Unknown)
	for _, why := range summary.Reasons() {
		if n.Why[why] > 0 {
			fmt.Fprintf(w, "%6d  %s\n", n.Why[why], l.T("online.why."+string(why)))
		}
	}
	for _, a := range []summary.Absence{summary.Removed, summary.Unlisted} {
		if codes := s.Absent[a]; len(codes) > 0 {
			e.sayf(w, "Có thể đã hết hiệu lực, %s: %d\n", "May have ended, %s: %d\n",
				l.T("editor.absence."+string(a)), len(codes))
			for line := range slices.Chunk(codes, 10) {
				fmt.Fprintln(w, " ", strings.Join(line, " "))
			}
		}
	}
	for _, r := range s.Declined {
		fmt.Fprintln(w, input.Line(l.T("refresh.declined", r.Code, r.Words(l))))
	}
	e.sayf(w, "Cần xác nhận: %d\n", "To confirm: %d\n", s.Unconfirmed)
	for _, i := range s.ToConfirm {
		var parts []string
		for _, m := range i.Marks {
			parts = append(parts, catalogue.MarkWords(m, *e.Lang))
		}
		if i.Card.ModelWritten {
			parts = append(parts, l.T("editor.written"))
		}
		fmt.Fprintf(w, "  %s  %s: %s\n", i.Code, i.Card.Name(i.Name).In(*e.Lang), strings.Join(parts, "; "))
	}
}
