package intake_test

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/node/office/console"
	"motcua/node/testkit/officetest"
)

// oneProposal is a directory that has one, and answers another with errProposed.
type oneProposal struct{ admin.Case }

var errProposed = errors.New("proposed")

func (oneProposal) Post(context.Context, string, any, any) error { return errProposed }

func (d oneProposal) Get(_ context.Context, _ string, out any) error {
	switch out := out.(type) {
	case *[]directory.Proposal:
		*out = []directory.Proposal{d.Proposal}
	case *admin.Case:
		*out = d.Case
	}
	return nil
}

func TestADraftWaitsForAProposalOfTheSameTable(t *testing.T) {
	order := func(table, body string) admin.Order {
		return admin.Order{Annexes: []directory.Annex{{Name: table, Body: []byte(body)}}}
	}
	own, other := order("law", `{"acts": [1]}`), order("law", `{"acts": [2]}`)
	here := officetest.NewProvince(t).Offices[officetest.Commune].Env
	for name, c := range map[string]struct {
		first admin.Case
		want  string
	}{
		"the same table": {admin.Case{Order: other}, "Lan"},
		"another table":  {admin.Case{Order: order("cards", `{}`)}, "proposed"},
		"a repeat":       {admin.Case{Order: order("law", `{"acts":[1]}`)}, "proposed"},
		"lapsed":         {admin.Case{Order: other, Until: "2020-01-01"}, "proposed"},
		"returned": {
			admin.Case{Order: other, State: directory.ProposalReturned}, "proposed",
		},
	} {
		c.first.State = cmp.Or(c.first.State, directory.ProposalWaits)
		c.first.Role = directory.Editor
		c.first.Author.Name = "Lan"
		editors := console.Console{Env: here, As: func(directory.Account) admin.Tool { return oneProposal{c.first} }}
		err := editors.Propose(t.Context(), directory.Account{}, new(console.Draft), own)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", name, err, c.want)
		}
	}
}

func TestEditsWaitTogetherUnlessTheyChangeOneLine(t *testing.T) {
	edit := func(number, title string) admin.Order {
		tables := []directory.Annex{law.Parse(nil).With(law.Act{Number: number, Title: title}).Annex()}
		return admin.Order{Annexes: tables, Edits: console.EditsOf(tables, catalogue.Tables{})}
	}
	here := officetest.NewProvince(t).Offices[officetest.Commune].Env
	first := oneProposal{admin.Case{Order: edit("1/2030/NĐ-CP", "A")}}
	first.State, first.Role = directory.ProposalWaits, directory.Editor
	editors := console.Console{Env: here, As: func(directory.Account) admin.Tool { return first }}
	isProposed := func(number string) bool {
		err := editors.Propose(t.Context(), directory.Account{}, new(console.Draft), edit(number, "B"))
		return errors.Is(err, errProposed)
	}

	if !isProposed("2/2030/NĐ-CP") {
		t.Error("another act must wait")
	}
	if isProposed("1/2030/NĐ-CP") {
		t.Error("the same act is proposed twice")
	}
	first.Order.Edits = nil
	if isProposed("2/2030/NĐ-CP") {
		t.Error("an act is proposed beside a whole table, which would undo it")
	}
}
