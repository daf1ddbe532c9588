package dossier

import "testing"

func TestAnExcerptChangesOnlyTheWantedAnswers(t *testing.T) {
	var s State
	s.Submission.Answers = []byte(`{"a":"<x>","g":{"b":1,"c":2},"h":{"d":3}}`)
	s.Pause.Wants = []Want{{Field: "g.b"}, {Field: "h.d"}, {Field: "i.e"}, {Title: "a"}}

	got := s.answersAfter(Reply{Excerpt: true, Answers: []byte(`{"a":"y","g":{"b":4},"i":{"e":5}}`)})
	if want := `{"a":"<x>","g":{"b":4,"c":2},"i":{"e":5}}`; string(got) != want {
		t.Errorf("answers = %s, want %s", got, want)
	}
}
