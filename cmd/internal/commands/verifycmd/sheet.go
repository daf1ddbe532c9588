package verifycmd

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory/filetype"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/evidence"
)

// isSheet tells whether an argument of verify is a printed sheet: the text of its QR code, "-" for that text on
// standard input, or a file with that text, a picture, or a PDF without signatures of officials.
func isSheet(arg string) bool {
	if arg == "-" || isStampText(arg) {
		return true
	}
	if !provincecmd.IsRegular(arg) {
		return false
	}
	b, _ := readBounded(arg, signedqr.MaxFile)
	unsigned := filetype.IsPDF(b) && !bytes.Contains(b, []byte("/ByteRange"))
	return unsigned || signedqr.IsPicture(b) || isStampText(string(b))
}

func isStampText(s string) bool {
	_, err := signedqr.Parse(s)
	return !errors.Is(err, signedqr.ErrNone)
}

func readSheet(std cli.Stdio, arg string) ([]byte, error) {
	switch {
	case arg == "-":
		return io.ReadAll(io.LimitReader(std.In, signedqr.MaxFile+1))
	case isStampText(arg):
		return []byte(arg), nil
	}
	return readBounded(arg, signedqr.MaxFile)
}

// sheetKeys opens what --edition names: a portal's key file, an edition, or the evidence of any dossier.
func sheetKeys(known evidence.Known) (k signedqr.Keys, err error) {
	if len(known.Edition) == 0 {
		return k, cli.Usagef("verify: a sheet is checked by the offices' keys; name them with --edition. " +
			"Every portal gives them at /vi/verify/keys, and motcua node edition writes them")
	}
	if e, notEvidence := evidence.Read(known.Edition); notEvidence == nil {
		k, err = signedqr.KeyFile{Charter: e.Charter, Edition: e.Edition}.Open()
	} else {
		k, err = signedqr.ReadKeys(known.Edition)
	}
	switch {
	case err != nil:
		return k, cli.Errorf("verify: --edition: %w; fetch the file again", err)
	case known.Province == nil:
	case k.Fingerprint == nil:
		return k, cli.Usagef("verify: a bare edition cannot be held against --province; take the file at /vi/verify/keys")
	case *k.Fingerprint != *known.Province:
		return k, cli.Errorf("verify: the keys are of the province %s, not of the one that --province names",
			k.Fingerprint)
	}
	return k, nil
}

func verifySheet(std cli.Stdio, l i18n.Lang, known evidence.Known, args []string, asJSON bool) error {
	if len(args) > 1 {
		return cli.Usagef("verify: name one sheet, the text of a QR code in quotes; evidence comes before its files")
	}
	b, err := readSheet(std, args[0])
	if err != nil {
		return err
	}
	keys, noKeys := sheetKeys(known)
	r, err := keys.Examine(b)
	if err != nil { // keys would not help
		return cli.Errorf("verify: %s (%w)", signedqr.Why(l, err), err)
	}
	if noKeys != nil {
		return noKeys
	}
	if asJSON {
		return cmp.Or(cli.PrintJSON(std.Out, struct {
			Good bool `json:"good"`
			signedqr.Report
		}{r.Verdict == signedqr.Genuine, r}), sheetVerdict(r.Verdict))
	}
	t := r.Tell(l)
	if known.Province == nil {
		t.Notes = append(t.Notes, l.T("stamp.unpinned"))
	}
	printSheet(std.Out, l, t)
	return sheetVerdict(r.Verdict)
}

func printSheet(w io.Writer, l i18n.Lang, t signedqr.Told) {
	fmt.Fprintf(w, "%s. %s\n", t.Verdict.Label, t.Verdict.Means)
	for _, r := range t.Rows {
		fmt.Fprintf(w, "  %s: %s\n", r.Label, evidence.Plain(r.Value))
	}
	fields := slices.Clone(t.Fields)
	for i, f := range fields {
		fields[i] = evidence.Plain(f)
	}
	printList(w, l.T("stamp.fields"), fields)
	printList(w, l.T("evidence.notes"), t.Notes)
}

func sheetVerdict(v signedqr.Verdict) error {
	switch {
	case v == signedqr.Genuine:
		return nil
	case v.Doubtful():
		return cli.Warningf("verify: the signature of the sheet holds, but somebody has to look into the point above")
	}
	return cli.Errorf("verify: the sheet is not proved valid; the reason is above")
}
