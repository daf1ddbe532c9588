package query

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/account/apikey"
	"motcua/node/base/sorting"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/match"
)

// search tries what is exact first, then names, then procedures. Those are the ones that the office has dossiers of.
func (rd *reading) search(t *store.Tx, procedures map[string]directory.Text) (p Page, err error) {
	rd.Search = vietqr.ReferenceOf(rd.Search)
	rows, err := rd.searchExact(t)
	if err != nil {
		return p, err
	}
	if len(rows) > 0 {
		return rd.pageOf(t, rows, newestFirst)
	}
	if p, err = rd.searchNames(t); err != nil || rd.actor.Kind == apikey.Kind {
		return p, err
	}
	named := rd.proceduresNamed(rd.Search, procedures)
	if p.Total > 0 || len(named) == 0 {
		p.Suggested = named[:min(len(named), maxSuggested)]
		return p, nil
	}
	return rd.stored(t, false, func(r store.Row) bool {
		return rd.ofProcedure(&r) && slices.ContainsFunc(named, func(c Choice) bool { return c.Value == r.Procedure })
	})
}

const maxSuggested = 3

func (rd *reading) searchNames(t *store.Tx) (Page, error) {
	q := store.Search{Name: rd.Search, Sees: func(r store.Row) bool { return rd.ofProcedure(&r) }}
	total, whole, err := t.Rows().CountFound(q)
	if err != nil || total == 0 && whole && rd.From == "" { // a wrong cursor is named in any case
		return Page{}, err
	}
	p, err := rd.indexed(t, total, func(from store.Cursor, n int) ([]store.Row, store.Cursor, error) {
		if rd.actor.Kind == apikey.Kind || rd.needsAllRows() {
			return t.Rows().Found(q, from, n)
		}
		return bestFirst(t, q, from, n)
	})
	if !whole && !rd.needsAllRows() {
		p.Total, p.Over = max(total, len(p.Lines)), p.Next != "" || rd.From != ""
	}
	return p, err
}

// amongRanked begins a cursor that counts the rows of [match.Rows]. None of the store's cursors does.
const amongRanked = "r"

// bestFirst pages through [match.Rows], and then through the older rows.
func bestFirst(t *store.Tx, q store.Search, from store.Cursor, n int) ([]store.Row, store.Cursor, error) {
	count, ranked := strings.CutPrefix(string(cmp.Or(from, amongRanked+"0")), amongRanked)
	shown, err := strconv.Atoi(count)
	if !ranked || err != nil || shown < 0 {
		return t.Rows().Found(q, from, n) // which refuses a wrong cursor
	}

	rows, older, err := match.Rows(t, q)
	rows = rows[min(shown, len(rows)):]
	switch {
	case len(rows) > n:
		return rows[:n], store.Cursor(amongRanked + strconv.Itoa(shown+n)), err
	case len(rows) == n, older == "", err != nil:
		return rows, older, err
	}

	more, next, err := t.Rows().Found(q, older, n-len(rows))
	return append(rows, more...), next, err
}

// proceduresNamed are those with a code, or with all of some words in their short or legal name. The shortest name
// comes first.
func (rd *reading) proceduresNamed(typed string, procedures map[string]directory.Text) (out []Choice) {
	words := normalize.AlikeWords(typed)
	if name, ok := procedures[input.Code(typed)]; ok {
		return []Choice{{input.Code(typed), name}}
	}
	for code, name := range procedures {
		legal := rd.legalNames[code]
		has := normalize.AlikeWords(strings.Join([]string{name.VI, name.EN, legal.VI, legal.EN}, " "))
		if len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !slices.Contains(has, w) }) {
			out = append(out, Choice{code, name})
		}
	}
	sorting.SortFunc(out, func(a, b Choice) int {
		return cmp.Or(len(a.Name.VI)-len(b.Name.VI), strings.Compare(a.Value, b.Value))
	})
	return out
}

// searchExact finds by a code or number. A request to this office stands for the copy of its dossier.
func (rd *reading) searchExact(t *store.Tx) (out []*store.Row, err error) {
	rows, err := rd.rowsNumbered(t)
	listed := map[digest.Digest]bool{}
	for i := 0; err == nil && i < len(rows); i++ {
		if r := rows[i]; !r.Own() {
			var asked []store.Row
			asked, err = ledger.RequestsUnder(t, r)
			rows = append(rows, asked...)
		} else if !listed[r.Chain] {
			out, listed[r.Chain] = append(out, &r), true
		}
	}
	return out, err
}

// rowsNumbered tries every meaning of what was typed: twelve digits may be a submission code or a personal number.
func (rd *reading) rowsNumbered(t *store.Tx) ([]store.Row, error) {
	rows, err := rd.searchMoney(t, rd.Search)
	add := func(more []store.Row, e error) { rows, err = append(rows, more...), errors.Join(err, e) }
	if code, ok := dossier.NormalCode(rd.Search); ok {
		add(SearchCode(t, code, MaxPage))
	}
	if alias, ok := dossier.EarlierAlias(rd.Search); ok {
		add(SearchCode(t, alias, MaxPage))
	}
	if rd.actor.Kind != apikey.Kind && strings.ContainsAny(rd.Search, "0123456789") {
		identity := directory.NormalIdentity(rd.Search)
		add(ledger.RowsOf(t, identity, MaxWhole))
		add(ledger.RowsFiledBy(t, identity, MaxWhole))
		add(ledger.RowsOfPhone(t, rd.Search, MaxWhole))
		add(rd.rowsEnding(t))
	}
	return rows, err
}

// daysOfNumber is for how many days back a running number alone finds the office's dossiers that have ended.
const daysOfNumber = 366

// rowsEnding finds by the end of a code. Each day has the same numbers, so a number alone finds many.
func (rd *reading) rowsEnding(t *store.Tx) (rows []store.Row, err error) {
	end, ok := match.EndOfCode(rd.Search)
	if !ok {
		return nil, nil
	}

	var codes []string
	if end.Day == "" {
		for back := range daysOfNumber {
			day := rd.now.In(directory.Zone).AddDate(0, 0, -back).Format("060102")
			codes = append(codes, string(rd.Code)+"-"+day+"-"+end.Number)
		}
	} else {
		province, _, _ := strings.Cut(string(rd.Code), ".")
		if codes, err = t.Rows().Coders(province); err != nil {
			return nil, err
		}
		for i := range codes {
			codes[i] += "-" + end.Day + "-" + end.Number
		}
	}
	for _, r := range rd.open {
		codes = append(codes, ledger.LineCode(*r))
	}

	sorting.Sort(codes)
	for _, code := range slices.Compact(codes) {
		if end.Ends(code) {
			more, errCode := SearchCode(t, code, MaxPage)
			rows, err = append(rows, more...), errors.Join(err, errCode)
		}
	}
	return rows, err
}

// SearchCode finds what this office was asked under a code first, for that is its own work, and then the dossier
// itself.
func SearchCode(t *store.Tx, code string, n int) ([]store.Row, error) {
	rows, err := t.Rows().AllByCode(code, n)
	if errors.Is(err, store.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	named, err := t.Rows().ByTerm(strings.ToLower(code), MaxPage)
	own := slices.DeleteFunc(named, func(r store.Row) bool {
		return r.Kind != store.RowChild || !slices.ContainsFunc(rows, func(root store.Row) bool {
			return root.Chain == r.Parent
		})
	})
	out := append(own, rows...)
	return out[:min(len(out), n)], err
}

// searchMoney finds the dossiers that a transfer refers to, or for which a receipt of this number was written.
func (ls *Lists) searchMoney(t *store.Tx, q string) (out []store.Row, err error) {
	if code := dossier.Referred(q, ls.Code); code != "" {
		return SearchCode(t, code, 1)
	}
	chains, err := chainsOfReceipt(t, q)
	for i, chain := range chains {
		if slices.Contains(chains[:i], chain) {
			continue
		}
		r, err := t.Rows().Get(chain)
		if err != nil {
			return nil, err
		}
		out = append(out, r)
	}
	return out, err
}

// chainsOfReceipt takes the number of a receipt, alone or behind its series: "2", "AA/26 2", "AA/26 số 2".
func chainsOfReceipt(t *store.Tx, typed string) ([]digest.Digest, error) {
	words := slices.DeleteFunc(strings.Fields(typed), func(w string) bool { return normalize.Fold(w) == "so" })
	switch {
	case len(words) == 2 && payment.ReceiptNumber.MatchString(words[1]):
		return payment.BySeriesAndNumber(t, strings.ToUpper(words[0]), words[1])
	case len(words) == 1 && payment.ReceiptNumber.MatchString(words[0]):
		own, errOwn := t.Rows().ByReceipt(words[0], "")
		more, err := payment.ByProviderNumber(t, words[0])
		return append(own, more...), errors.Join(errOwn, err)
	}
	return nil, nil
}
