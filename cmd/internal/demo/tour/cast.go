package tour

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"

	"motcua/cmd/internal/demo"
	"motcua/directory"
	dirserver "motcua/directory/server"
	"motcua/node/account"
	"motcua/node/account/session"
)

// Part is what somebody does in the tour.
type Part string

// The parts.
const (
	Citizen    Part = "citizen"
	Clerk      Part = "clerk" // at the counter
	Specialist Part = "specialist"
	Signatory  Part = "signatory"
	Head       Part = "head"
	Editor     Part = "editor" // of the catalogue
	IT         Part = "it"
	// Chairman heads the province's People's Committee.
	Chairman Part = "chairman"
	// Second approves what the editor and province IT propose.
	Second Part = "second"
)

// Person is somebody of the cast. All are made up.
type Person struct {
	Part        Part
	Office      string // the short name of the office where the person works or lives
	Login, Name string
	// Title is that of a member of staff, in Vietnamese.
	Title string
}

// Cast lists the people who have an account from the founding on. The first of each part is the one to enter as.
func Cast() []Person {
	return []Person{
		{Citizen, Home, "congdan", "Trần Thị Bích Ngọc", ""},
		{Clerk, Home, "mc.dien-khanh", "Nguyễn Thị Thu Hà", "Công chức Bộ phận Một cửa"},
		{Specialist, Home, "cv.dien-khanh", "Lê Minh Tuấn", "Chuyên viên tư pháp - hộ tịch"},
		{Signatory, Home, "ky.dien-khanh", "Phạm Thị Ngọc Ánh", "Phó Chủ tịch"},
		{Head, Home, "ct.dien-khanh", "Võ Quốc Bảo", "Chủ tịch"},
		{Editor, Centre, "bientap.tinh", "Đặng Thị Thanh Hằng", "Chuyên viên kiểm soát thủ tục hành chính"},
		{IT, Centre, "vanhanh.tinh", "Bùi Đình Phúc", "Chuyên viên công nghệ thông tin"},

		{Second, Centre, "duyet.tinh", "Huỳnh Văn Thịnh", "Phó Giám đốc Trung tâm"},
		{Clerk, Centre, "mc.trung-tam", "Ngô Thị Mỹ Duyên", "Công chức Bộ phận Một cửa"},
		{Head, Centre, "gd.trung-tam", "Trương Công Khanh", "Giám đốc"},
		{Clerk, Home, "mc2.dien-khanh", "Hồ Văn Lộc", "Công chức Bộ phận Một cửa"},
		{Specialist, Home, "cv2.dien-khanh", "Phan Thanh Sơn", "Chuyên viên địa chính - xây dựng"},
		{Specialist, Home, "cv3.dien-khanh", "Đỗ Thị Kim Oanh", "Chuyên viên văn hóa - xã hội"},
		{Clerk, Ward, "mc.nha-trang", "Lâm Thị Hồng Nhung", "Công chức Bộ phận Một cửa"},
		{Specialist, Ward, "cv.nha-trang", "Dương Hoàng Long", "Chuyên viên"},
		{Head, Ward, "ct.nha-trang", "Mai Xuân Trường", "Chủ tịch"},
		{Clerk, Island, "mc.truong-sa", "Cao Văn Hải", "Công chức Bộ phận Một cửa"},
		{Specialist, Island, "cv.truong-sa", "Đinh Trọng Nghĩa", "Chuyên viên"},
		{Head, Island, "ct.truong-sa", "Lương Đức Thắng", "Chủ tịch"},
		{Clerk, Land, "mc.so-nnmt", "Tạ Thị Diễm My", "Công chức Bộ phận Một cửa"},
		{Specialist, Land, "cv.so-nnmt", "Vũ Anh Khoa", "Chuyên viên đăng ký đất đai"},
		{Head, Land, "gd.so-nnmt", "Hoàng Thị Lệ Quyên", "Giám đốc"},
		{Clerk, Finance, "mc.so-tai-chinh", "Lý Thị Tường Vi", "Công chức Bộ phận Một cửa"},
		{Specialist, Finance, "cv.so-tai-chinh", "Châu Gia Huy", "Chuyên viên đăng ký kinh doanh"},
		{Head, Finance, "gd.so-tai-chinh", "Thái Bá Dũng", "Giám đốc"},
		{Clerk, Committee, "mc.ubnd-tinh", "Kiều Thị Hải Yến", "Văn thư"},
		{Specialist, Committee, "cv.ubnd-tinh", "Tôn Thất Nhân", "Chuyên viên Văn phòng"},
		{Chairman, Committee, "ct.ubnd-tinh", "La Quang Vinh", "Chủ tịch"},
	}
}

// Playing returns the first of the cast who has a part.
func Playing(part Part) Person {
	cast := Cast()
	return cast[slices.IndexFunc(cast, func(p Person) bool { return p.Part == part })]
}

// TitleOf is what stands above the signature of somebody in the cast. A deputy signs for the head: Decree
// 30/2020/NĐ-CP, article 13 and annex I.
func TitleOf(name string) string {
	cast := Cast()
	title := strings.ToUpper(cast[slices.IndexFunc(cast, func(p Person) bool { return p.Name == name })].Title)
	if head, isDeputy := strings.CutPrefix(title, "PHÓ "); isDeputy {
		return "KT. " + head + "\n" + title
	}
	return title
}

func (p Part) roles() []directory.Role {
	return map[Part][]directory.Role{
		Clerk:      {directory.DeskOfficer},
		Specialist: {directory.Specialist},
		Signatory:  {directory.Signatory},
		Head:       {directory.Signatory, directory.Admin},
		Chairman:   {directory.Signatory, directory.Admin},
		Editor:     {directory.Editor},
		IT:         {directory.Operator, directory.Registrar, directory.CalendarKeeper},
		Second:     {directory.Editor, directory.Registrar, directory.CalendarKeeper},
	}[p]
}

// account is the person's, at the office with a code.
func (p Person) account(office directory.OfficeCode) directory.Account {
	a := directory.Account{ID: session.NewAccountID(), Login: p.Login, Kind: directory.Staff, Name: p.Name}
	for _, role := range p.Part.roles() {
		a.Grants = append(a.Grants, directory.Grant{Office: office, Role: role})
	}
	switch p.Part {
	case Clerk:
		a.Grants[0].Steps = account.DeskSteps()
	case Citizen: // the mock of the national identity knows her
		a.Kind, a.Identity, a.Phone = directory.Citizen, "056190000123", "0905000123"
		a.Email, a.Address = "bich.ngoc@demo.invalid", "Thôn An Ninh, xã Diên Khánh"
	}
	return a
}

// accounts are those of the cast. They share one password: a hash for each would take seconds.
func (t *Tour) accounts(ctx context.Context, plan demo.Plan) (out []dirserver.AccountRequest, err error) {
	t.begin(EnrolOffices)
	t.kept.Password, t.kept.Accounts = session.FirstPassword(), map[string]directory.AccountID{}
	if t.verifier, err = session.NewPasswords(1).Hash(ctx, t.kept.Password); err != nil {
		return nil, err
	}
	for _, p := range Cast() {
		code, err := plan.Find(p.Office)
		if err != nil {
			return nil, err
		}
		a := p.account(directory.OfficeCode(code))
		t.kept.Accounts[a.Login] = a.ID
		out = append(out, dirserver.AccountRequest{Account: a, Verifier: t.verifier})
	}
	return out, nil
}

// Password is that of everybody in the cast.
func (t *Tour) Password() string { return t.kept.Password }

// Account is that of somebody in the cast, as the person's office knows it.
func (t *Tour) Account(ctx context.Context, p Person) (directory.Account, error) {
	n, err := t.Node(p.Office)
	if err != nil {
		return directory.Account{}, err
	}
	a, err := n.Office().Accounts.Account(ctx, t.kept.Accounts[p.Login])
	return n.Office().Proofs.WithContacts(ctx, a, directory.ForContacts), err
}

// addFactors gives a second factor to all who need one. The dashboard stands in for their phones.
func (t *Tour) addFactors(ctx context.Context) error {
	for _, p := range Cast() {
		if p.Part == Citizen || p.Part == Clerk || p.Part == Specialist {
			continue
		}
		if err := demo.Retry(ctx, func() error { return t.addFactor(ctx, p) }); err != nil {
			return fmt.Errorf("second factor of %s: %w", p.Login, err)
		}
	}
	return nil
}

func (t *Tour) addFactor(ctx context.Context, p Person) error {
	n, err := t.Node(p.Office)
	if err != nil {
		return err
	}
	a, err := t.Account(ctx, p)
	if err != nil || len(a.Factors) > 0 { // only the answer to an earlier attempt was late
		return err
	}
	factor := directory.Factor{Kind: directory.TOTP, Label: "Điện thoại", Secret: []byte(rand.Text())}
	accounts := &n.Office().Accounts
	_, err = accounts.AddFactor(accounts.WithPassword(ctx, a.ID, t.Password()), a, factor, 0)
	return err
}

// keepAwake lets no account go dormant: the cast is at work also while nobody plays it.
func (t *Tour) keepAwake(ctx context.Context) {
	for _, p := range Cast() {
		n, err := t.Node(p.Office)
		if err != nil { // its machine is off
			continue
		}
		if err := n.Office().Accounts.NoteUse(ctx, t.kept.Accounts[p.Login]); err != nil {
			n.Office().Log.Warn("account may go dormant", "login", p.Login, "err", err)
		}
	}
}
