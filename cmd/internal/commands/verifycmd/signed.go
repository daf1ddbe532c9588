package verifycmd

import (
	"fmt"
	"io"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/directory/filetype"
	"motcua/node/base/i18n"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/signing"
)

// maxSignedPDF bounds a PDF that is checked, in bytes.
const maxSignedPDF = 128 << 20

// signedPDF returns a file if it is a PDF with signatures, else nil.
func signedPDF(path string) []byte {
	if !provincecmd.IsRegular(path) {
		return nil
	}
	if b, err := readBounded(path, 1024); err != nil || !pdf.Is(b) || filetype.IsZIP(b) {
		return nil
	}
	if b, err := readBounded(path, maxSignedPDF); err == nil && pades.LooksSigned(b) {
		return b
	}
	return nil
}

// signedCheck checks a PDF by its own signatures.
type signedCheck struct {
	l      i18n.Lang
	roots  string
	known  evidence.Known
	asJSON bool
}

func (c signedCheck) run(w io.Writer, args []string, file []byte) error {
	name, roots := evidence.Plain(args[0]), signing.ReadRoots(c.roots)
	_, isKeyFile := signedqr.ReadKeyFile(c.known.Edition)
	switch {
	case len(args) > 1:
		return cli.Usagef("verify: a signed PDF is checked by itself; to compare it with evidence, name the evidence first")
	case len(roots.Problems) > 0:
		return cli.Usagef("verify: --roots: %s", strings.Join(roots.Problems, "; "))
	case len(c.known.Edition) > 0 && !isKeyFile:
		return cli.Usagef("verify: for a signed PDF, --edition takes the whole file from a portal's /vi/verify/keys")
	case len(file) > maxSignedPDF:
		return cli.Errorf("verify %s: %s", name, pades.Why(c.l, pdf.ErrTooLarge))
	}
	s, err := evidence.CheckSigned(file, roots.Trust, time.Now())
	if err != nil {
		return cli.Errorf("verify %s: %s", name, pades.Why(c.l, err))
	}
	if isKeyFile {
		keys, err := sheetKeys(c.known)
		if err != nil {
			return err
		}
		s.Confirm(keys)
	}
	s.Standing, _ = recallsIn(c.known)(s.Office, s.Ref)
	switch err := c.print(w, s); {
	case err != nil || s.Verdict() == pades.Valid:
		return err
	case s.Verdict() == pades.Invalid:
		return cli.Errorf("verify %s: do not rely on it; the reasons are above", name)
	case s.OnlySHA1():
		return cli.Warningf("verify %s: the signatures hold; the only warning is that they rest on SHA-1", name)
	case c.roots == "":
		return cli.Warningf("verify %s: name the authorities that you trust with --roots", name)
	}
	return cli.Warningf("verify %s: the signatures hold, but look into the points above", name)
}

func (c signedCheck) print(w io.Writer, s evidence.Signed) error {
	if c.asJSON {
		verdict := s.Verdict().String()
		if s.OnlySHA1() {
			verdict = "sha1"
		}
		return cli.PrintJSON(w, struct {
			Good    bool   `json:"good"`
			Verdict string `json:"verdict"`
			evidence.Signed
		}{s.Verdict() == pades.Valid, verdict, s})
	}
	t := s.Tell(c.l)
	fmt.Fprintf(w, "%s. %s\n", t.Verdict.Label, t.Verdict.Means)
	if t.Standing != "" {
		fmt.Fprintln(w, t.Standing)
	}
	for _, x := range t.Signatures {
		printList(w, x.Verdict+": "+x.Who, x.Lines)
	}
	return nil
}

// recallsIn answers for the offices by the key file that --edition may name.
func recallsIn(known evidence.Known) func(directory.OfficeCode, string) (evidence.Standing, error) {
	f, _ := signedqr.ReadKeyFile(known.Edition)
	return func(office directory.OfficeCode, ref string) (s evidence.Standing, _ error) {
		for _, r := range f.Recalls {
			if r.Office == office && r.Ref == ref {
				s.Amended = dossier.Amendment{At: r.At * 1000, Corrected: r.Corrected}
			}
		}
		return s, nil
	}
}
