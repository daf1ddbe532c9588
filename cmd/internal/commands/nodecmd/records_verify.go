package nodecmd

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/bagit"
	"motcua/crypto/digest"
	"motcua/directory/edition"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/evidence"
)

// Names in the folder of a hand-over, and in its packages.
const (
	recordFile   = "record.json"
	keysFile     = "motcua.keys"
	metadataFile = "metadata.json"
	evidenceFile = "evidence" + evidence.Extension
	maxKeysFile  = 2 * edition.MaxSigned
)

// IsArchive tells whether a path is the folder of a hand-over to the archive, its record, or one of its packages.
func IsArchive(name string) bool {
	for _, mark := range []string{recordFile, bagit.Declaration, bagit.TagManifest} {
		if _, err := os.Stat(filepath.Join(name, mark)); err == nil {
			return true
		}
	}
	b, _ := bagit.ReadFile(name, evidence.MaxArchiveRecord)
	return evidence.IsArchiveFile(b)
}

// KeysBeside returns the key file of the package in which a dossier's evidence lies, nil if there is none.
func KeysBeside(evidencePath string) []byte {
	b, _ := bagit.ReadFile(filepath.Join(filepath.Dir(evidencePath), "..", keysFile), maxKeysFile)
	return b
}

// ArchiveReport is what a check of packages has found.
type ArchiveReport struct {
	Good     bool                    `json:"good"`
	Record   *evidence.ArchiveRecord `json:"record,omitempty"`
	Packages int                     `json:"packages"` // that are whole
	Dossiers int                     `json:"dossiers"` // whose evidence is good
	Faults   []string                `json:"faults"`
	Doubts   []string                `json:"doubts"`
	Notes    []string                `json:"notes"`

	l     i18n.Lang
	known evidence.Known
}

// VerifyArchive checks what [IsArchive] has found. A record that is named as a file is checked alone.
func VerifyArchive(l i18n.Lang, known evidence.Known, name string) *ArchiveReport {
	r := &ArchiveReport{l: l, known: known, Faults: []string{}, Doubts: []string{}, Notes: []string{}}
	info, _ := os.Stat(name)
	switch _, err := os.Stat(filepath.Join(name, recordFile)); {
	case err == nil:
		r.record(filepath.Join(name, recordFile))
		r.packages(name)
	case info != nil && info.IsDir():
		r.bag(name, digest.Digest{})
		r.Notes = append(r.Notes, l.T("archive.verify.no_record"))
	default:
		r.record(name)
		r.Notes = append(r.Notes, l.T("archive.verify.only_record"))
	}
	if known.Province == nil {
		r.Notes = append(r.Notes, l.T("stamp.unpinned"))
	}
	r.Good = len(r.Faults) == 0
	return r
}

func (r *ArchiveReport) fault(key, name string, detail ...any) {
	r.Faults = append(r.Faults, evidence.Plain(r.l.T(key, append([]any{name}, detail...)...)))
}

func (r *ArchiveReport) doubt(key string, args ...any) {
	r.Doubts = append(r.Doubts, evidence.Plain(r.l.T(key, args...)))
}

// keys opens a key file, or the reader's own edition if that is later.
func (r *ArchiveReport) keys(name string) (t evidence.Tables, ok bool) {
	b, _ := bagit.ReadFile(name, maxKeysFile)
	f, ok := signedqr.ReadKeyFile(b)
	own, isFile := signedqr.ReadKeyFile(r.known.Edition)
	if !isFile {
		own.Edition = r.known.Edition
	}
	if !ok {
		f = own
	}
	t, err := evidence.OpenTables(f.Charter, f.Edition)
	if err == nil && len(own.Edition) > 0 {
		var later evidence.Tables
		if later, err = evidence.OpenTables(f.Charter, own.Edition); err == nil && later.Edition.Number > t.Edition.Number {
			t = later.After(t)
		}
	}
	switch {
	case err != nil:
		r.fault("archive.verify.keys", name)
	case r.known.Province != nil && f.Charter.Fingerprint() != *r.known.Province:
		r.fault("archive.verify.province", name)
	default:
		return t, true
	}
	return t, false
}

func (r *ArchiveReport) record(name string) {
	t, ok := r.keys(filepath.Join(filepath.Dir(name), keysFile))
	if !ok {
		return
	}
	b, _ := bagit.ReadFile(name, evidence.MaxArchiveRecord)
	record, revoked, err := t.OpenArchiveFile(b)
	if err != nil {
		r.fault("archive.verify.forged", name)
		return
	}
	r.Record = &record
	r.Notes = append(r.Notes, r.l.T("archive.verify.digest", digest.Of(b).String()))
	if !revoked.IsZero() {
		r.doubt("archive.verify.revoked", r.l.Time(revoked))
	}
	if len(record.LeftOut) > 0 {
		r.doubt("archive.left_out", strings.Join(record.LeftOut, ", "))
	}
}

// packages checks those that the record names.
func (r *ArchiveReport) packages(dir string) {
	if r.Record == nil {
		return
	}
	for _, p := range r.Record.Packages {
		name := filepath.Join(dir, filepath.Base(p.Name))
		if _, err := os.Stat(name); err != nil {
			r.doubt("archive.verify.absent", p.Name)
			continue
		}
		r.bag(name, p.Digest)
	}
}

// bag checks a package, and that it has the digest which its record names, if there is one.
func (r *ArchiveReport) bag(dir string, want digest.Digest) {
	b, err := bagit.Open(dir)
	if err != nil && !errors.Is(err, bagit.ErrUnlisted) {
		what := err.Error()
		if broken, ok := errors.AsType[*bagit.NotWhole](err); ok {
			what = broken.Path
		}
		key := "archive.verify.changed"
		if errors.Is(err, fs.ErrNotExist) {
			key = "archive.verify.removed"
		}
		r.fault(key, filepath.Base(dir), what)
		return
	}
	if !want.IsZero() && b.Digest != want {
		r.fault("archive.verify.other", filepath.Base(dir))
		return
	}
	for _, name := range b.Added {
		r.fault("archive.verify.added", filepath.Base(dir), name)
	}
	for _, name := range b.Beside {
		r.Notes = append(r.Notes, evidence.Plain(r.l.T("archive.verify.beside", filepath.Base(dir), name)))
	}
	t, ok := r.keys(filepath.Join(dir, "data", keysFile))
	if !ok {
		return
	}
	r.Packages++
	folders := map[string]map[digest.Digest]bool{} // the documents of each dossier
	for name, sum := range b.Payload {
		if parts := strings.Split(name, "/"); len(parts) > 2 {
			if folders[parts[1]] == nil {
				folders[parts[1]] = map[digest.Digest]bool{}
			}
			if len(parts) > 3 {
				folders[parts[1]][sum] = true
			}
		}
	}
	for _, folder := range slices.Sorted(maps.Keys(folders)) {
		r.dossier(b, t, folder, folders[folder])
	}
}

// described is what a check needs of a dossier's metadata.
type described struct {
	Code          string
	EvidenceFault string `json:"evidence_fault"`
	Documents     []struct {
		SHA256 digest.Digest
		Absent string
	}
}

// dossier checks the evidence in a folder, and that the folder's documents are those that it names.
func (r *ArchiveReport) dossier(b bagit.Bag, t evidence.Tables, folder string, documents map[digest.Digest]bool) {
	var meta described
	raw, _ := b.Read(path.Join("data", folder, metadataFile), evidence.MaxSize)
	report, err := check(b, t, folder)
	switch err = errors.Join(err, json.Unmarshal(raw, &meta)); {
	case err == nil && !report.Good && meta.EvidenceFault != "":
		r.doubt("archive.verify.declared", folder)
		return
	case err != nil || !report.Good || report.Code != meta.Code || !strings.HasPrefix(folder, report.Code):
		r.fault("archive.verify.evidence", folder)
		return
	case len(report.Doubts) > 0:
		r.doubt("archive.verify.doubtful", folder, strings.Join(report.Tell(r.l).Doubts, " "))
	}
	absent, unnamed := map[digest.Digest]string{}, maps.Clone(documents)
	for _, d := range meta.Documents {
		absent[d.SHA256] = d.Absent
	}
	for _, f := range report.Files {
		switch delete(unnamed, f.Digest); {
		case documents[f.Digest] || absent[f.Digest] == "elsewhere" && report.FromAsked(f):
		case absent[f.Digest] != "":
			r.doubt("archive.verify.gap", folder, f.Name)
		default:
			r.fault("archive.verify.missing", folder, f.Name)
		}
	}
	if len(unnamed) > 0 {
		r.fault("archive.verify.foreign", folder)
	}
	r.Dossiers++
}

func check(b bagit.Bag, t evidence.Tables, folder string) (evidence.Report, error) {
	raw, err := b.Read(path.Join("data", folder, evidenceFile), evidence.MaxSize)
	if err != nil {
		return evidence.Report{}, err
	}
	e, err := evidence.Read(raw)
	if err != nil {
		return evidence.Report{}, err
	}
	return t.Check(e)
}

// Print writes the report for people.
func (r *ArchiveReport) Print(w io.Writer) {
	l := r.l
	for _, f := range r.Faults {
		fmt.Fprintf(w, "✗ %s\n", f)
	}
	for _, d := range r.Doubts {
		fmt.Fprintf(w, "! %s\n", d)
	}
	if c := r.Record; c != nil {
		dossiers, _, _ := c.Totals()
		fmt.Fprintf(w, "✓ %s\n", evidence.Plain(l.T("archive.verify.record", c.Number, c.OfficeName, l.Time(c.Signed),
			l.N("archive.n_dossiers", dossiers), l.N("archive.n_packages", len(c.Packages)), c.Recipient)))
	}
	if r.Good && r.Packages > 0 {
		fmt.Fprintf(w, "✓ %s\n",
			l.T("archive.verify.whole", l.N("archive.n_packages", r.Packages), l.N("archive.n_dossiers", r.Dossiers)))
	}
	for _, n := range r.Notes {
		fmt.Fprintf(w, "- %s\n", n)
	}
}
