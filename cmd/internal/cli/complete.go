package cli

import (
	"context"
	"embed"
	"flag"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

//go:embed scripts
var scripts embed.FS

// CompleteWord is the first word with which the scripts ask the program. The words typed so far follow it.
const CompleteWord = "__complete"

// CompletionCommand prints a shell's script. A script knows no command: it asks the program, see [Table.Complete].
func CompletionCommand() *Command {
	c := New("completion", "bash|zsh|fish", "print the script with which a shell completes commands and flags",
		"motcua completion bash > ~/.local/share/bash-completion/completions/motcua\n"+
			"motcua completion zsh > \"${fpath[1]}/_motcua\"\n"+
			"motcua completion fish > ~/.config/fish/completions/motcua.fish")
	c.Run = func(_ context.Context, std Stdio, args []string) error {
		script, err := scripts.ReadFile("scripts/motcua." + strings.Join(args, " "))
		if err != nil {
			return Usagef("completion: name one shell: bash, zsh or fish")
		}
		_, err = std.Out.Write(script)
		return err
	}
	return c
}

// Complete prints what the last of some words may become. The first line is "words", "files" or "folders": the shell
// finds the last two itself. Each further line is a word, a tab and its meaning. Offices returns the offices that a
// command with its flags so far can name.
func (t Table) Complete(w io.Writer, words []string, offices func(*Command) []Topic) {
	if len(words) == 0 {
		words = []string{""}
	}
	before, last := words[:len(words)-1], words[len(words)-1]
	if len(before) > 0 && before[0] == "help" {
		before = before[1:]
	}
	mode, found := t.candidates(before, last, offices)
	fmt.Fprintln(w, mode)
	for _, c := range found {
		if strings.HasPrefix(c.Word, last) {
			fmt.Fprintf(w, "%s\t%s\n", c.Word, strings.Join(strings.Fields(c.Short), " "))
		}
	}
}

var (
	choiceArgs = regexp.MustCompile(`^[a-z]+(\|[a-z]+)+`)
	pathArgs   = regexp.MustCompile(`FILE|FOLDER|CARD|SHARE|PROGRAM`)
)

func (t Table) candidates(before []string, last string, offices func(*Command) []Topic) (mode string, out []Topic) {
	if len(before) == 0 {
		for _, g := range t.grouped() {
			out = append(out, g.Topics...)
		}
		return "words", append(out, Topic{"help", "explain a command"}, Topic{"--version", "print the version"})
	}
	c, rest := t.Find(before)
	if out = t.next(before); c == nil {
		return "words", out
	}
	plain, _ := c.parse(rest) // it fails at a flag that still lacks its value, and has set those before it
	switch f := c.awaitsValue(rest); {
	case f != nil:
		return c.values(f, offices)
	case strings.HasPrefix(last, "-") || c.Args == "" && len(out) == 0:
		c.Flags.VisitAll(func(f *flag.Flag) {
			_, usage := flag.UnquoteUsage(f)
			out = append(out, Topic{"--" + f.Name, usage})
		})
		return "words", append(out, Topic{"--help", "explain this command"})
	case len(plain) == 0 && choiceArgs.MatchString(c.Args):
		for word := range strings.SplitSeq(choiceArgs.FindString(c.Args), "|") {
			out = append(out, Topic{Word: word})
		}
	case c.TakesOffices():
		out = append(out, offices(c)...)
	case pathArgs.MatchString(c.Args) && (last == "" || !slices.ContainsFunc(out, func(o Topic) bool {
		return strings.HasPrefix(o.Word, last)
	})):
		return "files", nil
	}
	return "words", out
}

// awaitsValue returns the flag whose value is the word after args, or nil.
func (c *Command) awaitsValue(args []string) *flag.Flag {
	if len(args) == 0 || !strings.HasPrefix(args[len(args)-1], "-") {
		return nil
	}
	f := c.Flags.Lookup(strings.TrimLeft(args[len(args)-1], "-"))
	if f == nil || Kind(f) == "" {
		return nil
	}
	return f
}

func (c *Command) values(f *flag.Flag, offices func(*Command) []Topic) (mode string, out []Topic) {
	switch Kind(f) {
	case "folder":
		return "folders", nil
	case "file", "path", "table":
		return "files", nil
	case "language":
		return "words", []Topic{{"vi", "tiếng Việt"}, {"en", "English"}}
	case "office", "offices":
		return "words", offices(c)
	}
	return "words", nil
}

// Kind is the word in back quotes of a flag's usage, which stands for its value. It is "" for a switch.
func Kind(f *flag.Flag) string {
	kind, _ := flag.UnquoteUsage(f)
	return kind
}

// TakesOffices tells whether a command's first argument is an office.
func (c *Command) TakesOffices() bool {
	first, _, _ := strings.Cut(c.Args, " ")
	return strings.Trim(first, "[].…") == "OFFICE"
}
