package resolve

import (
	"context"
	"errors"
	"flag"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/input"
)

// known asks the server of a command's --data for the offices of the province.
func known(ctx context.Context, c *cli.Command) ([]directory.Office, error) {
	data := c.Flags.Lookup("data")
	if data == nil || data.Value.String() == "" {
		return nil, adminsocket.ErrNotRunning
	}
	tool, err := adminsocket.NewClient(data.Value.String())
	if err != nil {
		return nil, err
	}
	var answer struct{ Offices []directory.Office }
	err = tool.Get(ctx, "/offices", &answer)
	return answer.Offices, err
}

// Choices returns the offices that are not closed, for a shell's completion. It gives a server one second.
func Choices(ctx context.Context, c *cli.Command) (out []cli.Topic) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	all, _ := known(ctx, c) // without a server there is nothing to offer
	today := directory.DateOf(time.Now())
	for _, o := range all {
		if !closed(o, today) {
			out = append(out, cli.Topic{Word: string(o.Code), Short: o.NameOn(today).VI})
		}
	}
	return out
}

// Offices replaces the names of offices by their codes: in args where the usage says OFFICE or GUARDIAN, and in
// flags of the kinds office, offices and OFFICE=…. It says on w what each name stands for. A line with codes alone
// asks no server. Where no server answers, the names stay, and the command reports that in its own words.
func Offices(ctx context.Context, w io.Writer, c *cli.Command, args []string) (err error) {
	r := &reader{ask: func() ([]directory.Office, error) { return known(ctx, c) }, say: w, lang: c.Lang()}
	if c.TakesOffices() {
		many := strings.Contains(c.Args, "OFFICE…") || strings.Contains(c.Args, "OFFICE...")
		for i := 0; i < len(args) && (i == 0 || many); i++ {
			args[i] = r.one(args[i])
		}
	}
	for i, arg := range args {
		if strings.HasPrefix(c.Args, "GUARDIAN") && !serverName.MatchString(arg) {
			args[i] = r.one(arg)
		}
	}
	c.Flags.Visit(func(f *flag.Flag) {
		value, isText := textOf(f)
		if !isText || strings.Contains(f.Usage, "instead of --data") {
			return
		}
		r.closedToo = strings.Contains(f.Usage, "closed")
		switch kind := cli.Kind(f); {
		case kind == "office":
			err = errors.Join(err, f.Value.Set(r.one(value)))
		case kind == "offices" || strings.HasPrefix(kind, "OFFICE="):
			err = errors.Join(err, f.Value.Set(r.list(value)))
		}
	})
	if err = errors.Join(r.failed, err); err != nil {
		return cli.Errorf("%s: %w", c.Name, err)
	}
	return nil
}

// Among reads names and codes between commas, of offices that are in a list and open. It returns each office once.
func Among(all []directory.Office, typed string) (codes []directory.OfficeCode, _ error) {
	r := &reader{asked: true, all: all, say: io.Discard}
	list := r.list(strings.Trim(typed, ", "))
	if r.failed != nil {
		return nil, r.failed
	}
	today := directory.DateOf(time.Now())
	for word := range strings.SplitSeq(list, ",") {
		code := directory.OfficeCode(input.Code(word))
		if !slices.ContainsFunc(all, func(o directory.Office) bool { return o.Code == code && !closed(o, today) }) {
			return nil, cli.Errorf("%q is no open office: want names or codes, as in %s", word, exampleOf(all, today))
		}
		if !slices.Contains(codes, code) {
			codes = append(codes, code)
		}
	}
	return codes, nil
}

// exampleOf names the last open office that has a place, by that place and by its code.
func exampleOf(all []directory.Office, today directory.Date) string {
	for _, o := range slices.Backward(all) {
		if place := o.PlaceOn(today).VI; place != "" && !closed(o, today) {
			return place + ", " + string(o.Code)
		}
	}
	return "motcua office list"
}

// serverName matches the guardians that are no offices: dir-2, s3:main.
var serverName = regexp.MustCompile(`^([a-z0-9-]+|(?i:s3):.*)$`)

// textOf returns the value of a flag that holds one text.
func textOf(f *flag.Flag) (text string, ok bool) {
	if g, gets := f.Value.(flag.Getter); gets {
		text, ok = g.Get().(string)
	}
	return text, ok
}

// reader reads the offices of one command line. It asks the server once, and keeps the first failure.
type reader struct {
	ask       func() ([]directory.Office, error)
	say       io.Writer
	lang      cli.Lang
	closedToo bool // an open office does not hide a closed one of its name

	asked  bool
	all    []directory.Office
	failed error
}

func (r *reader) offices() []directory.Office {
	if !r.asked {
		all, err := r.ask()
		if r.asked, r.all = true, all; errors.Is(err, adminsocket.ErrFrozen) {
			r.failed = err // the command would wait as long again
		}
	}
	return r.all
}

// keywords stand for no office, or for all, in some flags.
var keywords = []string{"", "none", "all", "any", "auto", "default", "province"}

// areCodes tells whether a text is codes alone, between spaces or commas. A name has a word without a digit, or
// letters that no code has.
func areCodes(text string) bool {
	return !slices.ContainsFunc(cli.List(text), func(word string) bool {
		word, _, _ = strings.Cut(input.Code(word), "=")
		return directory.OfficeCode(word).Validate() != nil || !strings.ContainsAny(word, "0123456789")
	})
}

func (r *reader) one(typed string) string {
	if slices.Contains(keywords, strings.ToLower(typed)) || strings.Contains(typed, "://") || areCodes(typed) {
		return typed
	}
	all, today := r.offices(), directory.DateOf(time.Now())
	isCode := func(o directory.Office) bool { return string(o.Code) == typed }
	if len(all) == 0 || r.failed != nil || slices.ContainsFunc(all, isCode) {
		return typed
	}
	o, err := r.officeNamed(typed, today)
	if err != nil {
		r.failed = err
		return typed
	}
	r.lang.Sayf(r.say, "%q is %s, %s.", typed, o.Code, o.NameOn(today).VI)
	return string(o.Code)
}

// list reads offices between commas, each perhaps with =VALUE. A name may have commas of its own.
func (r *reader) list(typed string) string {
	var out []string
	for parts := strings.Split(typed, ","); len(parts) > 0; {
		n := 1
		for i := 2; i <= len(parts) && !areCodes(parts[0]) && !strings.Contains(parts[i-2], "="); i++ {
			if name, _, _ := strings.Cut(strings.Join(parts[:i], ","), "="); len(called(r.offices(), name)) > 0 {
				n = i
			}
		}
		item := strings.TrimSpace(strings.Join(parts[:n], ","))
		if name, value, valued := strings.Cut(item, "="); valued {
			item = r.one(strings.TrimSpace(name)) + "=" + value
		} else {
			item = r.one(item)
		}
		out, parts = append(out, item), parts[n:]
	}
	return strings.Join(out, ",")
}
