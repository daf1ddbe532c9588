package cli

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Table is the whole command line. Help, completion, man pages and the manual's reference are made from it.
type Table struct {
	About    string // one line on the program
	Commands []*Command
	Groups   []Group
	Sections map[string][]Section // by first word
}

// Group is a heading of the overview.
type Group struct {
	Title  string
	Topics []Topic
}

// Topic is the first word of some commands, and what they are for.
type Topic struct{ Word, Short string }

// ErrHelp ends a command line that has asked for help, and got it.
var ErrHelp = errors.New("help")

// Find returns the command of the longest matching name and the words after it, or nil.
func (t Table) Find(args []string) (*Command, []string) {
	var best *Command
	words := 0
	for _, c := range t.Commands {
		w := strings.Fields(c.Name)
		if len(w) > words && len(args) >= len(w) && slices.Equal(w, args[:len(w)]) {
			best, words = c, len(w)
		}
	}
	return best, args[words:]
}

// under returns the commands whose names go on after some words.
func (t Table) under(words []string) (out []*Command) {
	for _, c := range t.Commands {
		if w := strings.Fields(c.Name); len(w) > len(words) && slices.Equal(w[:len(words)], words) {
			out = append(out, c)
		}
	}
	return out
}

// Parse finds the command of a command line, sets its flags and returns its other arguments. Where the line asks for
// help, Parse prints it to w and returns [ErrHelp].
func (t Table) Parse(w io.Writer, args []string) (*Command, []string, error) {
	switch {
	case len(args) == 0:
		t.printOverview(w)
		return nil, nil, Usagef("which command? See the list above, and motcua COMMAND --help")
	case args[0] == "--version" || args[0] == "-version":
		args = slices.Concat([]string{"version"}, args[1:])
	case asksHelp(args[0]) && len(args) == 2 && args[1] == "--all":
		printCommands(w, t.Commands)
		printTopics(w, "\nSettings, from the environment or "+SettingsFile, settings)
		return nil, nil, ErrHelp
	case asksHelp(args[0]) && (len(args) == 1 || strings.HasPrefix(args[1], "-") || asksHelp(args[1])):
		t.printOverview(w)
		return nil, nil, ErrHelp
	case asksHelp(args[0]):
		args = slices.Concat(args[1:], []string{"--help"})
	}
	c, rest := t.Find(args)
	if c == nil {
		return nil, nil, t.noCommand(w, args)
	}
	plain, err := c.parse(rest)
	if errors.Is(err, flag.ErrHelp) {
		c.PrintHelp(w)
		if more := t.under(strings.Fields(c.Name)); len(more) > 0 {
			fmt.Fprintln(w, "\nSee also:")
			printCommands(w, more)
		}
		return nil, nil, ErrHelp
	}
	if err != nil {
		return nil, nil, err
	}
	if c.Args == "" && len(plain) > 0 {
		if scheme, rest, _ := strings.Cut(plain[0], "://"); strings.ContainsAny(rest, "@=") {
			plain[0] = scheme + "://…" // it may hold a password
		}
		return nil, nil, Usagef("%s takes no %q; see motcua %s --help%s", c.Name, plain[0], c.Name,
			didYouMean("motcua ", nearest(c.Name+" "+plain[0], names(t.under(strings.Fields(c.Name))))))
	}
	return c, plain, nil
}

// noCommand answers words that name no command. It lists the commands that begin like them.
func (t Table) noCommand(w io.Writer, args []string) error {
	known := 0
	for known < len(args) && len(t.under(args[:known+1])) > 0 {
		known++
	}
	if known == 0 {
		typed := args[:min(2, len(args))]
		return Usagef("unknown command %q; motcua --help lists them%s", strings.Join(typed, " "),
			didYouMean("motcua ", t.suggest(typed)))
	}
	typed := strings.Join(args[:min(known+1, len(args))], " ")
	group := t.under(args[:known])
	if near := nearest(typed, names(group)); len(near) > 0 && known < len(args) {
		return Usagef("no command %q; motcua %s --help lists them%s", typed, args[0], didYouMean("motcua ", near))
	}
	all := slices.Contains(args, "--all")
	if sections := t.Sections[args[0]]; sections != nil && known == 1 {
		printSections(w, args[0], sections, group, all)
	} else {
		printCommands(w, group)
	}
	if slices.ContainsFunc(args, asksHelp) || all && len(args) == known+1 {
		return ErrHelp
	}
	return Usagef("no command %q; see the list above, and motcua COMMAND --help", typed)
}

// parse sets the flags, wherever they stand among the arguments.
func (c *Command) parse(args []string) (plain []string, err error) {
	for len(args) > 0 {
		if err := c.Flags.Parse(args); errors.Is(err, flag.ErrHelp) {
			return nil, err
		} else if err != nil {
			return nil, Usagef("%s: %v; see motcua %s --help%s", c.Name, err, c.Name, c.suggestFlag(err))
		}
		if args = c.Flags.Args(); len(args) > 0 {
			plain, args = append(plain, args[0]), args[1:]
		}
	}
	if name := c.GarbledFlag(); name != "" {
		return nil, Usagef("%s: --%s has a byte that is not UTF-8; set the terminal to UTF-8, or save the script as UTF-8",
			c.Name, name)
	}
	return plain, nil
}

func asksHelp(word string) bool { return word == "--help" || word == "-h" || word == "help" }

// grouped returns the groups with the topics that have commands. A first word that no group names comes last, so
// that no command is hidden.
func (t Table) grouped() (out []Group) {
	left := t.next(nil)
	for _, g := range t.Groups {
		shown := Group{Title: g.Title}
		for _, topic := range g.Topics {
			if i := slices.IndexFunc(left, func(o Topic) bool { return o.Word == topic.Word }); i >= 0 {
				shown.Topics, left = append(shown.Topics, topic), slices.Delete(left, i, i+1)
			}
		}
		out = append(out, shown)
	}
	return slices.DeleteFunc(append(out, Group{"Other commands", left}), func(g Group) bool { return len(g.Topics) == 0 })
}

// next returns the words that may follow some words in a command's name.
func (t Table) next(words []string) (out []Topic) {
	for _, c := range t.under(words) {
		name := strings.Fields(c.Name)[:len(words)+1]
		topic := Topic{Word: name[len(words)]}
		if slices.ContainsFunc(out, func(o Topic) bool { return o.Word == topic.Word }) {
			continue
		}
		if own, rest := t.Find(name); own != nil && len(rest) == 0 {
			topic.Short = own.Short
		} else {
			var more []string
			for _, o := range t.next(name) {
				more = append(more, o.Word)
			}
			topic.Short = strings.Join(more, ", ")
		}
		out = append(out, topic)
	}
	return out
}

// of returns the commands of a topic.
func (t Table) of(topic Topic) []*Command {
	return slices.DeleteFunc(slices.Clone(t.Commands), func(c *Command) bool {
		return !strings.HasPrefix(c.Name+" ", topic.Word+" ")
	})
}

// printOverview fits a screen of 24 lines.
func (t Table) printOverview(w io.Writer) {
	fmt.Fprintf(w, "motcua: %s\nUsage: motcua COMMAND [flags]\n\n", t.About)
	for _, g := range t.grouped() {
		if len(t.Groups) > 0 && g.Title == t.Groups[0].Title {
			printTopics(w, g.Title, g.Topics)
			fmt.Fprintln(w)
			continue
		}

		fmt.Fprintf(w, "%-25s", g.Title+":")
		for _, topic := range g.Topics {
			fmt.Fprint(w, " ", topic.Word)
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintln(w, "\nmotcua COMMAND --help explains one; motcua help --all lists all, and settings.")
}

func printTopics(w io.Writer, title string, topics []Topic) {
	fmt.Fprintf(w, "%s:\n", title)
	for _, topic := range topics {
		fmt.Fprintf(w, "  %-12s %s\n", topic.Word, topic.Short)
	}
}

func printCommands(w io.Writer, cs []*Command) {
	width := 0
	for _, c := range cs {
		width = max(width, len(c.Name))
	}
	for _, c := range cs {
		fmt.Fprintf(w, "  motcua %-*s  %s\n", width, c.Name, c.Short)
	}
}

func names(cs []*Command) (out []string) {
	for _, c := range cs {
		out = append(out, c.Name)
	}
	return out
}
