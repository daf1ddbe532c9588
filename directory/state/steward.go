package state

import (
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// Steward is somebody who acts for the province, with the roles of that moment.
type Steward struct {
	directory.Signoff
	Roles []directory.Role
	seat  directory.OfficeCode
}

func (s Steward) require(role directory.Role) error {
	if !slices.Contains(s.Roles, role) {
		return verdict.StewardRole.Refuse(role)
	}
	return nil
}

// StewardOf tells whose a credential is at a time, Unix milliseconds. A refusal is a *directory.Error.
func StewardOf(r Reader, now int64, who command.Credential) (Steward, error) {
	t, _, err := begin(unwritten{r}, 0, now)
	if err != nil {
		return Steward{}, err
	}
	s, err := t.stewards().stewardOf(who)
	if v, ok := errors.AsType[*verdict.Verdict](err); ok {
		return s, v.Failure("directory")
	}
	return s, err
}

func (t stewardTable) stewardOf(who command.Credential) (s Steward, err error) {
	var a directory.Account
	if who.Machine.IsZero() {
		a, err = t.accounts().sheet(who.By.Actor).actor(who.By)
	} else {
		a, s.Machine, err = t.machinesOwner(who.Machine)
	}
	s.Account, s.Name, s.At, s.Roles = a.ID, a.Name, t.at, a.StewardRoles(who.By.Actor.Office, t.today())
	switch {
	case err != nil:
		return s, err
	case len(s.Roles) == 0:
		return s, verdict.NoSteward.Refuse()
	case who.Machine.IsZero() && (a.MustChange || !a.SecondFactor()):
		return s, verdict.StewardFactor.Refuse()
	}
	s.seat = a.Grants[slices.IndexFunc(a.Grants, directory.Grant.OfProvince)].Office
	return s, nil
}

func machineKey(key digest.Digest) string { return "machine/" + key.String() }

func (t stewardTable) machinesOwner(key digest.Digest) (a directory.Account, label string, err error) {
	m, ok, err := get[directory.Machine](t, machineKey(key))
	if err = there(ok && m.Trusted(t.today()), err, verdict.MachineUntrusted); err == nil {
		a, _, err = AccountByID(t, m.Account)
	}
	return a, m.Label, err
}

// stewardOrKeeper also admits the keeper of a server, who has no account.
func (t stewardTable) stewardOrKeeper(who command.Credential) (Steward, error) {
	if who == (command.Credential{}) {
		return Steward{At: t.at, Roles: directory.ProvinceRoles()}, nil
	}
	return t.stewardOf(who)
}

func (t stewardTable) changeAsSteward(c command.Command) (any, error) {
	switch c := c.(type) {
	case *command.Propose:
		return nil, t.propose(c)
	case *command.Approve:
		return nil, t.approve(c)
	case *command.Return:
		return nil, t.returnProposal(c)
	case *command.Operate:
		return t.operate(c)
	case *command.AdmitMachine:
		return nil, t.admitMachine(c)
	case *command.RevokeMachine:
		return nil, t.revokeMachine(c)
	case *command.RecordTyped:
		return nil, t.recordTyped(c)
	}
	return nil, without(c)
}

func (t stewardTable) operate(c *command.Operate) (any, error) {
	s, err := t.stewardOf(c.Who)
	if err != nil {
		return nil, err
	}
	change, err := c.Change.Open()
	if err != nil {
		return nil, err
	}
	return t.operateAs(s, change)
}

func (t stewardTable) operateAs(s Steward, change command.Command) (any, error) {
	if err := t.mayOperate(s, change); err != nil {
		return nil, err
	}
	t.operator = directory.Actor{Office: s.seat, Account: s.Account}
	v, err := t.change(change)
	if err != nil {
		return nil, err
	}
	return v, t.journal(s, change.Kind(), subjectOf(change, v))
}

// mayOperate keeps an operator from becoming a second person: the node at which stewards sign in can speak for them.
// Their accounts are guarded by [checkSteward].
func (t stewardTable) mayOperate(s Steward, c command.Command) error {
	if command.RoleFor(c) != directory.Operator {
		return verdict.OwnProposal.Refuse()
	}
	if token, ok := c.(*command.IssueToken); ok {
		staff, err := StaffOf(t, token.Office)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(staff, func(a directory.Account) bool {
			return a.IsSteward() && a.Serves(token.Office)
		}) {
			return verdict.StewardsOffice.Refuse(token.Office)
		}
	}
	return s.require(directory.Operator)
}

func subjectOf(c command.Command, result any) string {
	switch c := c.(type) {
	case *command.IssueToken:
		return string(c.Office)
	case *command.Revoke:
		return string(c.Office)
	}
	if v, _ := result.(Amended); len(v.IDs) > 0 {
		return string(v.IDs[0])
	}
	return ""
}

// journal orders its lines by time: places in the log begin anew after a recovery.
func (t stewardTable) journal(s Steward, kind command.Kind, about string) error {
	line := directory.Operation{By: s.Signoff, Kind: uint16(kind), About: about}
	return put(t, fmt.Sprintf("operation/%015d/%020d", t.at, t.index), line)
}

func (t stewardTable) recordTyped(c *command.RecordTyped) (err error) {
	for _, line := range c.Lines {
		err = errors.Join(err, put(t, fmt.Sprintf("operation/%015d/%s", line.By.At, line.By.Machine), line))
	}
	return err
}

// admitMachine is not open to machines, or a stolen one could outlive its revocation.
func (t stewardTable) admitMachine(c *command.AdmitMachine) error {
	s, err := t.stewardOrKeeper(c.Who)
	if err != nil {
		return err
	}
	if !c.Who.Machine.IsZero() || s.Account != "" && s.Account != c.Account {
		return verdict.MachineDenied.Refuse()
	}
	a, _, err := AccountByID(t, c.Account)
	if err := there(a.IsSteward(), err, verdict.NoSteward); err != nil {
		return err
	}
	all, err := Machines(t)
	if err != nil {
		return err
	}
	others := 0
	for _, m := range all {
		if m.Key == c.Key && (m.Revoked || m.Account != a.ID) {
			return verdict.MachineTaken.Refuse()
		}
		if m.Key != c.Key && m.Account == a.ID && m.Trusted(t.today()) {
			others++
		}
	}
	if others >= directory.MaxMachines {
		return verdict.TooManyMachines.Refuse(others)
	}
	until := t.today().AddDays(directory.MachineDays)
	m := directory.Machine{Key: c.Key, Account: a.ID, Login: a.Login, Label: c.Label, Until: until}
	m.Through = c.Who.By.Actor.Office
	if slices.Contains(all, m) {
		return nil
	}
	return errors.Join(put(t, machineKey(m.Key), m), t.journal(s, c.Kind(), m.Login+"/"+m.Label))
}

func (t stewardTable) revokeMachine(c *command.RevokeMachine) error {
	s, err := t.stewardOrKeeper(c.Who)
	if err != nil {
		return err
	}
	m, ok, err := get[directory.Machine](t, machineKey(c.Key))
	if err := there(ok, err, verdict.NoMachine); err != nil || m.Revoked {
		return err
	}
	if err := s.require(directory.Operator); err != nil && m.Account != s.Account {
		return err
	}
	m.Revoked = true
	return errors.Join(put(t, machineKey(m.Key), m), t.journal(s, c.Kind(), m.Login+"/"+m.Label))
}

// Machines returns all machines that were ever admitted.
func Machines(r Reader) ([]directory.Machine, error) { return list[directory.Machine](r, "machine/") }

// Operations returns the journal, oldest first.
func Operations(r Reader) ([]directory.Operation, error) {
	return list[directory.Operation](r, "operation/")
}

// OperationsBetween returns the lines of a period, oldest first, and perhaps later ones. Times are Unix milliseconds.
func OperationsBetween(r Reader, from, to int64) (all []directory.Operation, _ error) {
	const span = 1_000_000_000 // the keys of 11 days have their first six digits in common
	for prefix := from / span; prefix <= to/span; prefix++ {
		lines, err := list[directory.Operation](r, fmt.Sprintf("operation/%06d", prefix))
		if err != nil {
			return nil, err
		}
		all = append(all, lines...)
	}
	return slices.DeleteFunc(all, func(o directory.Operation) bool { return o.By.At < from }), nil
}
