package edition_test

import (
	"bytes"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
)

// Amend is a shortcut. So it may take only what the long way takes, and must make the same body.
func FuzzAmend(f *testing.F) {
	var before *edition.Edition
	withCatalogue := func(e *edition.Edition) {
		e.Procedures = []directory.Procedure{{Code: "1.001193", Version: 1, Form: bytes.Repeat([]byte("form"), 200)}}
		before = e
	}
	seven := body(f, 7, withCatalogue)
	six := body(f, 6, withCatalogue)
	span, err := edition.SpanOf(before, six)
	if err != nil {
		f.Fatal(err)
	}

	held, trusted := edition.Held{Number: 6, Body: digest.Of(six)}, trust()
	trusted.Number, trusted.Digest = held.Number, held.Body
	good := encoded(f, delta(f, six, seven, 6, 7, 1, 3))
	if _, ok := edition.Amend(good, held, bytes.NewReader(six), span, trusted); !ok {
		f.Fatal("a delta that keeps the procedures is refused")
	}

	f.Add(good)
	f.Add(encoded(f, delta(f, six, seven, 6, 7, 1)))
	f.Fuzz(func(t *testing.T, b []byte) {
		amended, ok := edition.Amend(b, held, bytes.NewReader(six), span, trusted)
		if !ok {
			return
		}

		whole, err := edition.Receive(b, held, func() ([]byte, error) { return six, nil })
		if err == nil {
			_, err = whole.Verify(trusted)
		}
		if err != nil {
			t.Fatalf("Amend takes what the long way refuses: %v", err)
		}
		if !bytes.Equal(whole.Body[amended.Span.Start:amended.Span.End], six[span.Start:span.End]) {
			t.Errorf("the procedures are not at %v", amended.Span)
		}
	})
}
