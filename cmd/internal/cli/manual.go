package cli

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"unicode"
)

// ManualCommand prints the manual's reference, or writes man pages. It asks for the table when it runs, for it is
// itself in that table.
func ManualCommand(table func() Table) *Command {
	c := New("manual", "", "print the reference of all commands as Markdown, or write their man pages",
		"motcua manual --man /usr/local/share/man/man1")
	dir := c.Flags.String("man", "", "`folder` for the man pages (made if missing)")
	c.Run = func(_ context.Context, std Stdio, _ []string) error {
		t := table()
		for _, c := range t.Commands {
			c.Flags.VisitAll(func(f *flag.Flag) {
				if strings.Contains(f.Usage, "; or $") {
					f.DefValue = "" // it comes from the environment of this run
				}
			})
		}
		if *dir == "" {
			t.printReference(std.Out)
			return nil
		}
		pages := t.manPages()
		err := os.MkdirAll(*dir, 0o755)
		for name, page := range pages {
			if err == nil {
				err = os.WriteFile(filepath.Join(*dir, name+".1"), []byte(page), 0o644)
			}
		}
		if err != nil {
			return fmt.Errorf("write man pages: %w; name a folder that you may write to", err)
		}
		fmt.Fprintf(std.Out, "wrote %d man pages to %s\n", len(pages), *dir)
		return nil
	}
	return c
}

const referenceIntro = `# Commands

Look up a command, its flags and an example. ` + "`motcua COMMAND --help`" + ` prints the same.
[The command line](command-line.md) tells what all commands have in common.

This page is made from the program's help. To change it, change the help and
[make the page again](../../../.github/CONTRIBUTING.md#the-manual).
`

func (t Table) printReference(w io.Writer) {
	fmt.Fprint(w, referenceIntro)
	var topics []Topic
	for _, g := range t.grouped() {
		fmt.Fprintf(w, "\n| %s | |\n|---|---|\n", g.Title)
		for _, topic := range g.Topics {
			fmt.Fprintf(w, "| [%s](#%[1]s) | %s |\n", topic.Word, topic.Short)
		}
		topics = append(topics, g.Topics...)
	}
	for _, topic := range topics {
		fmt.Fprintf(w, "\n## %s\n", topic.Word)
		for _, c := range t.of(topic) {
			var help strings.Builder
			c.PrintHelp(&help)
			fmt.Fprintf(w, "\n```text\n%s```\n", strings.ReplaceAll(help.String(), " \n", "\n"))
		}
	}
}

// manPages returns the pages by their names: motcua, motcua-node, motcua-node-status.
func (t Table) manPages() map[string]string {
	pages := map[string]string{}
	var index strings.Builder
	index.WriteString(manHead("motcua", t.About) + ".SH SYNOPSIS\n.B motcua\nCOMMAND [flags]\n")
	for _, g := range t.grouped() {
		index.WriteString(".SH " + roff(strings.ToUpper(g.Title)) + "\n")
		for _, topic := range g.Topics {
			index.WriteString(manEntry(manName(topic.Word)+"(1)", topic.Short))
			pages[manName(topic.Word)] = manHead(topic.Word, topic.Short) + manList(t.of(topic)) + manFoot
		}
	}
	index.WriteString(".SH ENVIRONMENT\n")
	for _, s := range settings {
		index.WriteString(manEntry(s.Word, s.Short))
	}
	pages["motcua"] = index.String() + manEntry("NO_COLOR", "any value: print no colour") +
		".SH FILES\n" + manEntry(SettingsFile, "lines NAME=VALUE for the variables MOTCUA_ above, where they are not set") +
		".SH EXIT STATUS\n" + manEntry("0", "success") + manEntry("1", "a failure") + manEntry("2", "a wrong command line") +
		manEntry("3", "verify and doctor: warnings, but no errors; audit: differences") +
		manEntry("78", "a server has ended, and no restart can help")
	for _, c := range t.Commands {
		pages[manName(c.Name)] = c.manPage() + manList(t.under(strings.Fields(c.Name))) + manFoot
	}
	return pages
}

func (c *Command) manPage() string {
	page := manHead(c.Name, c.Short) + ".SH SYNOPSIS\n.B motcua " + roff(c.Name) + "\n" + roff("[flags] "+c.Args) + "\n"
	heading := ".SH OPTIONS\n"
	c.Flags.VisitAll(func(f *flag.Flag) {
		page += heading + manEntry(strings.TrimSpace("--"+f.Name+" "+Kind(f)), meaning(f))
		heading = ""
	})
	return page + ".SH EXAMPLES\n.nf\n" + roff(c.Example) + "\n.fi\n"
}

const manFoot = ".SH SEE ALSO\n.BR motcua (1)\n"

func manName(words string) string {
	return strings.ReplaceAll("motcua "+strings.TrimPrefix(words, "motcua"), " ", "-")
}

func manHead(words, short string) string {
	name := strings.TrimSuffix(manName(words), "-")
	return fmt.Sprintf(".TH %s 1 \"\" motcua\n.nh\n.ad l\n.SH NAME\n%s \\- %s\n", roff(strings.ToUpper(name)), roff(name),
		roff(short))
}

func manList(cs []*Command) (list string) {
	heading := ".SH COMMANDS\n"
	for _, c := range cs {
		list += heading + manEntry(manName(c.Name)+"(1)", c.Short)
		heading = ""
	}
	return list
}

func manEntry(term, text string) string {
	return ".TP\n\\fB" + roff(term) + "\\fR\n" + roff(text) + "\n"
}

// roff writes a text so that it is shown as it is, and can be pasted into a shell. The result is ASCII.
func roff(text string) string {
	escapes := map[rune]string{'\\': `\e`, '-': `\-`, '\'': `\(aq`, '"': `\(dq`, '`': `\(ga`, '~': `\(ti`, '^': `\(ha`}
	var b strings.Builder
	before := '\n'
	for _, r := range strings.TrimSpace(text) {
		switch {
		case escapes[r] != "":
			b.WriteString(escapes[r])
		case r == '.' && before == '\n':
			b.WriteString(`\&.`)
		case r > unicode.MaxASCII:
			fmt.Fprintf(&b, `\[u%04X]`, r)
		default:
			b.WriteRune(r)
		}
		before = r
	}
	return b.String()
}
