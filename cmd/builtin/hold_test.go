package builtin

import (
	"fmt"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/server"
)

func TestAFormThatANodeCannotReadReplacesNone(t *testing.T) {
	version := func(code string, n uint32) directory.Procedure { return directory.Procedure{Code: code, Version: n} }
	have := catalogue.Tables{
		Procedures: []directory.Procedure{version("birth", 1), version("flat", 1)},
		Annexes:    []directory.Annex{{Name: "guides"}},
	}
	p := server.Publication{
		Procedures: []directory.Procedure{version("birth", 2), version("flat", 2), version("lacking", 1)},
		Annexes:    []directory.Annex{{Name: "guides"}, {Name: "words"}},
	}
	got := fmt.Sprint(HoldBack(&p, have, []string{"birth", "lacking"}))
	for _, x := range p.Procedures {
		got += " " + x.Code
	}
	for _, a := range p.Annexes {
		got += " " + a.Name
	}
	if got != "1 flat lacking words" {
		t.Error(got)
	}
}
