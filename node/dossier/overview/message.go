package overview

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Message is a [dossier.Message] without the keys of its files.
type Message struct {
	ID     digest.Digest `cbor:"1,keyasint"`
	Kind   action.Kind   `cbor:"2,keyasint"`
	At     Millis        `cbor:"3,keyasint"` // when it was written
	Office Ref           `cbor:"4,keyasint"` // where
	Name   string        `cbor:"5,keyasint"`
	Text   string        `cbor:"6,keyasint,omitempty"`
	Files  []File        `cbor:"7,keyasint,omitempty"`
	Seen   int           `cbor:"8,keyasint,omitempty"`
}

// MessageOf takes the keys out of a message.
func MessageOf(id digest.Digest, m dossier.Message) Message {
	return Message{id, m.Kind, Millis(m.At), RefTo(m.Office), m.Name, m.Text, Files(m.Files), int(m.Seen)}
}

// Messages are those of a root chain, in the order in which it has recorded them.
func Messages(s dossier.State) (out []Message) {
	for _, m := range s.Messages {
		out = append(out, MessageOf(m.ID, m.Message))
	}
	return out
}

// Unanswered are the places of the applicant's messages that no officer has answered or marked.
func Unanswered(all []Message) (places []int) {
	seen := 0
	for _, m := range all {
		seen = max(seen, m.Seen)
	}
	for i, m := range all {
		if i >= seen && m.Kind == action.MessageReceived {
			places = append(places, i)
		}
	}
	return places
}

// DropMessages takes the messages out of a sheet and its history.
func (s *Overview) DropMessages() {
	s.Messages = nil
	s.History = slices.DeleteFunc(slices.Clone(s.History), func(e Event) bool { return e.Kind.OfMessages() })
}
