package national

import (
	"cmp"
	"strings"

	"motcua/directory/input"
)

// The lengths to which a system in use cuts its texts, in characters.
const (
	maxSummary    = 1000
	maxPaperName  = 4000
	maxResultName = 2000
	maxOfficer    = 50
)

// sentDossier is a dossier on its way out. It has every member that the systems in use always send, also when empty.
type sentDossier struct {
	Dossier
	Identity   string       `json:"MaDoiTuong"`
	Place      string       `json:"NoiNopHoSo"`
	Verified   string       `json:"TaiKhoanDuocXacThucVoiVNeID"`
	PaidOnline string       `json:"DuocThanhToanTrucTuyen"`
	Scanned    string       `json:"HoSoCoThanhPhanSoHoa"`
	Numbers    []Number     `json:"DinhDanhCHS"`
	Databases  []object     `json:"DSKetNoiCSDL"` // an office consults none through this system
	Papers     []sentPaper  `json:"TaiLieuNop"`
	Fees       []sentFee    `json:"DanhSachLePhi"`
	Results    []sentResult `json:"DanhSachGiayToKetQua"`
}

type sentPaper struct {
	Paper
	Deleted string `json:"IsDeleted"`
}

type sentFee struct {
	Fee
	Collection string `json:"HinhThucThu"` // "1" is the only value that was seen
}

type sentResult struct {
	Result
	Requirement string `json:"MaThanhPhanHoSo"` // a result answers none
}

func sent(d Dossier) sentDossier {
	d.Summary = input.Cut(d.Summary, maxSummary)
	out := sentDossier{
		Dossier: d, Identity: d.Identity, Place: d.Place, Verified: cmp.Or(d.Verified, "0"),
		PaidOnline: cmp.Or(d.PaidOnline, "0"), Scanned: cmp.Or(d.Scanned, "0"),
		Numbers: append([]Number{}, d.Numbers...), Databases: []object{},
		Papers: []sentPaper{}, Fees: []sentFee{}, Results: []sentResult{},
	}
	for _, p := range d.Papers {
		p.Name = input.Cut(p.Name, maxPaperName)
		out.Papers = append(out.Papers, sentPaper{p, "False"})
	}
	for _, f := range d.Fees {
		out.Fees = append(out.Fees, sentFee{f, "1"})
	}
	for _, r := range d.Results {
		r.Name = input.Cut(r.Name, maxResultName)
		out.Results = append(out.Results, sentResult{Result: r})
	}
	return out
}

func sentSteps(steps []Step) []Step {
	out := []Step{}
	for _, s := range steps {
		s.By = input.Cut(s.By, maxOfficer)
		out = append(out, s)
	}
	return out
}

// Status is what has become of a filing that the nation has pushed.
type Status struct {
	Code    string // the nation's
	OwnCode string
	TechID  string
	State   State
	Words   []string // what the applicant reads; empty ones are left out
	At      Time
	Results []Result
}

// sent is the status on the wire. This service has states of its own. The system that calls the adapter and the one
// that calls a front number them differently, so each road gets the numbers that were seen on it.
func (s Status) sent(byFront bool) object {
	states := map[State]State{
		Processing: Accepted, Paying: Accepted, Done: Accepted, Returned: Accepted,
		Refused: Supplement, Withdrawn: Supplement, Stopped: Supplement,
	}
	if byFront {
		states = map[State]State{Refused: "11"}
	}
	files := []object{}
	for _, r := range s.Results {
		f := object{
			"TepDinhKemId": r.ID, "TenTepDinhKem": input.Cut(r.Name, maxPaperName), "MaThanhPhanHoSo": "",
			"DuongDanTaiTepTin": r.URL, "IsDeleted": "False",
		}
		if byFront {
			f["TepDinhKemId"] = nil // a number there, which our files lack
		}
		files = append(files, f)
	}
	var words []string
	for _, w := range s.Words {
		if w != "" {
			words = append(words, w)
		}
	}
	return object{
		"MaHoSo": s.Code, "MaHoSoDonVi": s.OwnCode, "MaDoiTuong": s.TechID, "NgayXuLy": s.At, "TaiLieuXuLy": files,
		"TrangThai": cmp.Or(states[s.State], s.State), "NoiDung": input.Cut(strings.Join(words, ". "), maxSummary),
	}
}
