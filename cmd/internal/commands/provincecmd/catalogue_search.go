package provincecmd

import (
	"context"
	"fmt"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/search"
)

func catalogueMissedCommand() *cli.Command {
	c := cli.New("catalogue missed", "", "list the searches that found nothing at any office, this month and the last",
		"motcua catalogue missed --data /var/lib/motcua/directory")
	e := newEditor(c)
	top := c.Flags.Uint("top", 100, "list at most this `number` of phrases")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := DirectoryTool(c.Name, *e.Data)
		if err != nil {
			return err
		}
		var all []directory.Sought
		if err := tool.Get(ctx, "/sought", &all); err != nil {
			return err
		}
		shown := all[:min(uint(len(all)), *top)]
		if *e.Json {
			return cli.PrintJSON(std.Out, shown)
		}
		for _, s := range shown {
			fmt.Fprintf(std.Out, "%7d  %s\n", s.Times, s.Words)
		}
		e.sayf(std.Out,
			"Cụm từ tìm không thấy, tháng này và tháng trước: %d. Các nút báo 10 phút một lần.\n",
			"Phrases sought in vain, this month and the last: %d. Nodes report every 10 minutes.\n", len(all))
		return nil
	}
	return c
}

func catalogueSearchCommand() *cli.Command {
	c := cli.New("catalogue search", "QUESTION…", "show what a question finds, also with words not yet published",
		"motcua catalogue search mở quán phở\n"+
			"motcua catalogue search --data /var/lib/motcua/directory --words tu-ngu.json ba tôi mất")
	e := newEditor(c)
	words := c.Flags.String("words", "",
		"`file` of the configuration table “words” to try in place of the published one")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 0 {
			return cli.Usagef("catalogue search: give a question, as in: motcua catalogue search mở quán phở")
		}
		source, err := e.searchSource(ctx, *words)
		if err != nil {
			return err
		}
		return e.printFound(std, search.New(source).Search(strings.Join(args, " "), ""))
	}
	return c
}

// searchSource is the catalogue in force, with the words of a file if one is named.
func (e *Editor) searchSource(ctx context.Context, path string) (search.Source, error) {
	_, t, err := e.readAnnexes(ctx, nil, "")
	s := search.SourceOf(t, search.WordsOf(t), khanhhoa.Cards(t.Annexes, t.On))
	if err != nil || path == "" {
		return s, err
	}
	f, err := e.readAnnexFile(path)
	if err != nil {
		return s, err
	}
	if f.Name != search.Annex {
		return s, cli.Usagef(
			"catalogue search: --words: %s is the configuration table %s, want %s", path, f.Name, search.Annex)
	}
	s.Words, err = search.Read(f.Body)
	return s, err
}

func (e *Editor) printFound(std cli.Stdio, r search.Result) error {
	var lines strings.Builder
	codes, listed, matters := []string{}, []string{}, []string{}
	for _, topic := range r.Topics {
		e.sayf(&lines, "Câu hỏi về cổng: %s\n", "A question about the portal: %s\n", topic)
	}
	for _, m := range r.Matters {
		matters = append(matters, m.ID)
		fmt.Fprintf(&lines, "%s: %s\n", m.Name.In(*e.Lang), m.Whose.In(*e.Lang))
	}
	if r.Unsure {
		lines.WriteString(e.say("Không có thủ tục khớp hẳn. Gần nhất:\n", "No close match. The nearest:\n"))
	}
	if r.Near && len(r.Hits) > 0 {
		lines.WriteString(e.say("Không có thủ tục phù hợp. Gần nhất:\n", "No procedure fits. The nearest:\n"))
	}
	for _, h := range r.Hits[:min(len(r.Hits), 10)] {
		if l := h.Listed; l != nil {
			listed = append(listed, l.Code)
			fmt.Fprintf(&lines, "%s  %s %s\n", l.Code, l.Name.In(*e.Lang), e.say("(chỉ có thông tin)", "(listed only)"))
			continue
		}
		codes = append(codes, h.Code())
		fmt.Fprintf(&lines, "%s  %s\n", h.Code(), h.Procedure.Name.In(*e.Lang))
	}
	if *e.Json {
		return cli.PrintJSON(std.Out, map[string]any{
			"procedures": codes, "listed": listed, "near": r.Near, "unsure": r.Unsure, "matters": matters,
		})
	}
	_, err := fmt.Fprint(std.Out, lines.String())
	return err
}
