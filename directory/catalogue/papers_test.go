package catalogue_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue"
)

const mortgage = `{"code": "1.000001", "name": "Xóa đăng ký", "field": "Đất đai", "level": ["province"], ` +
	`"ministry": "Bộ Tư pháp", "agency": {"executing": "AGENCY"}, "subjects": ["Công dân"], "decision": "1/QĐ", ` +
	`"methods": [{"channel": "direct", "time_value": 1, "time_unit": "working_day", "fee_kind": "free"}], ` +
	`"results": ["Phiếu"], "legal_basis": ["Luật"], "documents": [DOCUMENTS]}`

func imported(t *testing.T, agency, documents string) (catalogue.Entry, string) {
	t.Helper()
	c, j := read(t, []byte(strings.NewReplacer("AGENCY", agency, "DOCUMENTS", documents).Replace(mortgage)))
	return c.Entries[0], strings.Join(codes(j.Findings, "1.000001"), " ")
}

func TestPiecesOfASentenceAreImportedAsOnePaperAndMarked(t *testing.T) {
	e, faults := imported(t, "Sở Tư pháp", `{"name": "Hồ sơ gồm:"}, {"name": "Phiếu yêu cầu (0", "originals": 1}, `+
		`{"name": "hoặc 01 bản sao).Mau so 03a.docx", "originals": 1, "copies": 1, "form": "03a.docx"}, `+
		`{"name": "Ảnh", "originals": "vài"}`)
	if q := e.Requirements; len(q) != 2 || q[0].Name.VI != "Phiếu yêu cầu (01 bản chính hoặc 01 bản sao)." ||
		q[0].Copies != 1 || q[0].Note.VI != "Hồ sơ gồm" {
		t.Errorf("papers %+v", q)
	}
	if faults != "count-unreadable end-removed no-paper-asked papers-joined row-left-out" ||
		!slices.Contains(e.Check, catalogue.MarkRequirements) || e.Raw["requirements[1].originals"] != "vài" {
		t.Errorf("found %s, marked %v, kept %v", faults, e.Check, e.Raw)
	}
}

func TestARecordThatCountsNoPaperStillAsksForThem(t *testing.T) {
	e, faults := imported(t, "Sở Tư pháp", `{"name": "Đơn"}, {"name": "Ảnh (nếu có)"}`)
	if q := e.Requirements; q[0].Optional || !q[1].Optional || faults != "no-paper-asked" {
		t.Errorf("papers %+v, found %s", q, faults)
	}
}

func TestTheOfficeIsReadFromTheAgency(t *testing.T) {
	for agency, want := range map[string]string{
		"Văn phòng Đăng ký đất đai":                                      "H32.05 unit-of-office",
		"Chi nhánh Văn phòng đăng ký đất đai, Văn phòng đăng ký đất đai": "H32.05 unit-of-office",
		"Văn phòng đăng ký đất đai, Ủy ban nhân dân cấp xã":              "H32.05 several-agencies unit-of-office",
		"Cục Hành chính tư pháp, Sở Tư pháp":                             "H32.02 ",
		"Công an tỉnh": " unknown-agency",
	} {
		e, faults := imported(t, agency, `{"name": "Đơn", "originals": 1}`)
		if got := string(e.Office) + " " + faults; got != want {
			t.Errorf("%s: %s, want %s", agency, got, want)
		}
	}
}
