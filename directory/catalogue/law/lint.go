package law

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// Problem is what is wrong with one member of an act.
type Problem struct {
	Member string // "number", "title", "citation", "from", "to", or the How of a change
	Why    directory.Text
}

// Problems lists what keeps an act out of the book.
func (a Act) Problems() (out []Problem) {
	check := func(ok bool, member, vi, en string, args ...any) {
		if !ok {
			out = append(out, Problem{member, directory.Text{VI: fmt.Sprintf(vi, args...), EN: fmt.Sprintf(en, args...)}})
		}
	}
	number := func(member, n string) {
		_, ok := parseNumber(n)
		check(ok, member, "“%.60s” không phải số hiệu đầy đủ của một văn bản; hãy viết như 217/2026/NĐ-CP",
			"“%.60s” is not the full number of one act; write it like 217/2026/NĐ-CP", n)
	}
	date := func(member string, d directory.Date) {
		check(d == "" || d.Validate() == nil, member, "“%.20s” không phải một ngày dạng yyyy-mm-dd",
			"“%.20s” is not a date as yyyy-mm-dd", d)
	}
	number("number", a.Number)
	check(strings.TrimSpace(a.Title) != "" && utf8.RuneCountInString(a.Title) <= MaxTitle, "title",
		"cần có tên văn bản, tối đa %d ký tự", "it needs a title of at most %d characters", MaxTitle)
	isOneLine := !strings.ContainsAny(a.Citation, "{}\r\n") && utf8.RuneCountInString(a.Citation) <= MaxTitle
	check(a.Citation == "" || isOneLine && IsCitation(a.Citation), "citation",
		"hãy ghi trên một dòng: Nghị định số … ngày … tháng … năm … của …",
		"write it on one line: Nghị định số … ngày … tháng … năm … của …")
	date("from", a.From)
	date("to", a.To)
	check(a.To == "" || a.From <= a.To, "to", "ngày cuối cùng đứng trước ngày có hiệu lực",
		"its last day is before its first")
	undated := slices.ContainsFunc(a.Changes, func(c Change) bool { return c.From == "" })
	check(a.From != "" || !undated, "from", "văn bản bãi bỏ hoặc sửa đổi văn bản khác cần có ngày có hiệu lực",
		"an act that repeals or amends another needs its first day")
	for i, c := range a.Changes {
		member := string(c.How)
		number(member, c.Number)
		date(member, c.From)
		check(c.How.order() >= 0, member, "“how” phải là một trong %v", "“how” must be one of %v", Hows())
		check(!Same(c.Number, a.Number), member, "%s không thể tự bãi bỏ hoặc sửa đổi chính nó",
			"%s cannot repeal or amend itself", c.Number)
		check(c.How != Repeals || c.Parts == "", member, "%s có nêu điều khoản, nên là bãi bỏ một phần",
			"%s is given with articles, so it is repealed in part", c.Number)
		check(utf8.RuneCountInString(c.Parts) <= MaxParts, member, "các điều khoản của %s dài quá %d ký tự",
			"the articles of %s have more than %d characters", c.Number, MaxParts)
		twice := slices.ContainsFunc(a.Changes[:i], func(o Change) bool {
			return o.From == c.From && strings.EqualFold(o.Number, c.Number)
		})
		check(!twice, member, "%s được nêu hai lần cho cùng một ngày", "%s is named twice for one day", c.Number)
	}
	return out
}

// Lint names the faults of the annex.
func Lint(body []byte, _ catalogue.Tables) (out []catalogue.Finding) {
	var b Book
	if err := catalogue.DecodeStrictly(body, &b); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	seen := map[number]bool{}
	for i, a := range b.Acts {
		path := fmt.Sprintf("acts[%s]", cmp.Or(shorten(a.Number, 40), fmt.Sprint(i)))
		for _, p := range a.Problems() {
			out = append(out, catalogue.Finding{
				Code: catalogue.BadAct, Path: path + "." + p.Member, Args: []string{p.Why.VI, p.Why.EN},
			})
		}
		n, ok := parseNumber(a.Number)
		if ok && seen[n] {
			out = append(out, catalogue.Finding{Code: catalogue.AnnexID, Path: path, Args: []string{a.Number}})
		}
		seen[n] = true
	}
	return out
}

// LintBases warns of each entry whose basis, fee or form names an act that is repealed, wholly or in part, or that
// will be while the entry holds.
func LintBases(c catalogue.Catalogue, t catalogue.Tables) (out []catalogue.Finding) {
	w := watcher{Index: Among(t.Annexes, t.On).Index()}
	codes := map[Standing]catalogue.Fault{
		Ended: catalogue.BasisEnded, WillEnd: catalogue.BasisEnds, PartlyEnded: catalogue.BasisPartlyEnded,
	}
	paths := map[Kind]string{Procedure: "legal_basis", Fee: "fees", Form: "form"}
	for _, entry := range c.Entries {
		w.today = max(t.On, entry.Valid.From)
		for _, u := range UsesOf(entry.Procedure) {
			for _, h := range w.hitsOf(u) {
				e := w.effects[h.effect]
				if e.How == Amends || e.Settled() || entry.Valid.To != "" && entry.Valid.To < e.From {
					continue
				}
				out = append(out, catalogue.Finding{
					Code: codes[e.On(w.today)], Procedure: entry.Code, Place: entry.Place, Path: paths[u.Kind],
					Args: []string{e.Number, catalogue.DateWords(e.From), cmp.Or(e.By, e.Number)},
				})
			}
		}
	}
	return out
}
