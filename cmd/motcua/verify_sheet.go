package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/provincecmd"
	"motcua/node/evidence"
	"motcua/node/stamp"
	"motcua/node/text"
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
	b, _ := readBounded(arg, stamp.MaxFile)
	unsigned := bytes.HasPrefix(b, []byte("%PDF-")) && !bytes.Contains(b, []byte("/ByteRange"))
	return unsigned || stamp.IsPicture(b) || isStampText(string(b))
}

func isStampText(s string) bool {
	_, err := stamp.Parse(s)
	return !errors.Is(err, stamp.ErrNone)
}

func readSheet(std cli.Stdio, arg string) ([]byte, error) {
	switch {
	case arg == "-":
		return io.ReadAll(io.LimitReader(std.In, stamp.MaxFile+1))
	case isStampText(arg):
		return []byte(arg), nil
	}
	return readBounded(arg, stamp.MaxFile)
}

// sheetKeys opens what --edition names: a portal's key file, an edition, or the evidence of any dossier.
func sheetKeys(known evidence.Known) (k stamp.Keys, err error) {
	if len(known.Edition) == 0 {
		return k, cli.Usagef("verify: a sheet is checked by the offices' keys; name them with --edition. " +
			"Every portal gives them at /vi/verify/keys, and motcua node edition writes them")
	}
	if e, notEvidence := evidence.Read(known.Edition); notEvidence == nil {
		k, err = stamp.KeyFile{Charter: e.Charter, Edition: e.Edition}.Open()
	} else {
		k, err = stamp.ReadKeys(known.Edition)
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

func verifySheet(std cli.Stdio, l text.Lang, known evidence.Known, args []string, asJSON bool) error {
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
		return cli.Errorf("verify: %s (%w)", stamp.Why(l, err), err)
	}
	if noKeys != nil {
		return noKeys
	}
	if asJSON {
		return cmp.Or(cli.PrintJSON(std.Out, struct {
			Good bool `json:"good"`
			stamp.Report
		}{r.Verdict == stamp.Genuine, r}), sheetVerdict(r.Verdict))
	}
	t := r.Tell(l)
	if known.Province == nil {
		t.Notes = append(t.Notes, l.T("stamp.unpinned"))
	}
	printSheet(std.Out, l, t)
	return sheetVerdict(r.Verdict)
}

func printSheet(w io.Writer, l text.Lang, t stamp.Told) {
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

func sheetVerdict(v stamp.Verdict) error {
	switch {
	case v == stamp.Genuine:
		return nil
	case v.Doubtful():
		return cli.Warningf("verify: the signature of the sheet holds, but somebody has to look into the point above")
	}
	return cli.Errorf("verify: the sheet is not proved valid; the reason is above")
}
