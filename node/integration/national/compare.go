package national

import (
	"path"
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// Difference is a field, by its name on the wire, in which two sides differ. Only states and dates have their
// values here, so that a list of differences holds nothing about a person.
type Difference struct {
	Field  string `cbor:"1,keyasint,omitzero" json:"field"`
	Ours   string `cbor:"2,keyasint,omitzero" json:"ours"`
	Theirs string `cbor:"3,keyasint,omitzero" json:"theirs"`
}

type field struct{ name, value string }

func (d Dossier) fields() []field {
	return []field{
		{"TrangThaiHoSo", string(d.State)}, {"NgayHenTra", string(d.Due)}, {"NgayTiepNhan", string(d.Accepted)},
		{"NgayKetThucXuLy", string(d.Settled)}, {"NgayTra", string(d.Returned)}, {"NgayTuChoi", string(d.Refused)},
		{"NgayNopHoSo", string(d.Filed)}, {"SoBienNhan", d.Slip}, {"MaTTHC", d.Procedure}, {"TenTTHC", d.Title},
		{"MaLinhVuc", d.Field}, {"TenLinhVuc", d.FieldName}, {"ChuHoSo", d.Applicant}, {"LoaiDoiTuong", d.Subject},
		{"MaDoiTuong", d.Identity}, {"Email", d.Email}, {"SoDienThoai", d.Phone}, {"TrichYeuHoSo", d.Summary},
		{"KenhThucHien", d.Channel}, {"HinhThuc", d.Delivery}, {"DonViXuLy", d.Office}, {"GhiChu", d.Note},
		{"HoSoCoThanhPhanSoHoa", strings.TrimPrefix(d.Scanned, "0")},
		{"TaiLieuNop", listed(d.Papers, func(p Paper) string { return p.ID })},
		{"DanhSachLePhi", listed(d.Fees, func(f Fee) string { return f.Name + " " + f.Amount })},
		{"DanhSachHoSoBoSung", listed(d.Asks, func(a Ask) string { return string(a.At + "–" + a.Answered) })},
		{"DanhSachGiayToKetQua", listed(d.Results, func(r Result) string { return r.ID })},
	}
}

func listed[T any](items []T, name func(T) string) string {
	var names []string
	for _, x := range items {
		names = append(names, name(x))
	}
	sorting.Sort(names)
	return strings.Join(names, "; ")
}

// FieldNames are the names of the fields that [Compare] looks at.
func FieldNames() (names []string) {
	for _, f := range (Dossier{}).fields() {
		names = append(names, f.name)
	}
	return names
}

// Compare lists where two dossiers differ. The order of lists and the Unicode form of texts do not count, nor
// does what a brief answer, one without steps, leaves out.
func Compare(ours Dossier, theirs Held) (out []Difference) {
	other := theirs.fields()
	for i, f := range ours.fields() {
		v := other[i].value
		if f.value != v && (v != "" || theirs.Steps != nil) && input.Line(f.value) != input.Line(v) {
			if i > 0 && !strings.HasPrefix(f.name, "Ngay") {
				f.value, v = "", ""
			}
			out = append(out, Difference{f.name, input.Short(f.value), input.Short(v)})
		}
	}
	if slices.ContainsFunc(ours.Results, theirs.hasOldAddress) {
		out = append(out, Difference{Field: "DuongDanTepTinKetQua"})
	}
	if slices.ContainsFunc(ours.Papers, theirs.hasOldPaper) {
		out = append(out, Difference{Field: "DuongDanTaiTepTin"})
	}
	return out
}

func (h Held) hasOldAddress(r Result) bool {
	return slices.ContainsFunc(h.Results, func(x Result) bool { return x.ID == r.ID && outdated(x.URL, r.URL) })
}

func (h Held) hasOldPaper(p Paper) bool {
	return slices.ContainsFunc(h.Papers, func(x Paper) bool {
		return x.ID == p.ID && (outdated(x.URL, p.URL) || x.URL == "" && p.URL != "" && h.Steps != nil)
	})
}

// outdated tells whether the nation would fetch a file from a former bridge, or with a token of a former form. Both
// addresses end in the dossier's code and a token, which differs with each sending. An address that the nation has
// replaced by one of its own is no difference.
func outdated(theirs, ours string) bool {
	theirFolder, theirToken := path.Split(theirs)
	folder, token := path.Split(ours)
	return path.Base(theirFolder) == path.Base(folder) && (theirFolder != folder || len(theirToken) != len(token))
}

// IsAnother tells whether the nation has somebody else's dossier under the code of d. Ministries' systems and the
// province's former system make codes of the same form.
func (h Held) IsAnother(d Dossier) bool {
	differs := func(a, b string) bool { return a != "" && b != "" && normalize.Name(a) != normalize.Name(b) }
	other := differs(h.Applicant, d.Applicant) || differs(h.Procedure, d.Procedure)
	return other && differs(string(h.Accepted), string(d.Accepted))
}

// Lacks returns those of the steps that the nation does not list, in their order.
func (h Held) Lacks(steps []Step) (out []Step) {
	key := func(s Step) Step { return Step{At: s.At, State: s.State, What: input.Line(s.What)} }
	has := map[Step]bool{}
	for _, s := range h.Steps {
		has[key(s)] = true
	}
	for _, s := range steps {
		if !has[key(s)] {
			out = append(out, s)
		}
	}
	return out
}
