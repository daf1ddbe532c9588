package mandate

import (
	"context"
	"encoding/base32"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/input"
	"motcua/node/account/session"
	"motcua/node/casework/customer"
	"motcua/node/casework/notify"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
)

// Servers is the directory, which keeps the mandates.
type Servers interface {
	GiveMandate(context.Context, directory.Mandate) error
	ChangeMandate(context.Context, command.ChangeMandate) error
	Mandates(ctx context.Context, identity string) ([]directory.Mandate, error)
}

// Register reads and changes mandates.
type Register struct {
	*env.Env
	Servers  Servers // nil in a simulation without mandates
	Accounts interface {
		Account(context.Context, directory.AccountID) (directory.Account, error)
	}
	Proofs interface {
		Holder(ctx context.Context, identity string) (directory.Account, error)
	}
	Notifier *notify.Notifier
	Limiter  *session.Limiter // of the messages to givers
}

// The times of mandates.
const (
	TrustFor = 72 * time.Hour // what was read, while the directory is out of reach
	MaxYears = 5              // from today to the last day
)

// List is mandates, the newest first.
type List struct {
	All []directory.Mandate `cbor:"1,keyasint"`
	// AsOf is when the directory said so, Unix milliseconds; 0 where nothing is known.
	AsOf  int64 `cbor:"2,keyasint"`
	Stale bool  `cbor:"-"` // the directory is out of reach
}

// copies are the lists that were read last, by a digest of the identity number.
const copies = store.Book[List]("mandate/copies")

func copyName(identity string) string {
	return digest.Of([]byte("motcua mandates v1\n" + identity)).String()
}

// under returns the mandates by or to an identity number.
func (r *Register) under(ctx context.Context, identity string) (l List) {
	if identity == "" || r.Servers == nil {
		return l
	}
	name, kept := copyName(identity), List{}
	if err := r.Store.View(func(t *store.Tx) (err error) { kept, _, err = copies.Get(t, name); return }); err != nil {
		r.Log.Warn("copy of mandates not read", "err", err)
	}

	var known client.Known // so the answer has all that the copy has, whoever asks
	for _, m := range kept.All {
		known.Mandates = append(known.Mandates, m.Code)
	}
	err := r.Reach.Consult(vouched.Knowing(ctx, known), func(ctx context.Context) (err error) {
		l.All, err = r.Servers.Mandates(ctx, identity)
		return err
	})
	age := r.Now().Sub(time.UnixMilli(kept.AsOf))
	switch {
	case err != nil && age > TrustFor:
		return List{Stale: true}
	case err != nil:
		return List{kept.All, kept.AsOf, true}
	}
	slices.Reverse(l.All)
	if err := r.keepEnded(ctx, l.All); err != nil {
		r.Log.Warn("ends of mandates not kept", "err", err)
	}
	l.AsOf = r.Now().UnixMilli()
	if !slices.Equal(l.All, kept.All) || len(l.All) > 0 && age > time.Hour {
		if err := r.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return copies.Put(t, name, l) }); err != nil {
			r.Log.Warn("copy of mandates not kept", "err", err)
		}
	}
	return l
}

func (l List) keep(f func(directory.Mandate) bool) List {
	l.All = slices.DeleteFunc(slices.Clone(l.All), func(m directory.Mandate) bool { return !f(m) })
	return l
}

// Find returns the mandate of a code.
func (l List) Find(code string) (directory.Mandate, error) {
	switch i := slices.IndexFunc(l.All, func(m directory.Mandate) bool { return m.Code == code }); {
	case i >= 0:
		return l.All[i], nil
	case l.Stale:
		return directory.Mandate{}, errNoLine
	}
	return directory.Mandate{}, directory.Errorf("mandate", directory.NotFound, "no such mandate of this person")
}

func names(p directory.Party, identity, name string) bool {
	return p.Identity == identity && customer.SameName(p.Name, name)
}

// Is tells whether an account is a party: the one that the mandate names, or one that has proved number and name.
func Is(a directory.Account, p directory.Party) bool {
	return p.Account != "" && a.Is(p.Account) && a.Identity == p.Identity || a.Proved() && names(p, a.Identity, a.Name)
}

// naming shows the directory that this office knows a party.
func (r *Register) naming(ctx context.Context, p directory.Party) context.Context {
	return vouched.Naming(ctx, p.Name, p.Identity)
}

// withContacts completes the masked account of a party.
func (r *Register) withContacts(ctx context.Context, a directory.Account) directory.Account {
	if a.Masked == nil {
		return a
	}
	return r.Notifier.WithContacts(ctx, a, directory.ForContacts)
}

// giver returns the account in which a mandate acts, and whether its identity is proved. A mandate lapses when that
// account is closed or loses its number.
func (r *Register) giver(ctx context.Context, m directory.Mandate) (a directory.Account, proved, ok bool) {
	if g := m.Giver; m.HasStandIn() {
		a = directory.Account{ID: g.Account, Kind: directory.KindOf(g.Identity), Name: g.Name, Identity: g.Identity}
		return a, true, true
	}

	ctx = r.naming(ctx, m.Giver)
	a, err := r.Accounts.Account(ctx, m.Giver.Account)
	if err == nil && a.Merged != "" {
		a, err = r.Accounts.Account(ctx, a.Merged)
	}
	proved = a.Proved() && customer.SameName(a.Name, m.Giver.Name)
	return a.WithoutVerifier(), proved, err == nil && !a.Disabled && a.Identity == m.Giver.Identity
}

// codeOf makes the code of a mandate from a random token and its terms. So a form that is sent again gives no second
// mandate, and one that was changed does.
func codeOf(m directory.Mandate, token string) string {
	m.Giver.Account = ""
	sum := digest.Of(fmt.Appendln(nil, token, m))
	return NormalCode(base32.StdEncoding.EncodeToString(sum[:])[:12])
}

// NormalCode writes a typed code as it is kept. Codes have no 0, 1 or 8.
func NormalCode(typed string) string {
	s := strings.NewReplacer("-", "", "0", "O", "1", "I", "8", "B").Replace(input.Code(typed))
	if len(s) > 12 {
		s = strings.TrimPrefix(s, "UQ")
	}
	if len(s) != 12 {
		return typed
	}
	return "UQ-" + s[:4] + "-" + s[4:8] + "-" + s[8:]
}

// The rules of mandates. Each but RuleOther is named as the field in which the fault is mended.
const (
	RuleAgent  dossier.RuleCode = "identity"
	RuleMatter dossier.RuleCode = "procedure"
	RulePower  dossier.RuleCode = "power"
	RuleFrom   dossier.RuleCode = "from"
	RuleUntil  dossier.RuleCode = "until"
	RuleCode   dossier.RuleCode = "code"
	RuleOther  dossier.RuleCode = "mandate"
)

func refusal(code dossier.RuleCode, vi, en string) error {
	return &dossier.Rule{Code: code, Message: directory.Text{VI: vi, EN: en}}
}

var errNoLine = refusal(RuleOther,
	"Chưa kết nối được với máy chủ của tỉnh, nơi lưu các ủy quyền. Hãy thử lại sau, hoặc tại một cơ quan khác.",
	"The province's servers, which keep the mandates, cannot be reached. Try again later, or at another office.")

// check refuses terms that cannot hold.
func (r *Register) check(m directory.Mandate) error {
	_, known := r.Catalogue.Current(m.Procedure, r.Today())
	field := slices.ContainsFunc(r.Catalogue.Fields(r.Today()), func(f directory.Field) bool { return f.ID == m.Field })
	switch {
	case m.Giver.Identity == "":
		return refusal(RuleOther, "Tài khoản cần có số định danh trước.", "The account needs an identity number first.")
	case m.Agent.Identity == m.Giver.Identity:
		return refusal(RuleAgent, "Nhập số của người được ủy quyền, không phải của người ủy quyền.",
			"Enter the number of who is to act, not that of the giver.")
	case m.Procedure != "" && !known, m.Field != "" && !field:
		return refusal(RuleMatter, "Không có thủ tục này. Mã thủ tục ghi trên trang của thủ tục, ví dụ 1.001193.",
			"There is no such service. Its code stands on its page, for example 1.001193.")
	case m.Power < directory.MayFollow || m.Power > MostPower(m.Giver.Identity):
		return refusal(RulePower, "Chọn việc mà người này được làm.", "Choose what this person may do.")
	case m.Valid.From < r.Today():
		return refusal(RuleFrom, "Ngày bắt đầu không được trước hôm nay.", "The first day cannot be before today.")
	case m.Valid.To < m.Valid.From || m.Valid.To > directory.DateOf(r.Now().AddDate(MaxYears, 0, 0)):
		return refusal(RuleUntil, "Ngày kết thúc phải từ ngày bắt đầu trở đi, và trong vòng 5 năm.",
			"The last day must be on or after the first, and within 5 years.")
	}
	return nil
}

// MostPower is the most that the giver of an identity number can give: only organisations have managers.
func MostPower(identity string) directory.Power {
	if directory.KindOf(identity) == directory.Business {
		return directory.MayManage
	}
	return directory.MaySend
}

func (r *Register) deed(by directory.Account) directory.Deed {
	return directory.Deed{Office: r.Code, Account: by.ID, Name: by.Name, AtDesk: by.Kind == directory.Staff}
}

func (r *Register) give(ctx context.Context, by directory.Account, m directory.Mandate, token string) error {
	m.Given, m.Agent.Account = r.deed(by), ""
	m.Code = codeOf(m, token)
	if m.Procedure != "" {
		m.Field = ""
	}
	if err := r.check(m); err != nil {
		return err
	}
	if err := m.Validate(); err != nil {
		return directory.Errorf("give mandate", directory.Invalid, "%v", err)
	}
	_, unknown := r.under(ctx, m.Giver.Identity).Find(m.Code)
	err := r.write(ctx, m, func(ctx context.Context) error { return r.Servers.GiveMandate(ctx, m) })
	if err == nil && unknown != nil {
		r.tell(ctx, m, "mandate.told_given")
	}
	return err
}

func (r *Register) change(ctx context.Context, by directory.Account, m directory.Mandate, end bool) error {
	err := r.write(ctx, m, func(ctx context.Context) error {
		return r.Servers.ChangeMandate(ctx, command.ChangeMandate{Code: m.Code, By: r.deed(by), End: end})
	})
	if err == nil && end && m.Ended.At == 0 {
		r.tell(ctx, m, "mandate.told_ended")
	}
	return err
}

// write has the directory make a change, and renews this office's copies for both parties.
func (r *Register) write(ctx context.Context, m directory.Mandate, change func(context.Context) error) error {
	if r.Servers == nil {
		return errNoLine
	}
	switch err := r.Reach.Insist(ctx, env.CallTime, change); {
	case err == nil:
		r.under(ctx, m.Giver.Identity)
		r.under(ctx, m.Agent.Identity)
		return nil
	case directory.CodeOf(err) == directory.Exhausted:
		return refusal(RuleOther, "Có quá nhiều ủy quyền. Hãy chấm dứt bớt, thử lại sau, hoặc đến cơ quan khác.",
			"There are too many mandates. End some, try again later, or go to another office.")
	case directory.CodeOf(err) == directory.Denied:
		return refusal(RuleOther, "Hãy đăng nhập lại. Tài khoản vừa lấy lại mật khẩu phải hết thời gian chờ.",
			"Sign in again. An account that was just recovered must finish its wait.")
	case env.OutOfReach(err):
		return errNoLine
	default:
		return err
	}
}
