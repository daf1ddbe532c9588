package demo

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/ceremony"
	"motcua/crypto/escrow"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account"
	"motcua/node/account/entrypoint"
	"motcua/node/account/session"
	node "motcua/node/server"
	"motcua/replication/storage/keyfile"
)

// Login is an account made at the founding.
type Login struct {
	Login, Password, Who string
}

// founder makes a province out of nothing, by the steps that province IT takes.
type founder struct {
	demo    *Demo
	logins  []Login
	made    []directory.Account
	edition uint64 // the first with all procedures
}

// directory makes the servers' identities and the genesis they share.
func (f *founder) directory() error {
	p := f.demo.Plan
	members := make([]directory.Member, len(p.Servers))
	for i, s := range p.Servers {
		dir := f.demo.folder(s.Name)
		if err := os.Mkdir(dir, 0o700); err != nil {
			return fmt.Errorf("found the directory: %w", err)
		}
		id, err := machinekey.Generate()
		if err != nil {
			return fmt.Errorf("found the directory: %w", err)
		}
		if err := keyfile.Save(id, filepath.Join(dir, "identity.pem")); err != nil {
			return fmt.Errorf("found the directory: %w", err)
		}
		members[i] = directory.Member{Name: s.Name, Identity: id.Public(), Addr: s.Addr}
	}
	g, err := server.Found(directory.Text{VI: "tỉnh Khánh Hòa", EN: "Khánh Hòa Province"}, "H32", members, f.demo.now())
	if err != nil {
		return err
	}
	if g.Recovery, err = f.recovery(); err != nil {
		return fmt.Errorf("found the directory: %w", err)
	}
	b, err := g.Bytes()
	if err != nil {
		return fmt.Errorf("found the directory: %w", err)
	}
	return os.WriteFile(f.demo.genesisPath(), b, 0o600)
}

// The key for backups of a demo: any two of three shares open a backup.
const (
	demoShares    = 3
	demoThreshold = 2
	demoRemark    = "CHỈ ĐỂ DÙNG THỬ, không bảo vệ gì. DEMO ONLY, it protects nothing."
)

// recovery makes the directory's recovery key and, signed by it, the key for backups, so that offices stream theirs.
// Both stay in the demo's folder, which no province would allow. It returns the public half of the first.
func (f *founder) recovery() ([]byte, error) {
	key, secret, err := server.NewRecoveryKey()
	if err != nil {
		return nil, err
	}
	r, shares, err := escrow.NewKey(1, demoShares, demoThreshold, f.demo.now(), key)
	if err != nil {
		return nil, err
	}
	if err := ceremony.Write(f.demo.RecoveryFolder(), ceremony.Words{Remark: demoRemark}, r, shares); err != nil {
		return nil, err
	}
	return key.Public().Bytes(), os.WriteFile(filepath.Join(f.demo.RecoveryFolder(), "genesis.recovery"), secret, 0o600)
}

// backupKey tells every server of the directory of the key for backups; the nodes learn of it from them.
func (f *founder) backupKey(ctx context.Context) error {
	b, err := os.ReadFile(filepath.Join(f.demo.RecoveryFolder(), ceremony.KeyFile))
	if err != nil {
		return err
	}
	return each(f.demo.serverNames(), func(name string) error {
		return f.demo.post(ctx, name, "/backup-key", server.BackupKeyRequest{Record: b}, nil)
	})
}

// tables are the public tables with which the province is founded.
func (f *founder) tables() server.Publication {
	tables := builtin.TablesOf(f.demo.Plan.State)
	tables.Offices = withPhones(tables.Offices)
	if entrance := f.demo.Plan.Entrance; entrance != "" {
		body := fmt.Appendf(nil, `{"address":%q}`, entrance)
		tables.Annexes = append(tables.Annexes, directory.Annex{Name: entrypoint.Annex, Body: body})
	}
	return tables
}

// province publishes tables, enrols every office and makes the accounts, all at the running directory.
func (f *founder) province(ctx context.Context, tables server.Publication) error {
	if err := f.demo.tellDirectory(ctx, "/publish", tables, nil); err != nil {
		return fmt.Errorf("publish the province's tables: %w", err)
	}
	if err := f.backupKey(ctx); err != nil {
		return fmt.Errorf("publish the key for backups: %w", err)
	}

	accounts, err := f.accounts(ctx)
	if err != nil {
		return err
	}
	for _, a := range accounts {
		f.made = append(f.made, a.Account)
	}
	err = each(accounts, func(q server.AccountRequest) error { return f.demo.tellDirectory(ctx, "/account", q, nil) })
	if err != nil {
		return fmt.Errorf("make accounts: %w", err)
	}

	return each(f.demo.Plan.Offices, func(o OfficePlan) error { return f.enrol(ctx, o) })
}

// enrol makes one office's node with a token, as `motcua node enrol` does.
func (f *founder) enrol(ctx context.Context, o OfficePlan) error {
	var t server.TokenAnswer
	if err := f.demo.tellDirectory(ctx, "/token", server.TokenRequest{Office: o.Code, Hours: 1}, &t); err != nil {
		return fmt.Errorf("token for %s: %w", o.Code, err)
	}
	token, err := directory.ParseToken(t.Token)
	if err != nil {
		return err
	}

	return Retry(ctx, func() error {
		conn, err := net.ListenPacket("udp", "127.0.0.1:0")
		if err != nil {
			return err
		}
		return node.Enrol(ctx, node.Enrolment{
			Dir: f.demo.folder(string(o.Code)), Conn: conn, Token: token, Addr: o.Addr, Portal: o.Portal(),
		})
	})
}

// demoRoles are the people of every demo office.
var demoRoles = []struct {
	prefix, who string
	roles       []directory.Role
	name        int // of the first office; see demoName
}{
	{"mc.", "một cửa (desk officer)", []directory.Role{directory.DeskOfficer}, 0},
	{"cv.", "chuyên viên, ký duyệt (specialist, signatory)",
		[]directory.Role{directory.Specialist, directory.Signatory}, 1},
	{"quantri.", "quản trị (admin)", []directory.Role{directory.Admin}, 29},
}

// staffAccount is a new account with some roles at one office.
func staffAccount(login, name string, office directory.OfficeCode, roles []directory.Role) directory.Account {
	a := directory.Account{ID: session.NewAccountID(), Login: login, Kind: directory.Staff, Name: name}
	for _, role := range roles {
		a.Grants = append(a.Grants, directory.Grant{Office: office, Role: role})
	}
	return a
}

// accounts makes the accounts of every office and one citizen, each with a random password.
func (f *founder) accounts(ctx context.Context) ([]server.AccountRequest, error) {
	if f.demo.stage != nil {
		return f.demo.stage.Accounts(ctx, f.demo.Plan)
	}
	var out []server.AccountRequest
	for n, o := range f.demo.Plan.Offices {
		for i, r := range demoRoles {
			a := staffAccount(r.prefix+o.Slug, demoName(2*n+r.name), o.Code, r.roles)
			a.Identity = staffIdentity(n, i)
			if a.Grants[0].Role == directory.DeskOfficer {
				a.Grants[0].Steps = account.DeskSteps()
			}
			out = append(out, server.AccountRequest{Account: a})
			f.logins = append(f.logins, Login{Login: a.Login, Who: o.Name + ", " + r.who})
		}
	}
	out = append(out, f.stewards()...)
	_, _, home := f.demo.Plan.Home()
	out = append(out, server.AccountRequest{Account: directory.Account{
		ID: session.NewAccountID(), Login: "congdan", Kind: directory.Citizen, Name: citizenName,
		Identity: citizenIdentity, Phone: "0905000123", Email: "bich.ngoc@demo.invalid",
		Address: "Thôn An Ninh, " + home,
	}})
	f.logins = append(f.logins, Login{Login: "congdan", Who: "người dân (citizen), or register your own"})
	const atOnce = 2 // Passwords refuses when too many wait for it
	passwords := session.NewPasswords(atOnce)
	index := make([]int, len(out))
	for i := range index {
		index[i] = i
	}
	return out, inTurns(index, atOnce, func(i int) (err error) {
		f.logins[i].Password = session.FirstPassword()
		out[i].Verifier, err = passwords.Hash(ctx, f.logins[i].Password)
		return err
	})
}

// demoName gives the people of the demo names, so that pages look as they do in life.
func demoName(i int) string {
	family := []string{"Nguyễn", "Trần", "Lê", "Phạm", "Võ", "Đặng", "Bùi"}
	given := []string{
		"Thị Hoa", "Văn Nam", "Thị Thanh Hằng", "Quốc Bảo", "Minh Tuấn", "Thị Ngọc Ánh", "Đình Phúc", "Thu Thủy",
	}
	return family[i%len(family)] + " " + given[i%len(given)]
}

// withPhones gives the offices a number and an address. Nobody has that number: no local one begins with 0.
func withPhones(offices []directory.Office) []directory.Office {
	offices = slices.Clone(offices)
	for i := range offices {
		offices[i].Phone = "0258 000 0000"
		if name := offices[i].Names[0].Text; offices[i].Address.VI == "" {
			offices[i].Address = directory.Text{VI: "Trụ sở " + name.VI, EN: "At the seat of the " + name.In("en")}
		}
	}
	return offices
}
