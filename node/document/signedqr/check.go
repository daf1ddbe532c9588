package signedqr

import (
	"slices"
	"strings"
	"time"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/i18n"
)

// Verdict is what a check finds. Programs read these words: append only.
type Verdict string

// The verdicts.
const (
	Genuine    Verdict = "genuine"
	Forged     Verdict = "forged"      // the signature does not fit
	UnknownKey Verdict = "unknown_key" // of another province, newer than the edition, or made up
	DeadKey    Verdict = "dead_key"    // dated after its key was revoked, or long after it was replaced
	LostKey    Verdict = "lost_key"    // its key was revoked later
	Recalled   Verdict = "recalled"
	Corrected  Verdict = "corrected"
	Altered    Verdict = "altered" // a true stamp in a file that was changed
	Resaved    Verdict = "resaved" // a true stamp in a file without a seal
)

// Verdicts lists them all.
func Verdicts() []Verdict {
	return []Verdict{Genuine, Forged, UnknownKey, DeadKey, LostKey, Recalled, Corrected, Altered, Resaved}
}

// Doubtful tells that the signature holds, but somebody has to look further.
func (v Verdict) Doubtful() bool { return v == LostKey || v == Resaved }

// Words say a verdict, and what to do about it.
func (v Verdict) Words(l i18n.Lang) i18n.StateWords {
	w := i18n.StateWords{Label: l.T("stamp.is_" + string(v)), Means: l.T("stamp.means_" + string(v)), Tone: i18n.Bad}
	if v == Genuine {
		w.Tone = i18n.Good
	} else if v.Doubtful() {
		w.Tone = i18n.Wait
	}
	return w
}

// Report is the outcome of a check.
type Report struct {
	Verdict Verdict `json:"verdict"`
	// Claim and the office are there only if the signature holds: nobody is shown a forger's words.
	Claim      *Claim               `json:"sheet,omitempty"`
	Office     directory.OfficeCode `json:"office,omitempty"`
	OfficeName string               `json:"office_name,omitempty"`
	Since      time.Time            `json:"since,omitzero"` // when the key was revoked, or the result recalled
	File       FileState            `json:"file,omitempty"`
	Fields     string               `json:"fields,omitempty"` // all that was printed, where a PDF has brought it
	Edition    uint64               `json:"edition"`
	AsOf       time.Time            `json:"as_of"` // of the edition
	// Heard is when the office of a result last told a node of its recalls.
	Heard time.Time `json:"standing_as_of,omitzero"`

	key string
}

// Check verifies a stamp. pocket.js of package verifier does the same on a phone, and a test holds the two equal.
func (k Keys) Check(s Code) Report {
	r := Report{Verdict: UnknownKey, Edition: k.Edition, AsOf: unix(k.Cut), key: s.key}
	for _, key := range k.All {
		if key.Name != s.key {
			continue
		}
		if r.Verdict = Forged; !signed.VerifyShort(key.Point, signedLabel, []byte(s.signed), s.signature) {
			continue
		}
		if r.Verdict, r.Since = k.standing(key, s.Claim); r.Verdict != DeadKey {
			r.Claim, r.Office, r.OfficeName = &s.Claim, key.Office, key.officeOn(directory.DateOf(s.At))
		}
		break
	}
	return r
}

func unix(seconds int64) time.Time { return time.Unix(seconds, 0).In(directory.Zone) }

// standing judges a claim that a key has signed. A recall outweighs a correction.
func (k Keys) standing(key Key, c Claim) (v Verdict, since time.Time) {
	for _, end := range []int64{key.Revoked, key.Expired} {
		if end != 0 && c.At.Unix() >= end {
			return DeadKey, unix(end)
		}
	}
	if v = Genuine; key.Revoked != 0 {
		v, since = LostKey, unix(key.Revoked)
	}
	for _, r := range k.Recalls {
		switch {
		case r.Office != key.Office || !strings.EqualFold(r.Ref, c.Ref):
		case r.Corrected:
			v, since = Corrected, unix(r.At)
		default:
			return Recalled, unix(r.At)
		}
	}
	return v, since
}

func (k Key) officeOn(day directory.Date) string {
	name := string(k.Office)
	for i, n := range k.Names {
		if i == 0 || n.From <= day {
			name = n.Name
		}
	}
	return name
}

// Told is a report in words.
type Told struct {
	Verdict i18n.StateWords
	Rows    []Row
	Notes   []string
	Fields  []string
}

// Row is a fact that the reader compares with the sheet.
type Row struct{ Label, Value string }

// Tell puts a report into words.
func (r Report) Tell(l i18n.Lang) Told {
	t := Told{Verdict: r.Verdict.Words(l)}
	if c := r.Claim; c != nil {
		t.Rows = r.rows(l)
		if owner, _, _ := strings.Cut(c.Code, "-"); strings.Contains(owner, ".") && owner != string(r.Office) {
			t.Notes = append(t.Notes, l.T("stamp.other_office"))
		}
		if !r.Heard.IsZero() && r.Verdict == Genuine {
			t.Notes = append(t.Notes, l.T("result.stands", l.Time(r.Heard)))
		} else if c.Ref != "" && c.Kind != receiptKind && r.Verdict == Genuine {
			t.Notes = append(t.Notes, l.T("stamp.no_recall"))
		}
	}
	if r.File == Unchanged && r.Verdict == Genuine {
		t.Verdict.Means = l.T("stamp.file_unchanged")
	}
	if r.Fields != "" {
		t.Fields = strings.Split(r.Fields, "\n")
	}
	t.Notes = append(t.Notes, l.T("stamp.as_of", r.Edition, l.Time(r.AsOf)))
	return t
}

func (r Report) rows(l i18n.Lang) []Row {
	c, amount := r.Claim, ""
	if c.Amount > 0 {
		amount = l.Money(c.Amount)
	}
	when := func(t time.Time) string {
		if t.IsZero() {
			return ""
		}
		return l.Time(t)
	}
	return slices.DeleteFunc([]Row{
		{l.T("stamp.office"), r.OfficeName}, {l.T("stamp.title"), c.Title}, {l.T("stamp.number"), c.Number},
		{l.T("stamp.code"), c.Code}, {l.T("stamp.procedure"), c.Procedure}, {l.T("stamp.name"), c.Name},
		{l.T("stamp.identity"), c.Identity}, {l.T("stamp.at"), when(c.At)}, {l.T("stamp.due"), when(c.Due)},
		{l.T("stamp.amount"), amount}, {l.T("stamp.mark"), c.Mark()}, {l.T("stamp.since"), when(r.Since)},
	}, func(r Row) bool { return r.Value == "" })
}
