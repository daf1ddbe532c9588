// Package cli is the command line: the table of commands with its help, completion and man pages, the settings that
// all commands share, and what they print alike.
package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"unicode/utf8"
)

// Command is one entry of the command line.
type Command struct {
	Name    string // words after "motcua", e.g. "node serve"
	Args    string // what follows the flags, for the usage line
	Short   string
	Example string
	Flags   *flag.FlagSet
	Run     func(ctx context.Context, std Stdio, args []string) error

	checks  []func() error // see [Command.Before]
	argWish string         // see [Command.NeedArg]
}

// New makes a command. Its maker adds the flags, and Run, which reads them.
func New(name, args, short, example string) *Command {
	c := &Command{
		Name: name, Args: args, Short: short, Example: example, Flags: flag.NewFlagSet(name, flag.ContinueOnError),
	}
	c.Flags.SetOutput(io.Discard)
	return c
}

// Before adds a check of the flags that must pass before Run is called. Checks are made in the order of these calls.
func (c *Command) Before(check func() error) { c.checks = append(c.checks, check) }

// NeedData makes the command refuse to run while its flag --data is empty.
func (c *Command) NeedData() {
	c.Before(func() error { return RequireData(c.Name, c.Flags.Lookup("data").Value.String()) })
}

// NeedArg makes the command refuse to run without exactly one argument. The wish, such as "name the file", is
// in the error. This is checked last.
func (c *Command) NeedArg(wish string) { c.argWish = wish }

// DataFlag adds --data to a command that cannot run without it.
func (c *Command) DataFlag(usage string) *string {
	c.NeedData()
	return c.Flags.String("data", "", usage)
}

// JSONFlag adds --json with its usual help.
func (c *Command) JSONFlag() *bool { return c.Flags.Bool("json", false, "print JSON, for programs") }

// Execute makes the command's checks, and runs it if they pass.
func (c *Command) Execute(ctx context.Context, std Stdio, args []string) error {
	for _, check := range c.checks {
		if err := check(); err != nil {
			return err
		}
	}
	if c.argWish != "" && len(args) != 1 {
		return Usagef("%s: %s, as in: %s", c.Name, c.argWish, c.Example)
	}
	return c.Run(ctx, std, args)
}

// GarbledFlag names a flag whose text would be stored with U+FFFD in place of a letter. A path may have any bytes.
func (c *Command) GarbledFlag() (name string) {
	c.Flags.Visit(func(f *flag.Flag) {
		kind, _ := flag.UnquoteUsage(f)
		if !utf8.ValidString(f.Value.String()) && !slices.Contains([]string{"file", "folder", "path", "table"}, kind) {
			name = f.Name
		}
	})
	return name
}

// PrintHelp prints usage, flags and example.
func (c *Command) PrintHelp(w io.Writer) {
	fmt.Fprintf(w, "motcua %s: %s\n\nUsage:\n  motcua %s [flags] %s\n", c.Name, c.Short, c.Name, c.Args)
	first := true
	c.Flags.VisitAll(func(f *flag.Flag) {
		if first {
			fmt.Fprintln(w, "\nFlags:")
			first = false
		}
		fmt.Fprintf(w, "  --%-18s %s\n", strings.TrimSpace(f.Name+" "+Kind(f)), meaning(f))
	})
	fmt.Fprintf(w, "\nExample:\n  %s\n", strings.ReplaceAll(c.Example, "\n", "\n  "))
}

// meaning is a flag's usage with its default. A default that stands for "not given" is left out.
func meaning(f *flag.Flag) string {
	_, text := flag.UnquoteUsage(f)
	if slices.Contains([]string{"", "false", "0", "0s", "-1"}, f.DefValue) {
		return text
	}
	return text + " (default " + f.DefValue + ")"
}

// PrintJSON writes v as one indented JSON value.
func PrintJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

// Show writes v to Out: as JSON for programs, or else as forPeople prints it.
func Show[T any](std Stdio, asJSON bool, v T, forPeople func(io.Writer, T)) error {
	if asJSON {
		return PrintJSON(std.Out, v)
	}
	forPeople(std.Out, v)
	return nil
}

// Stdio is where a command reads and writes, so that tests can run commands in process.
type Stdio struct {
	In       io.Reader
	Out, Err io.Writer
	Lang     Lang // the language of the running command
}

// WriteNew writes a file that only its owner reads. It replaces nothing.
func WriteNew(path string, b []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(b)
	return errors.Join(err, f.Sync(), f.Close())
}

// RequireData is the check of the flag every server command has.
func RequireData(name, dir string) error {
	if dir == "" {
		return Usagef("%s: name the data folder with --data or MOTCUA_DATA; see motcua %s --help", name, name)
	}
	return nil
}

// Dash stands for an empty cell of a table.
func Dash(s string) string {
	return cmp.Or(s, "-")
}

// Names lists codes or names with commas, and is a dash for none.
func Names[T ~string](all []T) string {
	words := make([]string, len(all))
	for i, name := range all {
		words[i] = string(name)
	}
	return Dash(strings.Join(words, ", "))
}

// Columns returns a writer that aligns cells which end in a tab, two spaces apart. It writes to w when it is flushed.
func Columns(w io.Writer) *tabwriter.Writer { return tabwriter.NewWriter(w, 0, 0, 2, ' ', 0) }

// List splits what was typed at commas and white space.
func List(typed string) []string { return strings.Fields(strings.ReplaceAll(typed, ",", " ")) }
