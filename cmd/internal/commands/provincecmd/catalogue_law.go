package provincecmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/node/office/console"
)

func catalogueLawCommand() *cli.Command {
	c := cli.New("catalogue law", "[FILE]", "name what rests on legal acts that have ended, will end, or are amended",
		"motcua catalogue law --data /var/lib/motcua/directory\n"+
			"motcua catalogue law --data /var/lib/motcua/directory --act 217/2026/NĐ-CP --json law.json")
	e := newEditor(c)
	act := c.Flags.String("act", "", "only what the act of this `number` changes, or what changes it, in full")
	date := c.Flags.String("date", "", "the `day` that counts as today (default: today)")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		b, t, err := e.lawBook(ctx, args)
		if err != nil {
			return err
		}
		if t.On, err = parseDate(*date, t.On); err != nil {
			return cli.Usagef("%s: --date: %v", c.Name, err)
		}
		r := console.WatchLaw(b, t, e.Nodes)
		if *act == "" {
			if !*e.Json {
				e.printCoverage(std.Out, r.Coverage)
			}
			return e.printLaw(std.Out, r.Pending(), false)
		}
		if _, ok := law.Number(*act); !ok {
			return cli.Usagef("%s: --act %q is not the full number of an act, such as 217/2026/NĐ-CP", c.Name, *act)
		}
		if _, listed := b.Act(*act); !listed && len(r.About(*act).Impacts) == 0 {
			return cli.Errorf("%s: the list of acts knows nothing of %s; motcua catalogue act enters it", c.Name, *act)
		}
		return e.printLaw(std.Out, r.About(*act), true)
	}
	return c
}

// lawBook reads the tables, and the list of acts: that of a file, or else the one in force.
func (e *Editor) lawBook(ctx context.Context, paths []string) (b law.Book, t catalogue.Tables, err error) {
	if err := e.Check(); err != nil {
		return b, t, err
	}
	files, t, err := e.readAnnexes(ctx, paths, "")
	switch {
	case err != nil:
		return b, t, err
	case len(files) == 0:
		return law.Among(t.Annexes, t.On), t, nil
	case len(files) > 1 || files[0].Name != law.Annex:
		return b, t, cli.Usagef("%s: name at most one file, that of the configuration table %s", e.C.Name, law.Annex)
	}
	if found := console.AnnexFindings(files, t); len(found) > 0 {
		return b, t, cli.Errorf("%s: %s: %s", files[0].Path, found[0].Path, found[0].Words(*e.Lang))
	}
	return law.Parse(files[0].Body), t, nil
}

// jsonLaw is a report with its counts, as a program reads it.
type jsonLaw struct {
	law.Report
	Impacts []jsonImpact `json:"impacts"`
	Total   law.Tally    `json:"total"`
}

type jsonImpact struct {
	law.Impact
	Total law.Tally `json:"total"`
}

func jsonLawOf(r law.Report) jsonLaw {
	out := jsonLaw{r, []jsonImpact{}, law.TallyOf(r.Impacts...)}
	for _, m := range r.Impacts {
		out.Impacts = append(out.Impacts, jsonImpact{m, law.TallyOf(m)})
	}
	return out
}

// printLaw prints each impact, with each thing that it touches if each is set, and then the dossiers by office.
func (e *Editor) printLaw(w io.Writer, r law.Report, each bool) error {
	if *e.Json {
		return cli.PrintJSON(w, jsonLawOf(r))
	}
	for _, m := range r.Impacts {
		fmt.Fprintf(w, "%s\n    %s\n", e.effectWords(m), e.tallyWords(law.TallyOf(m)))
		for _, u := range m.Uses {
			if each {
				name := strings.TrimSpace(u.Name.In(*e.Lang) + " " + bracketed(u.Annex))
				fmt.Fprintf(w, "    %-8s  %-9s  %s\n", cli.Dash(u.Procedure), u.Kind, name)
			}
		}
	}
	total := law.TallyOf(r.Impacts...)
	e.sayf(w, "Tổng số, ngày %s: %s\n", "In all, on %s: %s\n", catalogue.DateWords(r.On), e.tallyWords(total))
	for _, o := range total.Offices {
		fmt.Fprintf(w, "    %-12s %6d\n", o.Office, o.Dossiers)
	}
	if r.AsOf == 0 {
		fmt.Fprintln(w, e.say("Chưa có số liệu hồ sơ của cơ quan nào.", "No office's count of dossiers is at hand."))
	} else if r.Silent > 0 {
		e.sayf(w, "Số cơ quan chưa báo số hồ sơ: %d\n", "Offices that have reported no count: %d\n", r.Silent)
	}
	return nil
}

// printCoverage says how much the list of acts does not know, and names the most cited of those acts.
func (e *Editor) printCoverage(w io.Writer, c law.Coverage) {
	const mostNamed = 10
	e.sayf(w, "Thủ tục không có căn cứ nào được theo dõi: %d trong %d\n",
		"Procedures of which no legal basis is watched: %d of %d\n", c.Unwatched, c.Procedures)
	e.sayf(w, "Văn bản được viện dẫn nhưng chưa rõ hiệu lực: %d trong %d (--json liệt kê đủ)\n",
		"Cited acts that are unknown, and may have ended: %d of %d (--json lists all)\n", len(c.Unknown), c.Cited)
	for _, a := range c.Unknown[:min(len(c.Unknown), mostNamed)] {
		e.sayf(w, "    %-24s thủ tục %d\n", "    %-24s procedures %d\n", a.Number, len(a.Procedures))
	}
}

func bracketed(s string) string {
	if s == "" {
		return ""
	}
	return "(" + s + ")"
}

func (e *Editor) effectWords(m law.Impact) string {
	words := fmt.Sprintf(map[law.Standing]string{
		law.Ended:       e.say("%s đã hết hiệu lực từ %s", "%s is not in force since %s"),
		law.WillEnd:     e.say("%s sẽ hết hiệu lực từ %s", "%s will not be in force from %s"),
		law.PartlyEnded: e.say("%s bị bãi bỏ một phần từ %s", "%s is repealed in part from %s"),
		law.Amended:     e.say("%s được sửa đổi từ %s", "%s is amended from %s"),
	}[m.Standing], m.Name(*e.Lang), catalogue.DateWords(m.From))
	if m.By != "" {
		words += e.say(", theo ", ", by ") + m.By
	}
	if m.Unconfirmed {
		words += e.say(" (chưa đối chiếu với bản gốc)", " (not compared with its text)")
	}
	return words
}

func (e *Editor) tallyWords(t law.Tally) string {
	return fmt.Sprintf(e.say("thủ tục %d, khoản thu %d, tờ khai %d, bản in và quy tắc %d, hồ sơ đang giải quyết %d",
		"procedures %d, fees %d, forms %d, prints and rules %d, open dossiers %d"),
		t.Uses[law.Procedure], t.Uses[law.Fee], t.Uses[law.Form], t.Uses[law.Print]+t.Uses[law.Rule], t.Dossiers)
}

// printReading lists what was found in the text of an act, each change with its sentence and what it would touch.
func (e *Editor) printReading(w io.Writer, r law.Reading, touched []law.Tally) error {
	if *e.Json {
		type found struct {
			law.Found
			Total law.Tally `json:"total"`
		}
		all := []found{}
		for i, f := range r.Found {
			all = append(all, found{f, touched[i]})
		}
		return cli.PrintJSON(w, map[string]any{"number": r.Number, "title": r.Title, "from": r.From, "found": all})
	}
	e.sayf(w, "Số hiệu: %s\nTrích yếu: %s\nNgày có hiệu lực: %s\n", "Number: %s\nTitle: %s\nFirst day: %s\n",
		cli.Dash(r.Number), cli.Dash(r.Title), cli.Dash(catalogue.DateWords(r.From)))
	hows := []string{
		e.say("bãi bỏ toàn bộ", "repeals wholly"), e.say("bãi bỏ một phần", "repeals in part"), e.say("sửa đổi", "amends"),
	}
	for i, f := range r.Found {
		f.Parts = "" // the sentence has them
		fmt.Fprintf(w, "\n%d. %s: %s\n    %s: %s\n    %s\n", i+1, hows[slices.Index(law.Hows(), f.How)], f.Line(),
			cli.Dash(f.Place), f.Sentence, e.tallyWords(touched[i]))
	}
	_, err := fmt.Fprintf(w, e.say("\nTìm thấy: %d. Chưa ghi gì: xác nhận các mục đúng bằng --confirm, kèm --out.\n",
		"\nFound: %d. Nothing is written: name those that are right with --confirm, and give --out.\n"), len(r.Found))
	return err
}
