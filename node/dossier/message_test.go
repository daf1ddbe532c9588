package dossier

import (
	"errors"
	"reflect"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier/action"
)

func init() {
	for _, k := range []action.Kind{action.MessageReceived, action.MessageSent, action.MessageSettled} {
		sampleBodies[k] = Messaged{signed.Record{Body: []byte("message")}}
	}
}

func sampleMessage() Message {
	return Message{
		Version: 1, Kind: action.MessageReceived, Code: submission().Code, Chain: digest.Of([]byte("root")), Office: huyen,
		At: 1_795_500_200_000, Account: "anh", Name: "Nguyễn Thị Ánh", Text: "Bao giờ có kết quả?",
		Files: []Attachment{paper(1)}, After: digest.Of([]byte("before")), Seen: 2,
	}
}

func TestGoldenMessage(t *testing.T) { goldenValue(t, "message", sampleMessage()) }

// withMessage signs a message with the key of an office, and has the root of a story record it.
func withMessage(t *testing.T, s *scenario, signer string, m Message) (Signed, State, error) {
	t.Helper()
	r, err := SignMessage(keyFor(signer), m)
	if err != nil {
		t.Fatal(err)
	}
	e, err := RecordMessage(s.root, Act{At: s.at + 1, Office: s.root.Office}, r)
	if err != nil {
		t.Fatal(err)
	}
	signed, err := Sign(keyFor(s.root.Office), e)
	if err != nil {
		t.Fatal(err)
	}
	next, err := Apply(s.root, signed)
	return signed, next, err
}

func TestAMessageChangesNothingButTheMessages(t *testing.T) {
	s, m := story(t).run("xa accept\nxa step"), sampleMessage()
	m.Chain = s.root.Chain
	e, next, err := withMessage(t, s, huyen, m)
	if err = errors.Join(err, Verify(append(s.chain, e), keys)); err != nil || next.LastAct() != s.root.Head {
		t.Fatal(next.LastAct(), err)
	}
	if got := next.Messages[0].Seen; got != 0 {
		t.Errorf("it has seen %d messages of none", got)
	}
	before := s.root
	s.root = next
	if _, _, err := withMessage(t, s, huyen, m); !errors.Is(err, ErrChain) {
		t.Errorf("recorded twice: %v", err)
	}
	next.Head, next.Length, next.At, next.Messages = before.Head, before.Length, before.At, nil
	if !reflect.DeepEqual(next, before) {
		t.Errorf("got\n%+v, want\n%+v", next, before)
	}
}

func TestNoOfficePutsWordsIntoAnothersMouth(t *testing.T) {
	s, m := story(t).run("xa accept"), sampleMessage()
	if _, _, err := withMessage(t, s, huyen, m); !errors.Is(err, ErrChain) {
		t.Errorf("a message of another dossier: %v", err)
	}
	m.Chain = s.root.Chain
	e, _, _ := withMessage(t, s, s.root.Office, m)
	if Verify(append(s.chain, e), keys) == nil {
		t.Error("a message verifies that its portal has not signed")
	}
}

func FuzzReadMessage(f *testing.F) {
	b, _ := cbor.Marshal(sampleMessage())
	f.Add(b)
	f.Fuzz(func(t *testing.T, b []byte) {
		if m, err := ReadMessage(signed.Record{Body: b}); err == nil && m.Validate() != nil {
			t.Errorf("read %+v", m)
		}
	})
}
