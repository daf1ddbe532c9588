package progress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// Only the id of the step is told. The chain would show a decision before it is signed.
const stepTopic = "homeward/step"

// position is where a child chain is. Keys are append only.
type position struct {
	Root  digest.Digest `cbor:"1,keyasint"`
	Child digest.Digest `cbor:"2,keyasint"`
	Step  string        `cbor:"3,keyasint"` // "" once it is decided
}

const steps store.Book[[]position] = "homeward/steps" // by root chain

var errUnknownPart = errors.New("a dossier's counter has not heard of this office's part yet")

// tellSteps tells the counters which steps have changed. One that does not answer is told in a later pass.
func (sv *Service) tellSteps(ctx context.Context) error {
	rows, failed := sv.Store.LiveRows(string(ledger.BucketWork), string(ledger.BucketWait))
	told := map[digest.Digest]string{}
	passedOver := map[directory.OfficeCode]bool{sv.Code: true}
	for _, r := range rows {
		if r.Kind != store.RowChild || r.Step == "" && r.Decided == 0 {
			continue
		}
		if step, known := sv.told[r.Chain]; known && step == r.Step {
			told[r.Chain] = step
			continue
		}
		to := sv.Routes.StandsFor(directory.OfficeCode(r.Root))
		if passedOver[to] {
			continue
		}

		taken, err := peer.Call[bool](ctx, sv.Asker, string(to), stepTopic, position{r.Parent, r.Chain, r.Step})
		passedOver[to] = err != nil
		if taken {
			told[r.Chain] = r.Step
		} else {
			failed = cmp.Or(failed, err, errUnknownPart)
		}
	}
	sv.told = told
	return failed
}

// remindAskers names each overdue consultation to its asker. Its dossier may have ended before an upgrade.
func (sv *Service) remindAskers(ctx context.Context) error {
	rows, failed := sv.InProgress()
	passedOver := map[directory.OfficeCode]bool{sv.Code: true}
	for _, r := range rows {
		if r.Kind != store.RowChild || r.Due > sv.Now().Unix() {
			continue
		}
		_, root, err := sv.ChainHere(r.Parent)
		if err != nil {
			continue // the self-audit reports it
		}

		asked, asker, err := sv.RequestHere(root, r.Chain)
		to := sv.Routes.StandsFor(directory.OfficeCode(asker.Answers()))
		if err == nil && asked.Consults() && !passedOver[to] {
			_, err = peer.Call[bool](ctx, sv.Asker, string(to), stepTopic, position{Root: r.Parent, Child: r.Chain})
			passedOver[to] = err != nil
		}
	}
	return failed
}

// takeStep keeps the position of a part, if the sender has that part. It calls off a consultation that nobody needs.
func (sv *Service) takeStep(ctx context.Context, from string, p position) (taken bool, _ error) {
	d, err := sv.ReadTree("take step", p.Root)
	asked, _ := d.Request(p.Child)
	step := cmp.Or(p.Step, asked.Last)
	known := err == nil && (asked.Consults() || status.StepIndex(d.Plan.Procedure.Route, step) >= 0)
	if !known || asked.To == "" || !sv.Routes.MayHold(from, asked.To, d.Root.Code) {
		return false, nil
	}
	if asked.Consults() {
		_, err := sv.CallOff(ctx, asked.Asker)
		return true, err
	}

	return true, sv.Store.Update(ctx, func(t *store.Tx) error {
		all, _, err := steps.Get(t, p.Root.String())
		if ledger.UnlessDamaged(err) != nil {
			return err
		}
		all = slices.DeleteFunc(all, func(old position) bool { return old.Child == p.Child })
		return steps.Put(t, p.Root.String(), append(all, p))
	})
}

// MarkSteps sets the steps that other offices have to what those last told. Names and times come with their reports.
func MarkSteps(in *store.Store, d ledger.Tree, route []overview.Step) error {
	if _, away := d.Root.Open(); !away {
		return nil
	}
	all, err := lifecycle.Get(in, steps, d.Root.Chain.String())
	if err != nil {
		return fmt.Errorf("read the steps of %s: %w", d.Root.Chain.Short(), err)
	}

	for _, p := range all {
		asked, _ := d.Request(p.Child)
		first := status.StepIndex(d.Plan.Procedure.Route, asked.First)
		now := status.StepIndex(d.Plan.Procedure.Route, cmp.Or(p.Step, asked.Last))
		for i := range route {
			s := &route[i]
			itsOwn := s.State == overview.StepSent && s.Body == "" && string(s.Office.Code) == asked.To
			switch {
			case asked.Noted || !itsOwn:
			case i == now:
				s.State = overview.StepCurrent
			case first <= i && i < now:
				s.State = overview.StepDone
			}
		}
	}
	return nil
}
