package web_test

import (
	"archive/tar"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/overview"
	"motcua/node/records/archive"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	"motcua/node/store/ledger"
	. "motcua/node/testkit/officetest"
	"motcua/node/web/archivepack"
	"motcua/node/web/site"
)

// archivedCommune has some returned dossiers, each with a paper of 80 kB and a result of the district.
type archivedCommune struct {
	*Node
	t        *testing.T
	dossiers []Marked
	request  archivepack.Request
}

type offices struct {
	site.OfficeTables
	tables Tables
}

func (o offices) Office(code directory.OfficeCode) (directory.Office, bool) {
	return o.tables.Office(code)
}

func newArchivedCommune(t *testing.T, marks ...string) *archivedCommune {
	p := NewProvince(t)
	p.Chart()
	c := &archivedCommune{Node: p.Offices[Commune], t: t, request: archivepack.Request{Bytes: 1 << 30}}
	for i, mark := range marks {
		c.dossiers = append(c.dossiers, p.MarkedDossier(mark, fmt.Sprint("05619900000", i)))
	}
	return c
}

func (c *archivedCommune) packer() archivepack.Packer {
	return archivepack.Packer{Office: c.Office, Offices: offices{tables: c.Province.Tables()}, Version: "test"}
}

func (c *archivedCommune) register() *archive.Register { return c.packer().Register() }

func (c *archivedCommune) begin(replace string) archive.HandOver {
	c.t.Helper()
	h, err := c.register().Begin(c.t.Context(), archive.Order{Year: 2026, Recipient: " Lưu trữ  xã\n", Replace: replace})
	Must(c.t, err)
	c.request.Number = h.Number()
	return h
}

// write returns the files of the next package, by their paths in it.
func (c *archivedCommune) write() map[string][]byte {
	c.t.Helper()
	var stream bytes.Buffer
	Must(c.t, c.packer().Write(c.t.Context(), &stream, c.request))
	files := map[string][]byte{}
	for r := tar.NewReader(&stream); ; {
		h, err := r.Next()
		if err == io.EOF {
			return files
		}
		Must(c.t, err)
		_, name, _ := strings.Cut(h.Name, "/")
		files[name] = MustOf(io.ReadAll(r))
	}
}

func (c *archivedCommune) confirm(files map[string][]byte) error {
	return c.register().Confirm(c.t.Context(), c.request.Number, digest.Of(files["tagmanifest-sha256.txt"]))
}

// writeAll writes and confirms the packages that are left.
func (c *archivedCommune) writeAll() (all []map[string][]byte) {
	c.t.Helper()
	for files := c.write(); len(files) > 0; files = c.write() {
		Must(c.t, c.confirm(files))
		all = append(all, files)
	}
	return all
}

func (c *archivedCommune) finish() error {
	return c.register().Finish(c.t.Context(), c.request.Number, c.request.AcceptDamage)
}

func (c *archivedCommune) handedOver(m Marked) (is bool) {
	Must(c.t, c.Store.View(func(t *store.Tx) (err error) { is, err = c.Disposal.Archived(t, m.Chain); return err }))
	return is
}

func (c *archivedCommune) looks(m Marked) (out []overview.Look) {
	Must(c.t, c.Store.View(func(t *store.Tx) (err error) { out, err = ledger.LooksAt(t, m.Chain); return err }))
	return slices.DeleteFunc(out, func(l overview.Look) bool { return l.Purpose != ledger.LookArchive })
}

func contains(t *testing.T, what string, b []byte, all ...string) {
	t.Helper()
	for _, want := range all {
		if !bytes.Contains(b, []byte(want)) {
			t.Errorf("%s lacks %q:\n%s", what, want, b)
		}
	}
}

func tablesOf(t *testing.T, keys []byte) evidence.Tables {
	f, _ := signedqr.ReadKeyFile(keys)
	tables, err := evidence.OpenTables(f.Charter, f.Edition)
	Must(t, err)
	return tables
}

func TestAPackageOpensWithoutTheProgram(t *testing.T) {
	c := newArchivedCommune(t, "Đầu <b>tiên")
	m, open := c.dossiers[0], c.Province.MarkedSubmission("Chưa xong", "056199000009")
	MustOf(c.Acts.Accept(t.Context(), c.Province.Officer(Commune), open.Alias, "t"))
	c.begin("")
	files := c.writeAll()[0]
	at := "data/" + m.Code + "/"
	contains(t, "the page", files[at+"index.html"], "Lê Đầu &lt;b&gt;tiên", "056199000000", "Vì Đầu", "Trình Đầu",
		"Phê duyệt", "Chưa xác định", `href="papers/01-dau-b-tien.pdf"`, `href="results/02-`)
	contains(t, "the paper", files[at+"papers/01-dau-b-tien.pdf"], "%PDF", m.Mark+m.Mark)
	contains(t, "the index", files["data/index.html"], `href="`+m.Code+`/index.html"`, "Lưu trữ xã")
	for name, b := range files {
		if bytes.Contains(b, []byte("⟦")) && !strings.HasSuffix(name, ".pdf") || bytes.Contains(b, []byte("<script")) ||
			bytes.Contains(b, []byte(open.Mark)) {
			t.Errorf("%s has a missing word, a script, or a dossier that is open", name)
		}
	}
	var meta struct {
		Answers   struct{ Reason string }
		Documents []struct{ Path, SHA256 string }
	}
	if Must(t, json.Unmarshal(files[at+"metadata.json"], &meta)); meta.Answers.Reason != "Vì "+m.Mark {
		t.Errorf("metadata: %+v", meta)
	}
	e := MustOf(evidence.Read(files[at+"evidence.motcua"]))
	report := MustOf(tablesOf(t, files["data/motcua.keys"]).Check(e))
	for _, d := range meta.Documents {
		if _, named := report.FileOf(digest.Of(files[at+d.Path])); !named || !report.Good {
			t.Errorf("the evidence does not vouch for %s: %+v", d.Path, report.Faults)
		}
	}
	if _, err := e.Check(evidence.Known{}); !errors.Is(err, evidence.ErrNoEdition) {
		t.Errorf("evidence without the package's keys: %v", err)
	}
	if looks := c.looks(m); len(looks) != 1 || looks[0].Name != "Lưu trữ xã" {
		t.Errorf("who looked: %+v", looks)
	}
}

func TestTheIndexIsNoFormula(t *testing.T) {
	c := newArchivedCommune(t, "Một")
	c.begin("")
	index := bytes.TrimPrefix(c.write()["data/index.csv"], []byte("\ufeff"))
	rows := MustOf(csv.NewReader(bytes.NewReader(index)).ReadAll())
	if len(rows) != 2 || rows[1][0] != c.dossiers[0].Code || rows[1][3] != "Lê Một" || rows[1][9] != "2" {
		t.Errorf("index: %q", rows)
	}

	var m archivepack.Metadata
	m.Applicant.Name = "=1+1"
	if got := string(archivepack.IndexCSV([]archivepack.Entry{archivepack.EntryOf("", m)})); !strings.Contains(got,
		",'=1+1,") {
		t.Errorf("a name becomes a formula: %s", got)
	}
}

func TestAHandOverGoesOnAfterAStop(t *testing.T) {
	c := newArchivedCommune(t, "Một", "Hai", "Ba")
	c.begin("")
	c.request.Bytes = 100_000
	if err := c.packer().Write(t.Context(), io.Discard, c.request); !strings.Contains(fmt.Sprint(err), "at least 1 MiB") {
		t.Errorf("a dossier that is larger than a package: %v", err)
	}
	c.request.Bytes = 280_000
	first := c.write()
	Must(t, c.confirm(first), c.confirm(first))
	lost := c.write()
	c.Close()
	c.Open(Commune)
	c.Province.Chart()
	if h := c.begin(""); h.Number() != "2026-1" || h.Done != 1 || h.Total != 3 || c.finish() == nil {
		t.Fatalf("after the stop: %+v", h)
	}
	c.Province.Now = c.Province.Now.AddDate(0, 0, 1)
	again := c.write()
	if c.confirm(lost) == nil {
		t.Error("a package is confirmed that was written again since")
	}
	Must(t, c.confirm(again))
	all := append(c.writeAll(), first, again)
	if c.handedOver(c.dossiers[0]) {
		t.Error("a dossier counts as handed over before the record is signed")
	}
	Must(t, c.finish(), c.finish())
	cover := MustOf(c.packer().Cover("2026-1"))
	tables := tablesOf(t, cover["motcua.keys"])
	r, _, err := tables.OpenArchiveFile(cover["record.json"])
	if dossiers, _, _ := r.Totals(); err != nil || dossiers != 3 || len(r.Packages) != 3 {
		t.Fatalf("record: %+v, %v", r, err)
	}
	for i, files := range all {
		size := int64(0)
		for _, b := range files {
			size += int64(len(b))
		}
		named := func(p evidence.ArchivePackage) bool {
			return p.Digest == digest.Of(files["tagmanifest-sha256.txt"]) && p.Bytes == size
		}
		if size > c.request.Bytes || !slices.ContainsFunc(r.Packages, named) || !c.handedOver(c.dossiers[i]) {
			t.Errorf("a package of %d bytes is too large or not in the record, or a dossier is not handed over", size)
		}
	}
	for old, changed := range map[string]string{"Lưu trữ xã": "Lưu trữ tỉnh", `"signature"`: `"note": 1, "signature"`} {
		forged := bytes.Replace(cover["record.json"], []byte(old), []byte(changed), 1)
		if _, _, err := tables.OpenArchiveFile(forged); err == nil {
			t.Errorf("a record with %s verifies", changed)
		}
	}
	if h := c.begin(""); h.Open() || h.Turn != 1 {
		t.Errorf("with nothing left: %+v", h)
	}
}

func TestWhatChangesOrIsLostIsHandedOverAgain(t *testing.T) {
	c := newArchivedCommune(t, "Một", "Hai", "Ba")
	run := func(replace string, number string, dossiers int) {
		t.Helper()
		c.begin(replace)
		c.writeAll()
		Must(t, c.finish())
		if h, _, _ := c.register().Find(number); h.Done != dossiers || h.Total != dossiers || h.Signed == 0 {
			t.Fatalf("%s: %+v, want %d dossiers", number, h, dossiers)
		}
	}
	c.begin("")
	decision := erasure.Decision{Number: "1/QĐ", Proposer: "Văn thư", Approvers: []string{"Chủ tịch", "Phó chủ tịch"}}
	MustOf(c.Eraser.Destroy(t.Context(), decision, []digest.Digest{c.dossiers[2].Chain}, nil))
	run("", "2026-1", 2)

	tree := MustOf(c.Ledger.ReadTree("test", c.dossiers[0].Chain))
	c.Province.Recalls(tree.Requests()[0].ID)
	years := MustOf(c.register().Years(t.Context()))
	if c.handedOver(c.dossiers[0]) || !slices.Equal(years, []archive.Year{{Year: 2026, Dossiers: 2, HandedOver: 1}}) {
		t.Fatalf("the archive lacks a recall: %+v", years)
	}
	c.begin("")
	contains(t, "the page", c.write()["data/"+c.dossiers[0].Code+"/index.html"], "thu hồi", "Cấp nhầm")
	run("", "2026-2", 1)

	run("2026-1", "2026-3", 1)
	if h := c.begin("2026-1"); h.Number() != "2026-3" || !c.handedOver(c.dossiers[1]) {
		t.Errorf("the same order again: %+v", h)
	}
	for why, o := range map[string]archive.Order{
		"no dossier for the archive": {Year: 2031, Recipient: "Lưu trữ"},
		"has no hand-over":           {Year: 2025, Recipient: "Lưu trữ", Replace: "2026-2"},
		"name the archive":           {Year: 2026, Recipient: " \u200b", Replace: "2026-2"},
		"more than 150":              {Year: 2026, Recipient: strings.Repeat("ư", 151)},
	} {
		if _, err := c.register().Begin(t.Context(), o); !strings.Contains(fmt.Sprint(err), why) {
			t.Errorf("%+v: %v, want %q", o, err, why)
		}
	}
}

func TestDamageIsNeverPassedOver(t *testing.T) {
	c := newArchivedCommune(t, "Một", "Hai", "Ba")
	paper := MustOf(c.Ledger.ReadTree("test", c.dossiers[0].Chain)).Root.Papers()[0]
	Must(t, filepath.WalkDir(c.Dir, func(path string, _ fs.DirEntry, err error) error {
		if filepath.Base(path) == paper.Blob.String() {
			return errors.Join(os.Remove(path), os.WriteFile(path, make([]byte, paper.Sealed), 0o600))
		}
		return err
	}))
	c.LosesEvent(c.dossiers[1].Chain)
	c.Province.Chart()
	c.Province.Cut[Commune] = true
	c.begin("")
	c.writeAll()
	kept := MustOf(c.register().Waiting("2026-1", true, 9))
	if len(kept) != 2 || !strings.Contains(kept[0].Damage, "file 1") || c.finish() == nil ||
		len(c.looks(c.dossiers[0])) > 0 {
		t.Fatalf("kept out: %+v", kept)
	}
	c.request.AcceptDamage = true
	if h := c.begin(""); h.Damaged != 0 || h.Done != 1 {
		t.Fatalf("another try: %+v", h)
	}
	files, at := c.writeAll()[0], "data/"+c.dossiers[0].Code+"/"
	contains(t, "the page", files[at+"index.html"], "không đầy đủ", "Tệp bị hỏng")
	contains(t, "the metadata", files[at+"metadata.json"], `"absent": "damaged"`)
	contains(t, "the index", files["data/index.csv"], "Không đầy đủ")
	Must(t, c.finish())
	r := MustOf(c.register().Record("2026-1"))
	if _, _, incomplete := r.Totals(); !slices.Equal(incomplete, []string{c.dossiers[0].Code}) ||
		!slices.Equal(r.LeftOut, []string{c.dossiers[1].Code}) || c.handedOver(c.dossiers[1]) {
		t.Errorf("record: %+v", r.ArchiveRecord)
	}
}

func TestASuccessorKnowsWhatIsArchived(t *testing.T) {
	c := newArchivedCommune(t, "Một")
	c.begin("")
	c.writeAll()
	Must(t, c.finish())
	later := c.Province.MarkedDossier("Hai", "056199000009")
	c.Province.Merge(Commune, Successor)
	c.Node = c.Province.Offices[Successor]
	if !c.handedOver(c.dossiers[0]) || c.handedOver(later) {
		t.Error("want only the first dossier archived")
	}
}
