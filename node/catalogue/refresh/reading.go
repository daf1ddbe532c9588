package refresh

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
)

// annexPrefix begins the names of the ten configuration tables of readings. As for cards, a code's last digit follows.
const annexPrefix = "readings_"

// AnnexOf names the table with the reading of a code.
func AnnexOf(code string) string {
	cards := summary.AnnexOf(code)
	return annexPrefix + cards[len(cards)-1:]
}

// IsAnnex tells whether a name is that of such a table.
func IsAnnex(name string) bool {
	digit, ok := strings.CutPrefix(name, annexPrefix)
	return ok && len(digit) == 1 && strings.Contains("0123456789", digit)
}

// Builtin is the body of one that is not published.
func Builtin() []byte { return []byte(`{"readings": {}}`) }

// Table is the body of such a table.
type Table struct {
	// Readings are by code. Each has the words of a [ocr].
	Readings map[string]string `json:"readings"`
}

// Lint checks the body of a table.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	if err := catalogue.DecodeStrictly(body, new(Table)); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

func readingsOf(annexes []directory.Annex) map[string]string {
	all := Table{map[string]string{}}
	for _, a := range annexes {
		if IsAnnex(a.Name) {
			_ = json.Unmarshal(a.Body, &all) // it was checked when it was published
		}
	}
	return all.Readings
}

// reading is what is remembered of the records of a procedure: words, each after a sign. Words without one of these
// signs are those of 0.6, which compared drafts. Each version passes over the other's.
type reading []string

const (
	dateSign   = "@" // until when the records are known, in Unix milliseconds
	seenSign   = "~" // the digest of a whole record that was read
	reasonSign = "#" // why an editor has declined the last one, in base64url
	casesSign  = "^" // the digest of the catalogue's cases when the record's were found to differ
	linkSign   = "+" // a link: the letter of its part, and its members with ":" between them
)

// link joins a text of a record with the item of the catalogue that was made of it.
type link struct {
	record string // the text's digest; empty if the record has lost the item
	key    string // the item's key; empty if nothing was made of the text
	taken  string // the item's fingerprint as long as it follows the record
	before string // the item's fingerprint when a difference was found; empty if there was none
}

// isOpen tells whether the difference was declined: the item is still as it was.
func (l link) isOpen(ours []item) bool { return l.before == itemOf(ours, l.key).fingerprint }

func (r reading) words(sign string) (out []string) {
	for _, word := range r {
		if rest, ok := strings.CutPrefix(word, sign); ok {
			out = append(out, rest)
		}
	}
	return out
}

// date is 0 for a reading of 0.6, and if no record had one.
func (r reading) date() int64 {
	date, _ := strconv.ParseInt(cmp.Or(r.words(dateSign)...), 10, 64)
	return date
}

// supersedes tells whether the reading knows something later than a record. One without a date must have been read.
func (r reading) supersedes(record *catalogue.Entry) bool {
	if slices.Contains(r.words(seenSign), recordDigest(record)) {
		return record.Updated <= r.date()
	}
	return record.Updated != 0 && max(record.Updated, record.Decided) < r.date()
}

// supersedesDecision tells whether a record has gone back to a decision that was issued long before the last record.
// The Portal does that, also in a record that is otherwise the latest.
func (r reading) supersedesDecision(record *catalogue.Entry) bool {
	const delay = 90 * 24 * time.Hour // within which the Portal shows a decision
	return record.Decided != 0 && record.Decided+delay.Milliseconds() < r.date()
}

func (r reading) links(p part) (out []link) {
	for _, word := range r.words(linkSign + p.letter) {
		if f := strings.Split(word, ":"); len(f) == 4 {
			out = append(out, link{f[0], f[1], f[2], f[3]})
		}
	}
	return out
}

func (r *reading) link(p part, l link) {
	word := linkSign + p.letter + strings.Join([]string{l.record, l.key, l.taken, l.before}, ":")
	if !slices.Contains(*r, word) {
		*r = append(*r, word)
	}
}

// sources has a line for each embedded procedure: its code, [versionDigest] and reading. The reading's date is the
// day on which the procedure's sources were copied, and it has no links if no record is at hand.
// It keeps the lines of earlier releases, whose procedures a province may still have.
//
//go:embed sources.txt
var sources string

// versionDigest tells an embedded procedure in any province. So it leaves out the office and the conditions.
func versionDigest(v *procedure) string {
	var all strings.Builder
	for _, p := range parts {
		for _, it := range p.items(v) {
			if p.path != "office" && p.path != "conditions" {
				all.WriteString(it.fingerprint)
			}
		}
	}
	return digestOf(all.String())
}

// lastReading returns the published reading of a procedure, or that of an embedded version if it is of a later record.
// If neither knows a record, the first of the versions stands in for one.
func lastReading(published reading, versions []procedure) (r reading, hasRecord bool) {
	for i := range versions {
		if _, rest, ok := strings.Cut(sources, "\n"+versions[i].Code+" "+versionDigest(&versions[i])); ok {
			line, _, _ := strings.Cut(rest, "\n")
			r = strings.Fields(line)
		}
	}
	if published.words(dateSign) != nil && published.date() >= r.date() {
		return published, true
	}

	hasRecord = r.words(linkSign) != nil
	if !hasRecord && versions != nil {
		for _, p := range parts {
			for _, it := range p.items(&versions[0]) {
				r.link(p, link{record: it.fingerprint, key: it.key(), taken: it.fingerprint})
			}
		}
	}
	return r, hasRecord
}
