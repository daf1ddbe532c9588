package admin

import (
	"bytes"
	"testing"

	"motcua/directory"
	"motcua/directory/command"
)

func TestALargeDraftGoesWithItsProposal(t *testing.T) {
	o := Order{
		Terms:   directory.Terms{Author: "Hà", Decision: "1/QĐ"},
		Annexes: []directory.Annex{{Name: "cases", Body: []byte("{}")}},
		Draft:   bytes.Repeat([]byte("0123456"), command.MaxBytes/3),
	}
	changes, err := o.Commands("1")
	if err != nil {
		t.Fatal(err)
	}

	var parts []command.Inner
	for i, c := range changes {
		part, err := command.Wrap(c)
		if err != nil {
			t.Fatal(err)
		}
		parts = append(parts, part)

		propose := &command.Propose{Proposal: directory.Proposal{ID: "1", Parts: 1, Terms: o.Terms}, Change: part}
		if _, err := command.Encode(command.RequestID{1}, 1, propose); err != nil {
			t.Errorf("part %d: %v", i, err)
		}
	}

	c, err := CaseOf(directory.Proposal{}, parts)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(c.Order.Draft, o.Draft) {
		t.Errorf("draft = %d bytes, want the same %d", len(c.Order.Draft), len(o.Draft))
	}
}
