package api

import (
	"cmp"
	"net/http"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/casework/messaging"
	"motcua/node/dossier/action"
	"motcua/node/store/blob"
)

func (s *service) addMessages() {
	const rights = "It takes one of the roles [desk specialist signatory], and a key that sees all personal data."
	add(s, operation{
		ID: "listUnanswered", Route: "GET /messages", Summary: "List the dossiers whose applicant waits for an answer",
		Doc: "The longest wait comes first. It has the dossiers in which the key has a role.",
	}, s.listUnanswered)
	add(s, operation{
		ID: "getMessages", Route: "GET /dossiers/{id}/messages", Summary: "Read the messages of a dossier",
		Doc: "The applicant sees this access. Personal data that the key does not see is left out.",
	}, s.getMessages)
	add(s, operation{
		ID: "sendMessage", Route: "POST /dossiers/{id}/messages", Summary: "Write to the applicant",
		Doc: "Signs the event message_sent. It stops no clock and asks for no supplement: the action ask does. " + rights,
	}, s.sendMessage)
	add(s, operation{
		ID: "settleMessages", Route: "POST /dossiers/{id}/messages/settle",
		Summary: "Mark that the applicant's messages need no answer", Doc: "Signs the event message_settled. " + rights,
	}, s.settleMessages)
}

type unansweredList struct {
	Items []unansweredLine `json:"items"`
}

type unansweredLine struct {
	ID    digest.Digest `json:"id"`
	Since time.Time     `json:"since"`
	Count int           `json:"unanswered"`
}

type messageThread struct {
	Messages   []threadMessage `json:"messages" doc:"Oldest first."`
	Unanswered int             `json:"unanswered"`
	Seen       int             `json:"seen" doc:"Give it back with an answer."`
}

type threadMessage struct {
	ID     digest.Digest        `json:"id"`
	From   string               `json:"from" doc:"applicant or office."`
	At     time.Time            `json:"at" doc:"When it was written."`
	Office directory.OfficeCode `json:"office" doc:"Where it was written."`
	Name   string               `json:"name,omitempty"`
	Text   string               `json:"text,omitempty"`
	Files  []messageFile        `json:"files" doc:"They are no documents of the dossier."`
	State  string               `json:"state" doc:"waiting, declined, recorded, unanswered, answered or settled."`
	Why    string               `json:"declined,omitempty" doc:"Why the root has not recorded it."`
}

type messageFile struct {
	ID        digest.Digest `json:"id" doc:"For GET /dossiers/{id}/files/{file}."`
	Name      string        `json:"name,omitempty"`
	MediaType string        `json:"media_type"`
	Size      int64         `json:"size" doc:"Bytes."`
}

type seenInput struct {
	Seen int `json:"seen" doc:"Of the thread as you have read it. Messages that came later stay unanswered."`
}

type messageInput struct {
	Text  string        `json:"text" min:"1" doc:"The applicant reads it."`
	Files []namedUpload `json:"files,omitempty"`
	seenInput
}

func (s *service) listUnanswered(c *call, _ none) (unansweredList, error) {
	all, err := s.office.Messages.Waits(s.actor(c))
	return unansweredList{each(all, func(w messaging.Wait) unansweredLine {
		return unansweredLine{w.Row.Chain, local(w.Since), w.Count}
	})}, err
}

func (s *service) getMessages(c *call, in dossierPath) (messageThread, error) {
	row, err := s.find(c, in.ID)
	if err != nil {
		return messageThread{}, err
	}
	reader := s.reader(c)
	v, err := s.office.Desk.Dossier(c.ctx, reader, row.Chain)
	if err != nil {
		return messageThread{}, err
	}
	t, err := s.office.Messages.ForDesk(reader, v)
	return messageThread{each(t.Entries(), c.messageOf), t.Unanswered(), t.Seen()}, err
}

func (c *call) messageOf(e messaging.Entry) threadMessage {
	out := threadMessage{
		ID: e.ID, From: "office", At: local(e.At.Time()), Office: e.Office.Code, Name: c.name(e.Name),
		Text: c.private(e.Text), Files: []messageFile{}, State: string(e.State), Why: cmp.Or(e.Why.EN, e.Why.VI),
	}
	if e.Kind == action.MessageReceived {
		out.From = "applicant"
	}
	for _, f := range e.Files {
		out.Files = append(out.Files, messageFile{f.Blob, c.private(f.Name), f.MediaType, f.Size})
	}
	return out
}

func (s *service) sendMessage(c *call, in actInput[messageInput]) (messageThread, error) {
	return s.answerMessages(c, in.dossierPath, func(a directory.Account, chain digest.Digest) error {
		files := in.Body.Files
		next := func() (*blob.Upload, error) {
			if len(files) == 0 {
				return nil, nil
			}
			named := files[0]
			files = files[1:]
			return s.open(c, named)
		}
		d := messaging.Draft{Text: in.Body.Text, Files: next, Seen: in.Body.Seen, Token: c.token}
		return s.office.Messages.Answer(c.ctx, a, chain, d)
	})
}

func (s *service) settleMessages(c *call, in actInput[seenInput]) (messageThread, error) {
	return s.answerMessages(c, in.dossierPath, func(a directory.Account, chain digest.Digest) error {
		return s.office.Messages.Settle(c.ctx, a, chain, in.Body.Seen, c.token)
	})
}

// answerMessages lets a key answer only if it can read the question, and returns the thread that follows.
func (s *service) answerMessages(
	c *call, in dossierPath, do func(directory.Account, digest.Digest) error,
) (messageThread, error) {
	row, err := s.find(c, in.ID)
	if err != nil {
		return messageThread{}, err
	}
	if !c.key.Sees(apikey.PersonalAll) {
		return messageThread{}, refuse(http.StatusForbidden, "denied", "the key does not see the messages that it answers")
	}
	if err := do(s.actor(c), row.Chain); err != nil {
		return messageThread{}, err
	}
	return s.getMessages(c, in)
}
