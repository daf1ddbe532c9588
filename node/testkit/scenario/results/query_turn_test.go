package results_test

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/correction"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/approval"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

func (c *signingOffice) hasToDo(a directory.Account, chain digest.Digest) bool {
	lines := officetest.MustOf(c.Lists.List(c.t.Context(), a, query.Filter{ToDo: true})).Lines
	return slices.ContainsFunc(lines, func(l query.Line) bool { return l.Chain == chain })
}

func (c *signingOffice) asks(chain digest.Digest) {
	must(c.t, c.Acts.Ask(c.t.Context(), c.head, chain, officetest.Demand(officetest.NoForm), ""))
}

func (c *signingOffice) undoes(k action.Kind, chain digest.Digest) {
	step := dossier.LastUndoable(c.state(chain)).Step
	must(c.t, c.Results.Undo(c.t.Context(), c.head, k, chain, step, "Nhầm", ""))
}

func TestEveryOpenDossierIsOnSomebodysList(t *testing.T) {
	const author, desk, signatory, colleague = "author", "desk", "signatory", "colleague"
	misnamed := func(a *dossier.Applicant) { a.Name = "Nguyễn Thị Ảnh" }
	states := []struct {
		name, whose string
		reach       func(*signingOffice) digest.Digest
	}{
		{"a proposal", signatory, func(c *signingOffice) digest.Digest { return c.proposed().Chain }},
		{"a proposal before a correction", author, func(c *signingOffice) digest.Digest {
			chain := c.proposed().Chain
			c.correct(chain, misnamed)
			return chain
		}},
		{"a proposal before a supplement", author, func(c *signingOffice) digest.Digest {
			chain := c.proposed().Chain
			c.asks(chain)
			c.Province.Replies(c.Code, officetest.Applicant, c.state(chain).Code)
			c.Province.Carry()
			return chain
		}},
		{"a proposal that is saved again and not proposed", author, func(c *signingOffice) digest.Digest {
			chain := c.proposed().Chain
			c.correct(chain, misnamed)
			must(c.t, c.propose(chain, func(e *approval.Edit) { e.Propose = false }))
			return chain
		}},
		{"an undone decision", author, func(c *signingOffice) digest.Digest {
			chain := c.approvedByPen()
			c.undoes(action.DecisionUndone, chain)
			return chain
		}},
		{"a reopened decision", author, func(c *signingOffice) digest.Digest {
			chain := c.approvedByPen()
			is := c.state(chain).Issues[0]
			must(c.t, c.Results.Recall(c.t.Context(), c.head, chain, is.Files[0].Blob, "Nhầm", ""),
				c.Endings.Reopen(c.t.Context(), c.head, chain, is.Step, "Nhầm", ""))
			return chain
		}},
		{"a proposal that an older release left outdated", author, func(c *signingOffice) digest.Digest {
			chain := c.proposed().Chain
			c.correct(chain, misnamed)
			asBefore := func(h *store.Handling) { *h = store.Handling{Proposed: h.Back} }
			must(c.t, c.Store.Update(c.t.Context(), func(t *store.Tx) error { return t.Rows().Handle(chain, asBefore) }),
				c.Proposals.Drafts.ReturnOutdated(c.t.Context(), digest.Digest{}))
			return chain
		}},
		{"a reply that is awaited", "", func(c *signingOffice) digest.Digest {
			chain := c.accepted()
			c.asks(chain)
			return chain
		}},
		{"a reply that is overdue", desk, func(c *signingOffice) digest.Digest {
			chain := c.accepted()
			c.asks(chain)
			c.Province.Now = c.Province.Now.AddDate(0, 0, 15)
			return chain
		}},
		{"an unsigned result", signatory, (*signingOffice).approvedByPen},
		{"a recalled result", signatory, func(c *signingOffice) digest.Digest {
			chain := c.approvedWith(officetest.PDF)
			must(c.t, c.Results.Recall(c.t.Context(), c.head, chain, c.state(chain).Results[0].Blob, "Nhầm", ""))
			return chain
		}},
		{"the work of somebody who has left", colleague, func(c *signingOffice) digest.Digest {
			chain := c.accepted()
			toNobody := func(h *store.Handling) { h.Officer = "id-gone" }
			must(c.t, c.Store.Update(c.t.Context(), func(t *store.Tx) error { return t.Rows().Handle(chain, toNobody) }))
			return chain
		}},
	}

	for _, s := range states {
		t.Run(s.name, func(t *testing.T) {
			c := newCommune(t)
			staff := map[string]directory.Account{
				author:    c.specialist,
				colleague: c.Province.Staff("dongnghiep", c.Code, directory.Specialist),
				desk:      c.Province.Staff("motcua", c.Code, directory.DeskOfficer),
				signatory: c.Province.Staff("lanhdao", c.Code, directory.Signatory),
			}
			c.Accounts.RefreshStaff(t.Context())
			chain := s.reach(c)

			for who, a := range staff {
				mayShare := s.whose == colleague // the common queue
				if got, want := c.hasToDo(a, chain), who == s.whose; got != want && (want || !mayShare) {
					t.Errorf("it is on the list of the %s: %t, want %t", who, got, want)
				}
			}
			if row := officetest.MustOf(c.Ledger.Load("test", chain)).Row; s.whose == author && row.Proposed() {
				t.Error("it is said to wait for a signature")
			}
		})
	}
}

func TestThePartsOfADossierAreOnSomebodysList(t *testing.T) {
	p, ctx := officetest.NewProvince(t), t.Context()
	_, _, h, asked := p.UnderWay()
	p.Carry()
	at := func(code directory.OfficeCode) *signingOffice {
		author := p.Staff("chuyenvien"+string(code), code, directory.Specialist)
		return &signingOffice{Node: p.Offices[code], t: t, specialist: author, head: p.Officer(code)}
	}
	root, part := at(officetest.Commune), at(officetest.District)
	must(t, part.Acts.Receive(ctx, part.head, asked.ID, ""), part.propose(asked.ID))

	e := correction.Edit{Was: h.State.Details(), Now: h.State.Details(), Reason: "Gõ nhầm"}
	e.Now.Applicant.Name = "Nguyễn Thị Ảnh"
	must(t, root.Corrections.Correct(ctx, root.head, h.State.Chain, e, ""))
	p.Carry()
	if !part.hasToDo(part.specialist, asked.ID) {
		t.Error("a correction at the root has not returned the draft of a part to its author")
	}

	must(t, part.Acts.SendBack(ctx, part.head, asked.ID, []dossier.Want{officetest.NoForm}, "", ""))
	p.Carry()
	if !root.hasToDo(root.specialist, h.State.Chain) {
		t.Error("the wish of a part is on no list at the root")
	}
}
