package server

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/command"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
)

// stewardAdmin has the requests about proposals and stewards' machines.
type stewardAdmin struct {
	store       *store
	member      *membership
	publicAdmin *publicAdmin
	typist      *typist
	now         func() time.Time
}

func (h stewardAdmin) routes(mux *http.ServeMux) {
	mux.HandleFunc("GET /proposals", query(h.list))
	mux.HandleFunc("POST /proposals", answer(h.propose))
	mux.HandleFunc("GET /proposal", func(w http.ResponseWriter, r *http.Request) {
		c, err := h.one(r.Context(), r.FormValue("id"))
		reply(w, c, err)
	})
	mux.HandleFunc("POST /proposal/approve", answer(h.approve))
	mux.HandleFunc("POST /proposal/return", answer(h.giveBack))
	mux.HandleFunc("GET /operations", query(h.operations))
	mux.HandleFunc("GET /machines", query(h.machines))
	mux.HandleFunc("POST /machines", answer(h.admit))
	mux.HandleFunc("POST /machines/revoke", answer(h.revoke))
	mux.HandleFunc("POST /offices/preview",
		answer(func(ctx context.Context, q admin.OfficeRequest) (admin.OfficeAnswer, error) {
			q.DryRun = true
			return h.publicAdmin.changeOffices(ctx, q)
		}))
}

// list and operations answer newest first.
func (h stewardAdmin) list(ctx context.Context) ([]directory.Proposal, error) {
	all, err := readFresh(ctx, h.store, state.Proposals)
	slices.SortFunc(all, func(a, b directory.Proposal) int { return cmp.Compare(b.Author.At, a.Author.At) })
	return append([]directory.Proposal{}, all...), err
}

func (h stewardAdmin) operations(ctx context.Context) ([]directory.Operation, error) {
	waiting := h.typist.waiting() // first: a line leaves it only once the tables have it
	all, err := readFresh(ctx, h.store, state.Operations)
	return joinTyped(all, waiting), err
}

func (h stewardAdmin) one(ctx context.Context, id string) (admin.Case, error) {
	return readFresh(ctx, h.store, func(r state.Reader) (c admin.Case, _ error) {
		p, ok, err := state.ProposalOf(r, id)
		if err == nil && !ok {
			err = directory.Errorf("proposal", directory.NotFound, "none has this id: motcua proposal list names them")
		}
		if err != nil {
			return c, err
		}
		parts, err := state.Proposed(r, id)
		if err != nil {
			return c, err
		}
		if p.Role == directory.Operator && len(parts) > 0 {
			o, err := describeOperation(r, parts[0])
			return admin.Case{Proposal: p, Operation: &o}, err
		}
		if c, err = admin.CaseOf(p, parts); err != nil || len(c.Order.Edits) == 0 {
			return c, err
		}

		// Readers see the annexes as they would be published at this moment. A conflict is found again at approval.
		published, err := state.Annexes(r)
		c.Order.Annexes, _ = directory.MergeEdits(published, c.Order.Annexes, c.Order.Edits)
		return c, err
	})
}

func (h stewardAdmin) head(ctx context.Context, id string) (directory.Proposal, error) {
	c, err := h.one(ctx, id)
	return c.Proposal, err
}

// propose stores an order. If it is cut off, the same order again completes the same proposal.
func (h stewardAdmin) propose(ctx context.Context, o admin.Order) (p directory.Proposal, _ error) {
	a, today := askerOf(ctx), directory.DateOf(h.now())
	o.Terms.Author = a.Name
	b, err := json.Marshal(o)
	if err != nil {
		return p, err
	}
	p.ID = digest.Of(append(b, a.Account...)).String()[:12]
	changes, err := o.Commands(p.ID)
	if err = cmp.Or(o.Terms.Validate(), err); err != nil {
		return p, directory.Errorf("propose", directory.Invalid, "%v", err)
	}
	p.Role, p.Parts = command.RoleFor(changes[len(changes)-1]), uint32(len(changes))
	p.Title, p.Terms, p.Until = o.Title(), o.Terms, o.Until(today)
	if p.Lapsed(today) {
		return p, directory.Errorf("propose", directory.Invalid, "its day has passed: name today or a later day")
	}
	parts := make([]command.Inner, len(changes))
	for i, c := range changes {
		if parts[i], err = command.Wrap(c); err != nil {
			return p, err
		}
	}
	if err := h.check(ctx, o, changes[0]); err != nil {
		return p, err
	}
	for i, part := range parts {
		c := &command.Propose{Who: a.credential, Proposal: p, Part: uint32(i), Change: part}
		if _, err := h.store.change(ctx, c); err != nil {
			return p, err
		}
	}
	return h.head(ctx, p.ID)
}

// check spares the second person an order that the tables would refuse.
func (h stewardAdmin) check(ctx context.Context, o admin.Order, first command.Command) error {
	return h.store.consult(ctx, cluster.Linearizable, func(r state.Reader) error {
		if err := checkFiles(r, o.Rows()); err != nil {
			return err
		}
		return cmp.Or(state.FitsEdition(r, o.Rows()), state.Would(r, h.now().UnixMilli(), first))
	})
}

// approve puts all parts in force. If it is cut off the proposal still waits, and approving it again does the rest.
func (h stewardAdmin) approve(ctx context.Context, q admin.Decision) (directory.Proposal, error) {
	c, err := h.one(ctx, q.ID)
	if err == nil && c.Parts > 1 { // or some parts would be in, and the others not
		err = h.check(ctx, c.Order, c.Order.Rows())
	}
	for part := min(c.Done, c.Parts-1); err == nil && part < c.Parts; part++ {
		_, err = h.store.change(ctx, &command.Approve{Who: askerOf(ctx).credential, ID: q.ID, Part: part})
	}
	if err != nil {
		return c.Proposal, err
	}
	return h.head(ctx, q.ID)
}

func (h stewardAdmin) giveBack(ctx context.Context, q admin.Decision) (p directory.Proposal, _ error) {
	c := &command.Return{Who: askerOf(ctx).credential, ID: q.ID, Reason: q.Reason}
	if _, err := h.store.change(ctx, c); err != nil {
		return p, err
	}
	return h.head(ctx, q.ID)
}

func (h stewardAdmin) machines(ctx context.Context) (admin.Machines, error) {
	all, err := readFresh(ctx, h.store, state.Machines)
	if a := askerOf(ctx); a.Account != "" && !slices.Contains(a.Roles, directory.Operator) {
		all = slices.DeleteFunc(all, func(m directory.Machine) bool { return m.Account != a.Account })
	}
	slices.SortStableFunc(all, func(a, b directory.Machine) int { return cmp.Compare(a.Login, b.Login) })
	return admin.Machines{Machines: all, Servers: h.member.addresses().String()}, err
}

func (h stewardAdmin) admit(ctx context.Context, q admin.MachineRequest) (out admin.Machines, _ error) {
	a := askerOf(ctx)
	c := &command.AdmitMachine{Who: a.credential, Key: q.Key, Account: a.Account, Label: q.Label}
	if a.Account == "" {
		owner, err := h.store.who(ctx, q.Who)
		if err != nil {
			return out, err
		}
		c.Account = owner.ID
	}
	if _, err := h.store.change(ctx, c); err != nil {
		return out, err
	}
	return h.machines(ctx)
}

func (h stewardAdmin) revoke(ctx context.Context, q admin.MachineRequest) (struct{}, error) {
	_, err := h.store.change(ctx, &command.RevokeMachine{Who: askerOf(ctx).credential, Key: q.Key})
	return struct{}{}, err
}
