package filing

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/store/env"
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

const topicCode = "filing/code"

// codeQuestion has a dossier's office send a one-time code, or with a Ticket check it.
type codeQuestion struct {
	Proof   Proof  `cbor:"1,keyasint"`
	English bool   `cbor:"2,keyasint,omitempty"`
	Ticket  string `cbor:"3,keyasint,omitempty"`
	Code    string `cbor:"4,keyasint,omitempty"`
	Last    string `cbor:"5,keyasint,omitempty"` // the end of the identity number
}

type codeAnswer struct {
	Ticket  string `cbor:"1,keyasint,omitempty"`
	Opened  Opened `cbor:"2,keyasint,omitzero"`
	Refusal uint8  `cbor:"3,keyasint,omitempty"` // an index of codeRefusals
}

// codeRefusals are append only.
func codeRefusals() []error {
	return []error{nil, account.ErrNotSent, account.ErrManyCodes, account.ErrWrongCode, account.ErrOldCode}
}

// SendCode is [account.Codes.AskToOpen] at the office that has withheld a dossier.
func (g *Guests) SendCode(ctx context.Context, l i18n.Lang, office string, p Proof) (ticket string, _ error) {
	a, err := g.askAboutCode(ctx, office, codeQuestion{Proof: p, English: l == i18n.EN})
	return a.Ticket, err
}

// OpenByCode is [account.Codes.Open] at that office, which then tells what the proof opens.
func (g *Guests) OpenByCode(ctx context.Context, office string, p Proof, ticket, code, last string) (Opened, error) {
	a, err := g.askAboutCode(ctx, office, codeQuestion{Proof: p, Ticket: ticket, Code: code, Last: last})
	a.Opened.Office = office
	return a.Opened, err
}

// codeTime gives the other office the time to reach its provider of SMS.
const codeTime = 25 * time.Second

func (g *Guests) askAboutCode(ctx context.Context, office string, q codeQuestion) (codeAnswer, error) {
	ctx, cancel := context.WithTimeout(ctx, codeTime)
	defer cancel()

	a, err := peer.CallPatiently[codeAnswer](ctx, g.Asker, office, topicCode, q)
	if code := directory.CodeOf(err); code == directory.Denied || code == directory.Exhausted {
		return a, fmt.Errorf("ask %s about a one-time code: %w", office, err)
	}
	if err != nil || int(a.Refusal) >= len(codeRefusals()) {
		return a, env.NoAnswerFrom("office " + office)
	}
	return a, codeRefusals()[a.Refusal]
}

// CodeModule declares how this office sends and checks one-time codes for guests at other portals.
func CodeModule(g *Guests, codes *account.Codes) module.Module {
	serve := func(ctx context.Context, from string, q codeQuestion) (codeAnswer, error) {
		a, err := g.answerAboutCode(ctx, codes, from, q)
		if i := slices.IndexFunc(codeRefusals(), func(r error) bool { return errors.Is(err, r) }); i > 0 {
			return codeAnswer{Refusal: uint8(i)}, nil
		}
		return a, err
	}
	return module.Module{Name: "filing-codes", Questions: peer.Topics{topicCode: forOffices(g.Env, serve)}}
}

func (g *Guests) answerAboutCode(
	ctx context.Context, codes *account.Codes, from string, q codeQuestion,
) (a codeAnswer, _ error) {
	found, err := g.find(ctx, from, q.Proof)
	if err != nil {
		return a, err
	}
	if found.Submission == "" {
		return a, errNoFit
	}

	guest := g.AsCitizen(found.Who).Account
	guest.ID = directory.AccountID(found.Submission + " " + string(guest.ID)) // ties the code to this dossier
	if q.Ticket == "" {
		l := i18n.VI
		if q.English {
			l = i18n.EN
		}
		a.Ticket, err = codes.AskToOpen(ctx, l, guest, q.Proof.Code)
		return a, err
	}

	if !slices.Contains(codes.SentTo(q.Ticket), guest.ID) {
		return a, account.ErrOldCode
	}
	if err := codes.Open(guest, q.Ticket, q.Code, q.Last); err != nil {
		return a, err
	}
	return codeAnswer{Opened: found}, nil
}
