package state

import (
	"errors"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// Apply applies the entry of the log at index. Entries must come in order, each once, and must have passed
// [command.Check]. An error means "stop".
func Apply(s Store, index uint64, entry []byte) (Result, error) {
	e, c, err := command.Decode(entry)
	if err != nil {
		return Result{}, fmt.Errorf("entry %d: %w", index, err)
	}
	if old, ok, err := answered(s, e.Request, index); err != nil || ok {
		return old.result(e.Kind), err
	}
	t, last, err := begin(s, index, e.At)
	if err != nil {
		return Result{}, err
	}
	a, err := t.decide(c)
	if err != nil {
		return Result{}, fmt.Errorf("entry %d: %s: %w", index, e.Kind, err)
	}
	r := a.result(e.Kind)
	if r.Failure == nil && t.at > last {
		err = put(t, "meta/time", t.at)
	}
	return r, errors.Join(err, t.answers().remember(e.Request, a))
}

// Time is the time of the last change, Unix milliseconds, 0 before the first. It is that of the leader's clock, and
// does not go back with it: nothing is revoked before what was already signed in good faith. How far it may move
// forward at once is decided before an entry is proposed.
func Time(r Reader) (int64, error) {
	return getOrZero[int64](r, "meta/time")
}

// decide turns a verdict into an answer, and lets every other error stop the server. Whatever is refused has written
// nothing: each change checks first and writes then.
func (t *transition) decide(c command.Command) (answer, error) {
	a := answer{Index: t.index}
	v, err := t.change(c)
	if refusal, ok := errors.AsType[*verdict.Verdict](err); ok {
		if t.level < command.LevelCodes {
			a.Sentence = refusal.Sentence(c.Kind().String())
		} else {
			a.Verdict = refusal
		}
		return a, nil
	}
	if err != nil || v == nil {
		return a, err
	}
	a.Value, err = cbor.Marshal(v)
	return a, err
}

func (t *transition) change(c command.Command) (any, error) {
	if err := checkFormBeforeCodes(t.level, c); err != nil {
		return nil, err
	}
	if err := t.nodes().checkSender(c); err != nil {
		return nil, err
	}
	switch c.Kind() / 10 { // kinds are numbered in tens by what belongs together
	case command.KindFound / 10:
		return t.changeFirst(c)
	case command.KindGiveMandate / 10:
		return nil, t.mandates().changeMandates(c)
	case command.KindFileDestruction / 10:
		return nil, t.reports().forget(c)
	case command.KindPropose / 10:
		return t.stewards().changeAsSteward(c)
	case command.KindDeposit / 10:
		if c, ok := c.(*command.ChangeDeposits); ok {
			return nil, ChangeDeposits(t, c.Office, c.Change)
		}
		if c, ok := c.(*command.StoreFile); ok {
			return nil, storeFile(t, c)
		}
		return nil, deposit(t, c)
	case command.KindAdmit / 10:
		return t.changeServers(c)
	case command.KindWithdraw / 10:
		return t.changePublic(c)
	case command.KindMakeAccount / 10, command.KindEndSessions / 10, command.KindAddColleague / 10:
		return t.accounts().changeAccounts(c)
	case command.KindDemandVouchers / 10:
		return t.public().writePublic([]row{strictRow()}, nil)
	case command.KindRetire / 10:
		return nil, t.public().retire()
	case command.KindTakeKeys / 10:
		return t.nodes().changeKeys(c)
	case command.KindReform / 10:
		return nil, t.reforms().change(c)
	case command.KindProveIdentity / 10:
		return t.access().changeProofs(c)
	}
	return nil, without(c)
}

// without is the fault of a kind that was given no transition.
func without(c command.Command) error { return fmt.Errorf("%T has no transition", c) }

// changeFirst makes the changes that a province began with.
func (t *transition) changeFirst(c command.Command) (any, error) {
	switch c := c.(type) {
	case *command.Found:
		return nil, t.found(c)
	case *command.Publish:
		return t.public().publish(c)
	case *command.PutAccount:
		return t.accounts().putAccount(c)
	case *command.RegisterAccount:
		return t.accounts().register(c)
	case *command.IssueToken:
		return nil, t.nodes().issueToken(c)
	case *command.Enrol:
		return t.nodes().enrol(c)
	case *command.Revoke:
		return nil, t.nodes().revoke(c)
	case *command.Announce:
		return nil, t.nodes().announce(c)
	case *command.Report:
		return t.reports().report(c)
	}
	return nil, without(c)
}

// changeServers makes the changes of the servers among themselves: editions and members.
func (t *transition) changeServers(c command.Command) (any, error) {
	switch c := c.(type) {
	case *command.CutEdition:
		return nil, t.editions().cut(c)
	case *command.CosignEdition:
		return nil, t.editions().cosign(c)
	case *command.Admit:
		return nil, t.members().admit(c)
	case *command.Dismiss:
		return nil, t.members().dismiss(c)
	case *command.Succeed:
		return nil, t.members().succeed(c)
	case *command.CosignSuccession:
		return nil, t.members().cosignSuccession(c)
	case *command.Forget:
		return nil, t.members().forget(c)
	case *command.SetLevel:
		return nil, t.members().setLevel(c)
	case *command.Rotate:
		return nil, t.members().rotate(c)
	case *command.Relocate:
		return nil, t.members().relocate(c)
	}
	return nil, without(c)
}

// changePublic makes the changes of catalogue, offices and calendar.
func (t *transition) changePublic(c command.Command) (any, error) {
	switch c := c.(type) {
	case *command.Withdraw:
		return t.public().withdraw(c)
	case *command.ReportOpen:
		return nil, t.reports().reportOpen(c)
	case *command.ReportSought:
		return nil, t.reports().reportSought(c)
	case *command.ReportFigures:
		return nil, t.reports().reportFigures(c)
	case *command.ChangeOffices:
		return t.public().changeOffices(c)
	case *command.SetContact:
		return t.public().setContact(c)
	case *command.PublishCalendar:
		return nil, t.public().publishCalendar(c)
	}
	return nil, without(c)
}

func (t *transition) found(c *command.Found) error {
	g, ok, err := Genesis(t)
	if err != nil {
		return err
	}
	if ok && g.Digest() != c.Genesis.Digest() {
		return verdict.OtherGenesis.Refuse()
	}
	if err := t.keepSecret(c.Secret); err != nil || ok {
		return err
	}
	if c.Genesis.Level >= command.LevelCodes {
		err = put(t, "meta/level", c.Genesis.Level)
	}
	return errors.Join(err, put(t, "meta/genesis", c.Genesis), t.touch())
}

// keepSecret keeps the first secret that is given.
func (t *transition) keepSecret(secret []byte) error {
	old, err := Secret(t)
	if err != nil || len(old) > 0 || len(secret) == 0 {
		return err
	}
	return put(t, "meta/secret", secret)
}

// Secret returns what the servers alone know, none before the province has it.
func Secret(r Reader) ([]byte, error) {
	return getOrZero[[]byte](r, "meta/secret")
}
