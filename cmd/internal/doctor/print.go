package doctor

import (
	"fmt"
	"io"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory/health"
)

var gradesVI = map[health.Grade]string{health.Fine: "tốt", health.Doubt: "lưu ý", health.Wrong: "sự cố"}

// GradeIn is the word for a grade in a language. In English it is the grade itself, which scripts look for.
func GradeIn(g health.Grade, lang string) string {
	if lang == "vi" {
		return gradesVI[g]
	}
	return string(g)
}

// Table lays out findings in a language: each on a line that begins with its grade, and its remedy below.
func Table(found []Finding, lang string) string {
	var b strings.Builder
	t := cli.Columns(&b)
	for _, f := range found {
		f = f.In(lang)
		fmt.Fprintf(t, "%s\t%s\t%s\n", GradeIn(f.Grade, lang), f.Check, f.Words)
		if f.Do != "" {
			fmt.Fprintf(t, "\t\t→ %s\n", f.Do)
		}
	}
	t.Flush()
	return b.String()
}

// Paint colours the grades that begin the lines of a table, if w is a terminal that wants colour.
func Paint(w io.Writer, table string) string {
	colours := map[string]cli.Colour{}
	for g, colour := range map[health.Grade]cli.Colour{health.Fine: cli.Green, health.Doubt: cli.Yellow,
		health.Wrong: cli.Red} {
		colours[GradeIn(g, "en")], colours[GradeIn(g, "vi")] = colour, colour
	}
	return cli.Paint(w, table, colours)
}
