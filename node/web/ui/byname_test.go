package ui

import "testing"

func TestFieldsAreFoundByName(t *testing.T) {
	for _, fields := range [][]Field{{{Name: "from"}, {Name: "to"}}, {{Name: "to"}, {Name: "from"}}} {
		Named(fields, "to").Focus = true
		for _, f := range Beside(fields, []Problem{{"", "all"}, {"to", "first"}, {"to", "second"}}) {
			if want := map[string]string{"to": "first"}[f.Name]; f.Error != want || f.Focus != (f.Name == "to") {
				t.Errorf("%+v", f)
			}
		}
	}
	defer func() {
		if recover() == nil {
			t.Error("a field was found that the form does not have")
		}
	}()
	Named([]Field{{Name: "from"}}, "form")
}
