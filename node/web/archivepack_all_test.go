package web_test

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"testing"

	"motcua/node/dossier/land"
	"motcua/node/dossier/overview"
	"motcua/node/integration/national/bridge"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/payment/reconcile"
	"motcua/node/result/certification/plots"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/ledger"
	. "motcua/node/testkit/officetest"
	"motcua/node/web/archivepack"
)

type exported map[string]string

func exportOf(t *testing.T, n *Node) exported {
	t.Helper()
	var stream bytes.Buffer
	packer := archivepack.Packer{Office: n.Office, Offices: offices{tables: n.Province.Tables()}}
	by := overview.Look{Account: "export:1", Name: "Sở", Role: "database", Purpose: ledger.LookExport + "register"}
	Must(t, packer.WriteAll(t.Context(), &stream, by))

	files := exported{}
	for r := tar.NewReader(&stream); ; {
		h, err := r.Next()
		if err == io.EOF {
			return files
		}
		Must(t, err)
		files[path.Clean(h.Name)] += string(MustOf(io.ReadAll(r)))
	}
}

func (e exported) has(t *testing.T, pattern string, want int) {
	t.Helper()
	var found []string
	for name := range e {
		if MustOf(path.Match(pattern, name)) {
			found = append(found, name)
		}
	}
	if len(found) != want {
		t.Errorf("%s = %v, want %d; missing: %s", pattern, found, want, e["MISSING.txt"])
	}
}

func TestAnOfficeIsWrittenWhole(t *testing.T) {
	c := newArchivedCommune(t, "closed")
	p, head := c.Province, c.Province.Officer(Commune)
	first := p.Submit(Island, p.Citizen("anh"))
	waiting := p.Submit(Island, p.Citizen("binh"))
	p.Carry()
	open := MustOf(c.Acts.Accept(t.Context(), head, first, "accept"))

	const notices = 201 // more than a page
	for i := range notices {
		notice := outgoing.Other{Kind: outgoing.Notice, Subject: "Lịch tiếp dân"}
		MustOf(c.Results.Outgoing.NumberOther(t.Context(), head, notice, fmt.Sprint(i)))
	}

	Must(t, c.Store.Update(t.Context(), func(tx *store.Tx) error {
		return errors.Join(
			store.Book[bridge.Mirror]("bridge/mirrors").Put(tx, "G01", bridge.Mirror{Code: "G01"}),
			store.Book[reconcile.Credit]("credit/all").Put(tx, "a", reconcile.Credit{Notice: reconcile.Notice{ID: "FT26"}}),
			store.Book[periodic.Signed]("reports/signed").Put(tx, "a", periodic.Signed{ID: "a"}),
			store.Book[[]byte]("reports/files").Put(tx, "a", []byte("%PDF")))
	}))

	MustOf(c.Plots.Enter(t.Context(), head, "stop", plots.Stop{
		Issuer: "Tòa án", Number: "07/QĐ", Day: "2026-11-20",
		Reason: "Tranh chấp", Plots: []land.Plot{{Serial: "CS 123456"}},
	}))

	files := exportOf(t, c.Node)
	for name, want := range map[string]string{
		"other-systems.csv": "G01", "bank-credits.csv": "FT26", "reports.csv": "reports/a.pdf", "reports/a.pdf": "%PDF",
		"stop-notices.csv": "123456",
	} {
		if got := files["books/"+string(Commune)+"/"+name]; !strings.Contains(got, want) {
			t.Errorf("%s = %q, want %s in it", name, got, want)
		}
	}
	files.has(t, "MISSING.txt", 0)
	files.has(t, "README.txt", 1)
	files.has(t, "dossiers/*/metadata.json", 3)
	files.has(t, "dossiers/"+open+"-*/papers/*", 1)
	files.has(t, "dossiers/"+waiting+"-*/papers/*", 1)
	if n := strings.Count(files["dossiers/index.csv"], "\n"); n != 4 {
		t.Errorf("lines of the index = %d, want 4", n)
	}
	if n := strings.Count(files["books/"+string(Commune)+"/outgoing.csv"], "Lịch tiếp dân"); n != notices {
		t.Errorf("outgoing documents = %d, want %d", n, notices)
	}

	chain := c.ChainOf(open)
	Must(t, c.Store.View(func(tx *store.Tx) error {
		looks, err := ledger.LooksAt(tx, chain)
		if !slices.ContainsFunc(looks, func(l overview.Look) bool { return l.Name == "Sở" }) {
			t.Error("the access log lacks the export")
		}
		return err
	}))

	asked := exportOf(t, p.Offices[District])
	asked.has(t, "MISSING.txt", 0)
	asked.has(t, "dossiers/*/results/*", 1)
	exportOf(t, p.Offices[Island]).has(t, "dossiers/*/metadata.json", 0) // it is only their portal

	Must(t, c.Blobs.Remove(t.Context(), MustOf(c.Ledger.Load("test", chain)).State.Papers()[0].Blob))
	if missing := exportOf(t, c.Node)["MISSING.txt"]; !strings.Contains(missing, open) {
		t.Errorf("missing = %q, want %s", missing, open)
	}
}
