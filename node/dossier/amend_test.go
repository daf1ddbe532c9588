package dossier

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier/action"
)

func init() {
	one, two := digest.Of([]byte("1")), digest.Of([]byte("2"))
	file := Attachment{
		Blob: one, Plain: two, Size: 9, Sealed: 25, Name: "a.pdf", MediaType: "application/pdf", Key: one[:],
	}
	sampleBodies[action.Corrected] = Corrected{RefAfter(one), "Sai năm sinh", []Attachment{file}}
	sampleBodies[action.Recalled] = Recalled{RefAfter(one), "Cấp sai thẩm quyền"}
	sampleBodies[action.AmendmentNoted] = AmendmentNoted{one, two}
}

// The chain of another office is judged by the fold alone.
func TestAResultIsAmendedOnlyWhileItCanBe(t *testing.T) {
	at := func(k action.Kind, ms int64) Signed { return Signed{Event: Event{Kind: k, At: ms}} }
	given := State{}.issued(Signed{}, "sign", make([]Attachment, 1))
	ref := given.Issues[0].Ref
	given.Head[0]++
	recalled, err := given.amend(at(action.Recalled, 5), ref, nil)
	if err != nil || !given.Issues[0].Amended.IsZero() {
		t.Fatal("the recall fails, or changes the state before it:", err)
	}
	replaced, err := recalled.amend(at(action.Corrected, 9), ref, make([]Attachment, 1))
	if err != nil || replaced.Issues[0].Amended != (Amendment{5, true}) || replaced.Issues[1].Ref == ref {
		t.Fatal(replaced.Issues, err)
	}
	for i, s := range []State{{}, recalled, replaced} {
		if _, err := s.amend(at(action.Recalled, 10), ref, nil); err == nil {
			t.Errorf("state %d takes a recall", i)
		}
	}
	if _, err := replaced.amend(at(action.Corrected, 10), ref, make([]Attachment, 1)); err == nil {
		t.Error("a result is replaced twice")
	}
}
