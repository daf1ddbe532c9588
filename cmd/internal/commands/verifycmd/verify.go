package verifycmd

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/nodecmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/portable"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/filetype"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/evidence"
	"motcua/node/records/destruction/certificate"
)

func Command() *cli.Command {
	c := cli.New("verify", "EVIDENCE [FILE…] | SHEET | SIGNED.pdf | MONTH… [RECEIPT | EVIDENCE] | CERTIFICATE | ARCHIVE",
		"check evidence, a signed PDF, a printed sheet by its QR code, published statistics, "+
			"a certificate of destruction, or packages for the archive; needs no network",
		"motcua verify --province 3b1f0c22-… H32.22366-261125-0001.motcua\n"+
			"motcua verify --province 3b1f0c22-… H32.22366-261125-0001.motcua \"quyết định.pdf\"\n"+
			"motcua verify --province 3b1f0c22-… --edition motcua.keys receipt.pdf\n"+
			"motcua verify --roots /etc/motcua/roots result.pdf\n"+
			"motcua verify --province 3b1f0c22-… --edition motcua.keys H32.22366-2026-12.month receipt.pdf")
	province := c.Flags.String("province", "",
		"the province's `fingerprint`, from where the province publishes it; without it the exit code is at best 3")
	newer := c.Flags.String("edition", "",
		"`file` with a later edition of the directory (motcua node edition), to know of keys revoked since"+
			"; or the key file of a portal (/vi/verify/keys), which also lists recalled results")
	roots := c.Flags.String("roots", "", "`folder` or file with the authorities and revocation lists for a signed PDF")
	lang := c.Flags.String("lang", "vi", "`language` of the output: vi or en")
	asJSON := c.JSONFlag()
	c.Run = func(_ context.Context, std cli.Stdio, args []string) error {
		l, ok := i18n.ParseLang(*lang)
		if len(args) == 0 || !ok {
			return cli.Usagef("verify: name the file that was downloaded from the dossier's page, " +
				"and vi or en for --lang; see motcua verify --help")
		}
		known, err := knownFrom(l, *province, *newer)
		if err != nil {
			return err
		}
		if file := signedPDF(args[0]); file != nil && known.Edition == nil { // its roots vouch for it
			return signedCheck{l, *roots, known, *asJSON}.run(std.Out, args, file)
		}
		if err := verify(std, l, known, args, *roots, *asJSON); err != nil || known.Province != nil {
			return err
		}
		return cli.Warningf("verify: the signatures hold, but anybody can make up a province; " +
			"give its published fingerprint with --province")
	}
	return c
}

// verify checks files by what the first of them is.
func verify(std cli.Stdio, l i18n.Lang, known evidence.Known, args []string, roots string, asJSON bool) error {
	if packed := portable.In(args[0]); len(packed) > 0 {
		return cli.Usagef("verify: %s is encrypted; first decrypt its folder with motcua records open", packed[0])
	}
	if len(args) == 1 && nodecmd.IsArchive(args[0]) {
		return tellArchive(std, nodecmd.VerifyArchive(l, known, args[0]), asJSON)
	}
	if slices.ContainsFunc(args, isMonth) {
		return verifyMonths(std, l, known, args, asJSON)
	}
	if begins(args[0], certificate.Is) {
		return verifyDestruction(std, l, known, args, asJSON)
	}
	if file := signedPDF(args[0]); file != nil {
		return signedCheck{l, roots, known, asJSON}.run(std.Out, args, file)
	}
	if isSheet(args[0]) {
		return verifySheet(std, l, known, args, asJSON)
	}
	v := verification{l: l, Compared: []compared{}}
	if err := v.check(args[0], known); err != nil {
		return err
	}
	if err := v.compare(args[1:]); err != nil {
		return err
	}
	if asJSON {
		if err := cli.PrintJSON(std.Out, v); err != nil {
			return err
		}
	} else {
		v.print(std.Out)
	}
	return v.verdict(args[0])
}

func verifyDestruction(std cli.Stdio, l i18n.Lang, known evidence.Known, args []string, asJSON bool) error {
	if len(args) > 1 {
		return cli.Usagef("verify: name one certificate of destruction, and no other file")
	}
	b, err := readBounded(args[0], certificate.MaxSize)
	if err != nil {
		return err
	}
	revoked, err := nodecmd.Verify(std.Out, l, known, b, asJSON)
	if err == nil && revoked {
		return cli.Warningf("verify: the signature holds, but its key was revoked")
	}
	return err
}

// knownFrom reads what the reader has from elsewhere.
func knownFrom(l i18n.Lang, province, newer string) (k evidence.Known, err error) {
	if province != "" {
		f, err := directory.ParseFingerprint(province)
		if err != nil {
			return k, cli.Usagef("verify: %s", evidence.Why(l, err))
		}
		k.Province = &f
	}
	if newer != "" {
		k.Edition, err = readBounded(newer, edition.MaxSigned)
	}
	return k, err
}

// readBounded reads a file of at most so many bytes, and one more of a longer one.
func readBounded(path string, most int64) ([]byte, error) {
	b, err := provincecmd.FileStart(path, most+1)
	if err != nil {
		return nil, cli.Errorf("verify: %w", err)
	}
	return b, nil
}

// verification is what came of one command.
type verification struct {
	evidence.Report
	Compared []compared `json:"compared"`
	// Missing are the papers and results that are not in a whole dossier (ZIP): the office did not have them at hand,
	// or somebody took them out.
	Missing []evidence.File `json:"missing,omitempty"`
	l       i18n.Lang
}

// compared is a file that was held against the evidence.
type compared struct {
	Path   string         `json:"path"`
	Digest digest.Digest  `json:"digest"`
	Good   bool           `json:"good"`
	Is     *evidence.File `json:"is,omitempty"` // absent: none of the dossier
	words  string
	packed bool // it came with the evidence
}

func (v *verification) check(path string, known evidence.Known) error {
	b, err := readBounded(path, evidence.MaxSize)
	if err != nil {
		return err
	}
	packed := filetype.IsZIP(b)
	if packed {
		if b, err = v.unpack(path); err != nil {
			return cli.Errorf("verify: %w", err)
		}
	}
	e, err := evidence.Read(b)
	if err == nil && len(e.Edition)+len(known.Edition) == 0 {
		known.Edition = nodecmd.KeysBeside(path)
	}
	recalls := recallsIn(known)
	if f, ok := signedqr.ReadKeyFile(known.Edition); ok {
		known.Edition = f.Edition
	}
	if err == nil {
		v.Report, err = e.Check(known)
	}
	if err != nil {
		return cli.Errorf("verify %s: %s (%s)", evidence.Plain(path), evidence.Why(v.l, err), evidence.Plain(err.Error()))
	}
	if packed {
		v.miss()
	}
	return v.Learn(recalls)
}

// compare holds files against the evidence, after those that came with it.
func (v *verification) compare(paths []string) error {
	for _, path := range paths {
		f, err := os.Open(path)
		if err != nil {
			return cli.Errorf("verify: %w", err)
		}
		d, err := sumOf(f)
		if err = errors.Join(err, f.Close()); err != nil {
			return cli.Errorf("verify: %w", err)
		}
		v.Compared = append(v.Compared, compared{Path: path, Digest: d})
	}
	for i := range v.Compared {
		c := &v.Compared[i]
		if f, ok := v.FileOf(c.Digest); ok {
			c.Is = &f
		}
		c.words, c.Good = v.TellFile(v.l, filepath.Base(c.Path), c.Digest)
	}
	return nil
}

func sumOf(r io.Reader) (digest.Digest, error) {
	h := sha256.New()
	_, err := io.Copy(h, r)
	return digest.Digest(h.Sum(nil)), err
}

func (v *verification) print(w io.Writer) {
	t := v.Tell(v.l)
	fmt.Fprintf(w, "%s. %s\n", t.Verdict.Label, t.Verdict.Means)
	for _, f := range t.Faults {
		fmt.Fprintf(w, "  ✗ %s\n", f)
	}
	for _, d := range slices.Concat(t.Doubts, t.Amended, t.Dates) {
		fmt.Fprintf(w, "  ! %s\n", d)
	}
	for _, c := range v.Compared {
		fmt.Fprintf(w, "%s %s\n", tick(c.Good), c.words)
	}
	for _, f := range v.Missing {
		fmt.Fprintf(w, "- %s\n", evidence.TellMissing(v.l, f))
	}
	fmt.Fprintln(w)
	for _, r := range t.Rows {
		fmt.Fprintf(w, "%s: %s\n", r.Label, r.Value)
	}
	for i, p := range t.Parts {
		if p.Title == "" && i == 0 {
			p.Title = v.l.T("evidence.events")
		}
		fmt.Fprintf(w, "\n%s\n", p.Title)
		for _, a := range p.Acts {
			fmt.Fprintf(w, "  %s %s  %s\n      %s\n", tick(a.Good), a.At, a.What, i18n.Address(a.Who, a.Seen))
		}
	}
	printList(w, v.l.T("evidence.files"), t.Files)
	printList(w, v.l.T("evidence.notes"), t.Notes)
}

func tick(good bool) string {
	if good {
		return "✓"
	}
	return "✗"
}

func printList(w io.Writer, title string, lines []string) {
	if len(lines) == 0 {
		return
	}
	fmt.Fprintf(w, "\n%s\n", title)
	for _, s := range lines {
		fmt.Fprintf(w, "  - %s\n", s)
	}
}

// verdict is the error where something is not good.
func (v *verification) verdict(path string) error {
	if !v.Good {
		return cli.Errorf("verify %s: not genuine; the reasons are above", evidence.Plain(path))
	}
	if v.Void() {
		return cli.Errorf("verify %s: the result was corrected or recalled", evidence.Plain(path))
	}
	for _, c := range v.Compared {
		if c.Is != nil && !c.Is.Amended.IsZero() {
			if c.packed { // a whole dossier keeps its earlier results
				continue
			}
			return cli.Errorf("verify %s: this result was corrected or recalled", evidence.Plain(c.Path))
		}
		if c.Is != nil && c.Is.OnPaper {
			if c.packed && !v.Slim { // a whole dossier is genuine with its prints and scans
				continue
			}
			return cli.Errorf("verify %s: the original is on paper; ask for it", evidence.Plain(c.Path))
		}
		if !c.Good {
			return cli.Errorf("verify %s: no document or result of this dossier", evidence.Plain(c.Path))
		}
	}
	if len(v.Doubts) > 0 {
		return cli.Warningf("verify %s: the signatures hold, but somebody has to look into the points above",
			evidence.Plain(path))
	}
	return nil
}
