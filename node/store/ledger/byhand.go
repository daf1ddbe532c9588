package ledger

import (
	"bytes"
	"context"
	"io"
	"math"
	"regexp"
	"slices"

	"motcua/node/document/pdf"
	"motcua/node/dossier"
	"motcua/node/store"
)

// unsignedTerm finds the rows that are Unsigned. Those of ended chains stand in no list of the desk.
const unsignedTerm = "~unsigned"

func markUnsigned(r *store.Row, s dossier.State) {
	r.Unsigned = dossier.AwaitsSignature(s)
	r.Withheld = dossier.Withheld(s)
	if r.Unsigned {
		addTerm(r, unsignedTerm)
	}
}

// addTerm makes room for a term, if need be at the cost of the first word of the name.
func addTerm(r *store.Row, term string) {
	excess := max(0, len(r.Terms)+2-store.MaxTerms) // one is kept for TakenTerm
	r.Terms = append(r.Terms[excess:], term)
}

// UnsignedRows lists the chains whose results this office has still to sign by hand, the oldest first.
func UnsignedRows(l *Ledger) (rows []store.Row, err error) {
	return PaperRows(l, unsignedTerm, math.MaxInt)
}

// writes tells whether the chain of a row is this office's: a dossier, or a part that it was asked for.
func (l *Ledger) writes(r store.Row) bool {
	return l.AnswersFor(r) || r.Kind == store.RowChild && r.Holder == string(l.Code)
}

// MarkPrints gives [dossier.PaperPrint] to the prints that older nodes have stored without it. It may read the files.
func (d Tree) MarkPrints(issues []dossier.Issue) []dossier.Issue {
	issues = slices.Clone(issues)
	for i, is := range issues {
		if f := slices.IndexFunc(is.Files, d.isUnmarkedPrint); f >= 0 {
			issues[i].Files = slices.Clone(is.Files)
			issues[i].Files[f].Requirement = dossier.PaperPrint
		}
	}
	return issues
}

// ReusableResults are the [Tree.ValidResults] without prints, which prove nothing.
func (d Tree) ReusableResults() []dossier.Attachment {
	return slices.DeleteFunc(d.ValidResults(), func(a dossier.Attachment) bool {
		return a.Requirement == dossier.PaperPrint || d.isUnmarkedPrint(a)
	})
}

// A print is named by its title and number. Unlike the files of other programs, it names no producer.
var printName = regexp.MustCompile(` \d.*\.pdf$`)

const (
	printHead = "%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"
	maxPrint  = 1 << 20 // bytes
)

// isUnmarkedPrint is false for a file that cannot be read: nobody gets that one.
func (d Tree) isUnmarkedPrint(a dossier.Attachment) bool {
	likely := a.Requirement == "" && a.Size <= maxPrint && printName.MatchString(a.Name)
	if !likely || d.blobs == nil {
		return false
	}

	r, err := d.blobs.Open(context.Background(), a.Blob, a.Key)
	if err != nil {
		return false
	}
	defer r.Close()

	file, err := io.ReadAll(r)
	has := func(s string) bool { return bytes.Contains(file, []byte(s)) }
	ours := bytes.HasPrefix(file, []byte(printHead)) && has("/FontFile") && !has("/Info")
	return err == nil && ours && !has(pdf.SignatureMark)
}
