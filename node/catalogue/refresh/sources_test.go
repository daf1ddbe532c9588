package refresh

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/normalize"
)

func embeddedTables() catalogue.Tables {
	s := khanhhoa.TwoTiers
	return catalogue.Tables{
		On: today, Levels: s.Levels(), Offices: s.Offices(), Fields: s.Fields(), Procedures: s.Procedures(),
		Annexes: s.Annexes(),
	}
}

// TestEmbeddedSources checks that every embedded procedure has a dated line in sources.txt.
// With MOTCUA_RECORDS it first writes the lines of the procedures in that folder's days.txt. Each line there has a
// code, and the day on which the procedure's latest source was copied, as in "1.000047 2026-06-10". The folder has the
// latest record at hand of each, perhaps in several shapes. Older ones are in the folder "earlier" inside it.
func TestEmbeddedSources(t *testing.T) {
	tables := embeddedTables()
	if folder := os.Getenv("MOTCUA_RECORDS"); folder != "" {
		writeSources(t, folder, tables)
	}

	for _, p := range tables.Procedures {
		if r, _ := lastReading(nil, []procedure{p}); r.date() == 0 {
			t.Errorf("%s has no dated line: run this test with its record in the folder MOTCUA_RECORDS; "+
				"if it follows the same record, copy its last line, and begin the copy with %q", p.Code, lineKey(&p))
		}
	}
	if got := strings.Count(sources, " "+linkSign+"n"); got < len(tables.Procedures)*3/4 {
		t.Errorf("lines with a record = %d, want most of %d procedures", got, len(tables.Procedures))
	}
}

func lineKey(p *procedure) string { return p.Code + " " + versionDigest(p) }

func writeSources(t *testing.T, folder string, tables catalogue.Tables) {
	records, earlier := readFolder(t, folder, tables), readFolder(t, filepath.Join(folder, "earlier"), tables)
	lines := strings.Split(strings.TrimSpace(sources), "\n")
	days := readDays(t, folder)

	for _, p := range tables.Procedures {
		if days[p.Code] == 0 {
			continue
		}
		r := sourceOf(&p, days[p.Code], records[p.Code])
		for _, e := range slices.Concat(earlier[p.Code], records[p.Code]) {
			if word := seenSign + recordDigest(e); !slices.Contains(r, word) {
				r = append(r, word)
			}
		}
		lines = slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, lineKey(&p)) })
		lines = append(lines, lineKey(&p)+" "+strings.Join(r, " "))
	}

	slices.SortStableFunc(lines, func(a, b string) int { return strings.Compare(a[:8], b[:8]) })
	sources = strings.Join(lines, "\n") + "\n"
	if err := os.WriteFile("sources.txt", []byte(sources), 0o644); err != nil {
		t.Fatal(err)
	}
}

// readDays returns the beginning of each procedure's day in Vietnam, in Unix milliseconds.
func readDays(t *testing.T, folder string) map[string]int64 {
	b, err := os.ReadFile(filepath.Join(folder, "days.txt"))
	if err != nil {
		t.Fatal(err)
	}

	days := map[string]int64{}
	for line := range strings.Lines(string(b)) {
		code, day, _ := strings.Cut(strings.TrimSpace(line), " ")
		start, err := time.Parse(time.DateOnly+"Z07", day+"+07")
		if err != nil {
			t.Fatal(err)
		}
		days[code] = start.UnixMilli()
	}
	return days
}

func readFolder(t *testing.T, folder string, tables catalogue.Tables) map[string][]*catalogue.Entry {
	byCode := map[string][]*catalogue.Entry{}
	names, _ := filepath.Glob(filepath.Join(folder, "*.json*"))
	m := catalogue.NewMap(tables)
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		read, err := catalogue.Read(name, b, m, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range read.Entries {
			byCode[e.Code] = append(byCode[e.Code], &e)
		}
	}
	return byCode
}

// sourceOf links a procedure with the copies of the record that it was written from, on a date.
func sourceOf(v *procedure, date int64, copies []*catalogue.Entry) reading {
	for _, e := range copies {
		date = max(date, e.Updated)
	}
	r := reading{fmt.Sprint(dateSign, date)}
	if copies == nil {
		return r
	}

	for _, p := range parts {
		ours := p.items(v)
		var all []map[string][]item
		found := make([]int, len(ours)) // in how many copies
		for _, e := range copies {
			texts := textsOf(p, ours, e)
			all = append(all, texts)
			linked := slices.Concat(slices.Collect(maps.Values(texts))...)
			for i, it := range ours {
				if itemOf(linked, it.key()).place >= 0 {
					found[i]++
				}
			}
		}

		for _, texts := range all {
			for digest, items := range texts {
				// An item that some copy lacks is the editors' own, or that copy would remove it.
				items = slices.DeleteFunc(items, func(it item) bool { return p.drop != nil && found[it.place] < len(copies) })
				for _, it := range items {
					r.link(p, link{record: digest, key: it.key(), taken: it.fingerprint})
				}
				if len(items) == 0 {
					r.link(p, link{record: digest})
				}
			}
		}
		for _, it := range ours {
			isLinked := slices.ContainsFunc(r.links(p), func(l link) bool { return l.key == it.key() })
			if !isLinked && p.path != "legal_basis" { // a later record may speak of it
				r.link(p, link{key: it.key(), taken: it.fingerprint})
			}
		}
	}
	slices.Sort(r)
	return r
}

// textsOf returns the digests of what a record says of a part, each with our items that were written from it.
func textsOf(p part, ours []item, e *catalogue.Entry) map[string][]item {
	out := map[string][]item{}
	for _, r := range p.rows(e, p.items(&e.Procedure)) {
		out[r.digests[0]] = slices.Clone(ours)
		if p.drop != nil {
			out[r.digests[0]] = nil
		}
		if it := itemOf(ours, digestOf(r.digests[0])); p.path == "legal_basis" && it.place >= 0 {
			out[r.digests[0]] = []item{it}
		}
	}
	if p.path != "requirements" {
		return out
	}

	var rows []item
	for i, passage := range e.Passages {
		if passage.Path == "document" {
			rows = append(rows, newItem(passage.Texts[0], ""))
			rows[len(rows)-1].place = i
		}
	}
	for _, it := range ours {
		// Most ids are the beginning of the row that the document was written from.
		begun := slices.DeleteFunc(slices.Clone(rows), func(row item) bool {
			return !strings.HasPrefix(normalize.Fold(e.Passages[row.place].Texts[0]), strings.ReplaceAll(it.id, "_", " "))
		})
		row := it.closest(rows)
		if len(begun) > 0 && share(it.name, row.words) < 1 {
			row = it.closest(begun)
		}
		if len(begun) > 0 || share(it.name, row.words) >= 0.5 {
			out[row.fingerprint] = append(out[row.fingerprint], it)
		}
	}
	for _, row := range rows {
		for _, text := range withoutFile(e.Passages[row.place].Texts[0]) {
			out[newItem(text, "").fingerprint] = slices.Clone(out[row.fingerprint])
		}
	}
	return out
}

var (
	// printedRow matches a row of a page that ends with the name of a file. Its groups are the text and the counts.
	printedRow = regexp.MustCompile(`(?is)^(.*)\.(?:docx?|pdf|xlsx?)( \S+ )$`)
	syllable   = regexp.MustCompile(`^(?:[^aeiouy0-9 ]{0,3}[aeiouy]+(?:c|ch|m|n|ng|nh|p|t)?|[0-9]+)$`)
)

// withoutFile lists how a row may read in the shapes that do not print its file: it ends inside some glued word.
func withoutFile(row string) (texts []string) {
	m := printedRow.FindStringSubmatch(row)
	if m == nil {
		return nil
	}

	const mostWords = 12 // of a file's name
	words := strings.Fields(m[1])
	for i := max(0, len(words)-mostWords); i < len(words); i++ {
		if syllable.MatchString(normalize.Fold(words[i])) {
			continue
		}
		letters := []rune(words[i])
		for n := 1; n < len(letters); n++ {
			end := string(letters[:n])
			endsAbbreviation := n > 1 && unicode.IsUpper(letters[n-2]) && unicode.IsUpper(letters[n-1])
			if endsAbbreviation || syllable.MatchString(normalize.Fold(end)) {
				texts = append(texts, strings.Join(words[:i], " ")+" "+end+m[2])
			}
		}
	}
	return texts
}
