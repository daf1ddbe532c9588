package provincecmd

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"

	"motcua/cmd/internal/cli"
	"motcua/node/base/i18n"
	"motcua/node/office/console"
)

// draftedFile is the draft of one Word file, or why it has none.
type draftedFile struct {
	Path  string `json:"path"`
	Cause string `json:"cause,omitempty"`
	Error string `json:"error,omitempty"`
	*console.WordForm
}

func catalogueFormCommand() *cli.Command {
	c := cli.New("catalogue form", "FILE…", "make draft forms of Word files (DOCX); nothing is published",
		"motcua catalogue form mau-04.docx\nmotcua catalogue form --json mau-04.docx mau-05.docx")
	e := EditorFlags(c)
	c.Before(e.Check)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) == 0 {
			return wantFile(c)
		}
		return e.draftForms(ctx, std, args)
	}
	return c
}

func (e *Editor) draftForms(ctx context.Context, std cli.Stdio, paths []string) error {
	var all []draftedFile
	refused := 0
	for _, path := range paths {
		if err := ctx.Err(); err != nil {
			return err
		}
		f := e.draftForm(path)
		if f.Error != "" {
			refused++
		}
		if *e.Json {
			all = append(all, f)
		} else {
			e.printDrafted(std, f)
		}
	}
	if *e.Json {
		if err := cli.PrintJSON(std.Out, all); err != nil {
			return err
		}
	}
	if refused > 0 {
		return cli.Errorf("catalogue form: %d of %d files gave no form; each is named with its cause", refused, len(paths))
	}
	return nil
}

func (e *Editor) draftForm(path string) draftedFile {
	out := draftedFile{Path: path}
	var err error
	out.WordForm, err = readWordForm(path)
	if err != nil {
		cause, words := console.WordRefusal(i18n.Lang(*e.Lang), err)
		out.Cause = cmp.Or(cause, "unreadable")
		out.Error = cmp.Or(words, e.C.Lang().Translate(err).Error())
	}
	return out
}

func readWordForm(path string) (*console.WordForm, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil && info.IsDir() {
		return nil, cli.Errorf("this is a folder: name its files, as in %s", filepath.Join(path, "*.docx"))
	}
	return console.ReadWordForm(f)
}

func (e *Editor) printDrafted(std cli.Stdio, f draftedFile) {
	l := i18n.Lang(*e.Lang)
	if f.Error != "" {
		fmt.Fprintf(std.Out, "%s: %s\n", f.Path, f.Error)
		return
	}
	fmt.Fprintf(std.Out, "%s: %s\n", f.Path, cli.Dash(f.Draft.Title))
	for i, q := range f.Draft.Questions {
		fmt.Fprintf(std.Out, "%5d  %-10s %s (%s)\n",
			i+1, l.T("word.mark."+string(q.Mark)), cli.Dash(q.Label), l.T("word.kind."+string(q.Kind)))
	}
	fmt.Fprintf(std.Out, "  %s\n", l.T("word.counts", f.Taken, f.Doubtful, f.LeftOut))
}
