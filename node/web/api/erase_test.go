package api

import (
	"testing"

	"motcua/node/dossier/form"
)

func TestInACorrectionNullTakesAnAnswerBack(t *testing.T) {
	const text = `{"type": "string", "title": "T", "maxLength": 9}`
	f, err := form.Compile([]byte(`{"type": "object", "additionalProperties": false, "properties": {"a": ` + text +
		`, "b": ` + text + `, "g": {"type": "object", "title": "G", "additionalProperties": false, "properties": {"c": ` +
		text + `}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	given, err := typing{erases: true}.read(f, []byte(`{"a": null, "g": null}`))
	got, problems := f.Change([]byte(`{"a":"1","b":"2","g":{"c":"3"}}`), given)
	if string(got) != `{"b":"2"}` || err != nil || len(problems) > 0 {
		t.Errorf("%s %v %v", got, problems, err)
	}
}
