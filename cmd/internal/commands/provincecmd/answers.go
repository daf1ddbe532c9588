package provincecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/directory/catalogue"
	"motcua/directory/datadir"
	"motcua/node/base/i18n"
)

// Answers say what the unknown headings and words of a command's table mean. They come from --means, and from earlier
// runs with the same --data. A nil *Answers reads without asking.
type Answers struct {
	c     *cli.Command
	pairs []string
	tell  io.Writer
	kind  string            // "" until a table is read
	known map[string]string // by [catalogue.Question.Key]
}

// TakeAnswers adds --means to a command that has its Run and --data. If the command publishes, a run that succeeds
// remembers the answers.
func TakeAnswers(c *cli.Command, publishes bool) *Answers {
	a := &Answers{c: c}
	c.Flags.Func("means", "what an unknown heading or word means, as `TEXT=MEANING`; may be repeated",
		func(pair string) error {
			a.pairs = append(a.pairs, pair)
			return nil
		})

	run := c.Run
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		a.tell = std.Err
		remembers := publishes && a.pairs != nil && a.flag("dry-run") != "true"
		if err := run(ctx, std, args); err != nil || !remembers {
			return err
		}

		if err := a.remember(); err != nil { // the work is done, so the command has not failed
			std.Lang.Sayf(std.Err, "The answers are not remembered: %v", err)
		}
		return nil
	}
	return a
}

// flag returns the value of a flag, "" if the command lacks it.
func (a *Answers) flag(name string) string {
	if f := a.c.Flags.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}

func (a *Answers) file() datadir.JSONFile {
	path := filepath.Join(a.flag("data"), "meanings-"+a.kind+".json")
	return datadir.JSONFile{Path: path, Remedy: "delete it, and answer again with --means"}
}

// Typed returns the values of --means as they were given.
func (a *Answers) Typed() []string {
	if a == nil {
		return nil
	}
	return a.pairs
}

// Given returns the answers of --means.
func (a *Answers) Given(choices catalogue.Choices) (map[string]string, error) {
	given, err := choices.Parse(a.pairs)
	if err != nil {
		return nil, cli.Usagef("%s: --means: want TEXT=MEANING, with a meaning that is offered: %v", a.c.Name, err)
	}
	return given, nil
}

// Load returns the remembered answers for a kind of table, overridden by the given ones.
func (a *Answers) Load(kind string, choices catalogue.Choices) (_ *catalogue.Meanings, err error) {
	a.kind = kind
	given, err := a.Given(choices)
	if err != nil {
		return nil, err
	}

	var earlier map[string]string
	if a.flag("data") != "" {
		err = a.file().Load(&earlier)
	}
	a.known = map[string]string{}
	maps.Copy(a.known, earlier)
	maps.Copy(a.known, given)
	return &catalogue.Meanings{Answers: a.known}, err
}

// Read has a table read with the answers, and prints the questions about it on standard error.
func (a *Answers) Read(kind string, choices catalogue.Choices, read func(*catalogue.Meanings) error) error {
	if a == nil {
		return read(nil)
	}
	m, err := a.Load(kind, choices)
	if err != nil {
		return err
	}

	err = read(m)
	a.Print(a.tell, m.Asked, choices)
	return err
}

// Print shows the answers that were used, and the flag that answers each open question.
func (a *Answers) Print(w io.Writer, asked []catalogue.Question, choices catalogue.Choices) {
	offered := map[string]bool{}
	for _, q := range asked {
		if q.Answer == "" && !offered[q.Column] {
			offered[q.Column] = true
			answers := choices[q.Column]
			if q.Column == "" {
				answers = append(slices.Clip(answers), catalogue.Ignored)
			}
			fmt.Fprintln(w, i18n.Lang(a.c.Lang()).T("movein.tool.question", strings.Join(answers, " | ")))
		}
		fmt.Fprintf(w, "  --means %q\n", q.Text+"="+cmp.Or(q.Answer, "?"))
	}
}

func (a *Answers) remember() error {
	if a.kind == "" {
		return nil
	}
	claim, err := system.OwnerOf(a.flag("data"))
	if err != nil {
		return err
	}

	if err := a.file().Save(a.known); err != nil {
		return err
	}
	return claim.Restore()
}
