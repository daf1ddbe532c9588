package store

import (
	"bytes"

	"motcua/crypto/digest"
)

// Notice is what an applicant is told of an event by one channel: a message to be sent, or what became of it. The
// address is looked up when the notice is sent. Package mail gives channels and news their meaning. Times are Unix
// milliseconds.
type Notice struct {
	Chain   digest.Digest `cbor:"1,keyasint"`
	Event   digest.Digest `cbor:"2,keyasint"`
	Channel uint8         `cbor:"3,keyasint"`
	News    uint8         `cbor:"4,keyasint"`
	At      int64         `cbor:"5,keyasint"` // of the event
	State   NoticeState   `cbor:"6,keyasint"`
	When    int64         `cbor:"7,keyasint"`           // when it is to be tried, or was settled
	Tries   int           `cbor:"8,keyasint,omitempty"` // that were refused
	Code    string        `cbor:"9,keyasint,omitempty"` // of the last refusal

	// Place is 0 for the dossier's contact, and counts its agents from 1. An agent's notice tells of the event About,
	// and its Event only names it.
	Place   int           `cbor:"445,keyasint,omitempty"`
	About   digest.Digest `cbor:"446,keyasint,omitzero"`
	Refused string        `cbor:"447,keyasint,omitempty"` // the address, once it was given up as no good
}

// NoticeState is how far a notice has come. Append only.
type NoticeState uint8

// The states.
const (
	NoticeWaits     NoticeState = 1
	NoticeSent      NoticeState = 2
	NoticeOvertaken NoticeState = 3 // by later news, before it was sent
	NoticeRefused   NoticeState = 4 // the address is no good
	NoticeLate      NoticeState = 5 // it could not be sent in time
)

// Put stores a notice in place of its earlier state.
func (ns Notices) Put(n Notice) error { return ns.tx.put(noticeKey(n), n) }

func noticeKey(n Notice) key { return append(tNotice.of(n.Chain).id(n.Event), n.Channel) }

// The lists of notices with which somebody has something to do: this node, or an officer.
const (
	listWaits  = 1
	listFailed = 2
)

func noticeList(channel uint8, list byte) key { return append(tNoticeList.key(), channel, list) }

// entry is the place of a notice in its list, nil for none.
func (n Notice) entry() key {
	switch n.State {
	case NoticeWaits:
		return noticeList(n.Channel, listWaits).time(n.When).id(n.Chain).id(n.Event)
	case NoticeRefused, NoticeLate:
		return noticeList(n.Channel, listFailed).late(n.When).id(n.Chain).id(n.Event)
	}
	return nil
}

// Of returns the notices about a chain, at most n.
func (ns Notices) Of(chain digest.Digest, n int) ([]Notice, error) {
	return collect[Notice](ns.tx, tNotice.of(chain), nil, n)
}

// Due returns at most n notices of a channel that are to be tried before a time, the earliest first.
func (ns Notices) Due(channel uint8, before int64, n int) ([]Notice, error) {
	return ns.noticesIn(noticeList(channel, listWaits), noticeList(channel, listWaits).time(before), channel, n)
}

// Failed returns at most n notices of a channel that were given up after a time, the last first.
func (ns Notices) Failed(channel uint8, after int64, n int) ([]Notice, error) {
	return ns.noticesIn(noticeList(channel, listFailed), noticeList(channel, listFailed).late(after), channel, n)
}

// noticesIn reads a list up to an end.
func (ns Notices) noticesIn(list, end key, channel uint8, n int) (out []Notice, err error) {
	err = ns.tx.scan(list, nil, func(k key) (bool, error) {
		if len(out) >= n || bytes.Compare(k, end) >= 0 {
			return false, nil
		}
		about := Notice{Chain: tail(k[:len(k)-digest.Size]), Event: tail(k), Channel: channel}
		v, ok, err := load[Notice](ns.tx, noticeKey(about))
		if ok && bytes.Equal(v.entry(), k) {
			out = append(out, v)
		}
		return true, err
	})
	return out, err
}
