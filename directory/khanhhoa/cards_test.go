package khanhhoa

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/directory/card"
	"motcua/directory/fold"
)

// wantWhole checks the cards of a State, by their codes.
func wantWhole(t *testing.T, all []card.Entry) {
	t.Helper()
	seen := map[string]string{}
	for _, e := range all {
		if err := e.Validate(); err != nil {
			t.Errorf("%s: %v", e.Procedure, err)
		}
		if e.Short.EN == "" || e.Purpose.EN == "" || !e.ModelWritten || strings.HasPrefix(e.Short.VI, "Thủ tục") {
			t.Errorf("%s: want a short name and a sentence in both languages, marked as model-written", e.Procedure)
		}
		for _, key := range []string{"code " + e.Procedure, "vi " + fold.Key(e.Short.VI), "en " + fold.Key(e.Short.EN)} {
			if other := seen[key]; other != "" {
				t.Errorf("%s and %s have the same %s", other, e.Procedure, key)
			}
			seen[key] = e.Procedure
		}
	}
}

func TestEveryEntryHasACardOfItsOwn(t *testing.T) {
	for _, s := range []State{ThreeTiers, TwoTiers} {
		book, procedures := Cards(s.Annexes(), today), s.Procedures()
		var all []card.Entry
		for _, p := range procedures {
			all = append(all, card.Entry{Procedure: p.Code, Card: book.Of(p)})
		}
		for _, l := range book.Listed(procedures) {
			if !l.FromList {
				all = append(all, card.Entry{Procedure: l.Code, Card: l.Card})
			}
		}
		wantWhole(t, all)
	}
}

func TestEveryListedEntryIsShown(t *testing.T) {
	shown := Cards(TwoTiers.Annexes(), today).Listed(TwoTiers.Procedures())
	for _, l := range cards2025(fieldFiles()).Listed {
		if err := l.Validate(); err != nil {
			t.Errorf("%s %s: %v", l.Code, l.Name.VI, err)
		} else if !slices.ContainsFunc(shown, func(s card.Listed) bool { return cmp.Or(s.Former, s.Code) == l.Code }) {
			t.Errorf("%s %s is a procedure too", l.Code, l.Name.VI)
		}
	}
}

// mostUsed are the procedures that have a rank, in its order.
func mostUsed() (procedures []directory.Procedure, book card.Book) {
	book = Cards(TwoTiers.Annexes(), today)
	unranked := func(p directory.Procedure) bool { return book.Of(p).Rank == 0 }
	procedures = slices.DeleteFunc(TwoTiers.Procedures(), unranked)
	slices.SortFunc(procedures, func(a, b directory.Procedure) int { return card.ByRank(book.Of(a), book.Of(b)) })
	return procedures, book
}

// withoutEnglish lists the texts of a JSON value that are in Vietnamese only.
func withoutEnglish(v any) (out []string) {
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			out = append(out, withoutEnglish(item)...)
		}
	case map[string]any:
		if vi, ok := v["vi"].(string); ok && vi != "" && (v["en"] == nil || v["en"] == "") {
			return []string{vi}
		}
		for _, member := range v {
			out = append(out, withoutEnglish(member)...)
		}
	}
	return out
}

func TestTheSixtyMostUsedAreRankedSourcedAndInEnglish(t *testing.T) {
	procedures, book := mostUsed()
	if len(procedures) != 60 {
		t.Errorf("%d procedures have a rank", len(procedures))
	}
	for i, p := range procedures {
		c := book.Of(p)
		if c.Rank != i+1 || c.Source == "" {
			t.Errorf("%s: rank %d in place %d, source %q", p.Code, c.Rank, i+1, c.Source)
		}
		wantEnglish(t, p.Code, p, c)
	}
}

const mostUsedIntro = `# The 60 most used procedures

Check these first when you publish the [2025 data set](../catalogue/embedded-data.md). The marks name the parts of each
procedure that are uncertain. Its [card](../catalogue/portal.md#cards) says what was read, and what is still open. The
editor's page *To confirm* shows both beside the procedure. To read the cards of the codes that end in 3:

    motcua catalogue export --state 2025 --annex cards_3 --out cards.json

A language model read the sources and wrote the entries. No editor of the province has confirmed them. Rank 1 rests on
the counts of two wards, and all other ranks are estimates. Many procedures share these doubts:

- **Certification:** the time limits are those of Decree 23/2015. Its amendment, Decree 280/2025, was not read.
- **Civil status:** the national records give time limits without a unit, or none. The council's fees were not found.
- **Land:** Khánh Hòa's decision under Decree 49/2026 was not found, so the earlier rules are used. Fees are not known.

| rank | code | short name | online | marks |
|---|---|---|---|---|
`

func TestTheTableOfTheMostUsedIsTheData(t *testing.T) {
	marks := map[string][]string{}
	for _, f := range fieldFiles() {
		for _, e := range f.Procedures {
			marks[e.Code] = e.Check
		}
	}
	page := bytes.NewBufferString(mostUsedIntro)
	procedures, book := mostUsed()
	for _, p := range procedures {
		c := book.Of(p)
		online := cmp.Or(string(c.Online), "not known")
		if c.Online == card.Partly {
			online += ": " + strings.ReplaceAll(string(c.Why), "_", " ")
		}
		fmt.Fprintf(page, "| %d | %s | %s<br>%s | %s | %s |\n", c.Rank, p.Code, c.Short.EN, c.Short.VI, online,
			cmp.Or(strings.Join(marks[p.Code], ", "), "–"))
	}
	golden.Generated(t, "../../deploy/manual/reference/most-used.md", page.Bytes())
}
