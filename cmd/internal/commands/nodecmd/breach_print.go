package nodecmd

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/breach"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/input"
)

func breachMoment(t time.Time) string   { return t.In(directory.Zone).Format("02/01/2006 15:04") }
func breachDay(d directory.Date) string { return d.Time().Format("02/01/2006") }

const noticeDue = "The notice of a breach is due within 72 hours (Law 91/2025/QH15, art. 23)."

// maxPrinted bounds each list of the text. JSON and the workbook have all.
const maxPrinted = 200

// split parts those who were looked at from the others.
func split(all []breach.Person) (seen, others []breach.Person) {
	n := slices.IndexFunc(all, func(p breach.Person) bool { return !p.Seen })
	if n < 0 {
		n = len(all)
	}
	return all[:n], all[n:]
}

// summary is the head of the text and of the workbook.
func summary(r breach.Report) []string {
	seen, others := split(r.Persons)
	unreachable := slices.DeleteFunc(slices.Clone(r.Persons), breach.Person.Reachable)
	out := []string{
		fmt.Sprintf("%s: %s", r.Subject, r.About),
		fmt.Sprintf("From %s to %s.", breachDay(r.Query.From), breachDay(r.Query.To)),
		fmt.Sprintf("Persons accessed: %d. Others who could be seen: %d. Without any contact: %d.",
			len(seen), len(others), len(unreachable)),
	}
	if len(r.Unnamed) > 0 {
		out = append(out, fmt.Sprintf("Records whose person is not known here: %d.", len(r.Unnamed)))
	}
	return append(out, noticeDue)
}

// limits says what the report lacks, and who has made it.
func limits(r breach.Report) (out []string) {
	out = slices.Clone(r.Unknown)
	if len(r.Elsewhere) > 0 {
		codes := strings.Trim(fmt.Sprint(r.Elsewhere), "[]")
		out = append(out, "These offices may know of more. Ask their nodes too, and join the reports with --with: "+codes)
	}
	for _, s := range r.Sources {
		out = append(out, fmt.Sprintf("Made by %s at %s. Recorded in %s.", s.Name, breachMoment(s.At), s.Recorded))
	}
	return out
}

func printReport(w io.Writer, r breach.Report, workbook string) error {
	t := cli.Columns(w)
	fmt.Fprintln(t, strings.Join(summary(r), "\n"))
	seen, others := split(r.Persons)
	printPersons(t, "Accessed", seen)
	printPersons(t, "Could be seen; no access is recorded", others)
	if len(r.Unnamed) > 0 {
		fmt.Fprintln(t, "\nRecords whose person is not known here:")
		for _, x := range r.Unnamed[:min(len(r.Unnamed), maxPrinted)] {
			fmt.Fprintf(t, "  %s\t%s\n", input.Line(x.Code), x.Why)
		}
		printRest(t, len(r.Unnamed))
	}
	fmt.Fprintln(t, "\nWhat this report cannot know, and where it comes from:")
	for _, s := range limits(r) {
		fmt.Fprintln(t, "  -", s)
	}
	if workbook != "" {
		fmt.Fprintf(t, "\nWrote %s. It holds personal data: delete it when the notices are sent.\n", workbook)
	}
	return t.Flush()
}

func printPersons(w io.Writer, title string, all []breach.Person) {
	if len(all) == 0 {
		return
	}
	fmt.Fprintf(w, "\n%s:\n  NAME\tNUMBER\tCONTACT\tRECORDS\n", title)
	for _, p := range all[:min(len(all), maxPrinted)] {
		items := slices.Clone(p.Items)
		slices.SortStableFunc(items, func(a, b breach.Item) int { return b.Looks - a.Looks })
		records := itemWords(items[0])
		if len(items) > 1 {
			records += fmt.Sprintf("; %d more", len(items)-1)
		}
		// People have typed these, and a terminal obeys control characters.
		fmt.Fprintf(w, "  %s\t%s\t%s\t%s\n", input.Line(p.Name), cli.Dash(masked(p)),
			cli.Dash(input.Line(contactWords(p.Contact))), input.Line(records))
	}
	printRest(w, len(all))
}

func printRest(w io.Writer, n int) {
	if n > maxPrinted {
		fmt.Fprintf(w, "  and %d more: --sheet and --json have all\n", n-maxPrinted)
	}
}

func masked(p breach.Person) string {
	if p.LastFour == "" {
		return ""
	}
	return "…" + p.LastFour
}

func contactWords(c breach.Contact) string {
	switch ways := strings.TrimSpace(c.Phone + " " + c.Email); {
	case ways == "":
		return c.Address
	case c.Via != "":
		return ways + " (of " + c.Via + ")"
	default:
		return ways
	}
}

func itemWords(x breach.Item) string {
	name := strings.TrimSpace(string(x.Kind) + " " + x.Code)
	if x.Looks == 0 {
		return name + ": " + x.Why
	}
	times := breachMoment(x.First)
	if breachMoment(x.Last) != times {
		times += " to " + breachMoment(x.Last)
	}
	return fmt.Sprintf("%s: %s, %s", name, strings.Join(x.Purposes, ", "), times)
}

// maxInCell bounds the records of one person in the workbook: a cell holds 32,767 characters.
const maxInCell = 100

// writeSheet writes a row for each person, so that the sheet serves for the notices. The limits stand below.
func writeSheet(path string, r breach.Report) error {
	var rows [][]any
	for _, p := range r.Persons {
		state, records := "could be seen", []string{}
		if p.Seen {
			state = "looked at"
		}
		for _, x := range p.Items[:min(len(p.Items), maxInCell)] {
			records = append(records, itemWords(x))
		}
		if more := len(p.Items) - maxInCell; more > 0 {
			records = append(records, fmt.Sprintf("and %d more", more))
		}
		rows = append(rows, []any{p.Name, state, masked(p), p.Phone, p.Email, p.Address, p.Via, strings.Join(records, "\n")})
	}
	for _, x := range r.Unnamed {
		rows = append(rows, []any{"", "could be seen", "", "", "", "", "", itemWords(x)})
	}
	rows = append(rows, []any{""})
	for _, s := range slices.Concat(summary(r), limits(r)) {
		rows = append(rows, []any{"", "note", "", "", "", "", "", s})
	}
	b, err := spreadsheet.Table("breach",
		[]string{"Name", "Exposure", "Number", "Phone", "E-mail", "Address", "Contact is that of", "Records"},
		[]float64{28, 14, 9, 14, 28, 36, 22, 90}, rows)
	if err != nil {
		return err
	}
	return cli.WriteNew(path, b)
}
