package nationmock

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"sort"
	"time"

	"motcua/node/integration/national"
)

// The letters of this file are those of the mailbox. It was seen in no real adapter, and is kept for the settings of
// release 0.2.

// number is greater than all before, also than those of an earlier run.
func (n *Nation) number() int64 {
	n.data.Last = max(n.data.Last+1, n.config.Now().UnixMilli())
	return n.data.Last
}

func (n *Nation) now() national.Time { return national.TimeOf(n.config.Now().UnixMilli()) }

// Post has a letter wait for the province, whatever its body is.
func (n *Nation) Post(kind, office, code string, body any) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.post(kind, office, code, body)
}

func (n *Nation) post(kind, office, code string, body any) {
	b, _ := json.Marshal(body) // what cannot be written is a letter without a body
	out := []national.Letter{{Kind: kind, Office: office, Code: code, Body: b}}
	if n.strikes(Doubled, 1) {
		out = append(out, out[0])
	}
	first := slices.IndexFunc(n.data.Letters, func(l national.Letter) bool { return l.Code == code })
	if first >= 0 && n.strikes(Disorder, 1) {
		out = append(out, n.data.Letters[first])
	}
	for _, l := range out {
		l.Number = n.number()
		n.data.Letters = append(n.data.Letters, l)
	}
}

func (n *Nation) letters(after int64, most int) []national.Letter {
	all := n.data.Letters
	all = all[sort.Search(len(all), func(i int) bool { return all[i].Number > after }):]
	out := append([]national.Letter{}, all[:min(len(all), max(most, 1), 100)]...)
	if len(out) > 1 && n.strikes(Disorder, 1) {
		slices.Reverse(out)
	}
	return out
}

// Paper keeps a file for a filing or a wish to name.
func (n *Nation) Paper(name, requirement string, b []byte) national.Paper {
	n.mu.Lock()
	defer n.mu.Unlock()
	id := fmt.Sprint("T", n.number())
	n.data.Files[id] = b
	return national.Paper{ID: id, Name: name, Requirement: requirement}
}

func (n *Nation) newCode(prefix string) string {
	return fmt.Sprintf("%s-%s-%08d", prefix, n.now()[2:8], n.number()%(24*time.Hour).Milliseconds())
}

// File hands a dossier in at the Portal, and returns its code there.
func (n *Nation) File(office string, f national.Filing) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	f.Code, f.Filed, f.State, f.Channel = n.newCode("G01.000"), n.now(), national.Filed, "2"
	n.hold(f.Dossier)
	n.post(national.KindFiling, office, f.Code, f)
	return f.Code
}

// Ministry has a ministry's system tell of a dossier, and returns its code. With the code of an earlier one, only the
// state changes.
func (n *Nation) Ministry(office string, d national.Dossier) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	if old := n.data.Dossiers[d.Code]; old != nil {
		old.State = d.State
		d = old.Dossier
	}
	d.Code, d.Accepted = cmp.Or(d.Code, n.newCode(office)), cmp.Or(d.Accepted, n.now())
	d.Due = cmp.Or(d.Due, national.TimeOf(n.config.Now().AddDate(0, 0, 7).UnixMilli()))
	if d.Procedure == "" {
		d.Procedure, d.Title, d.Channel = "1.004222", "Đăng ký thường trú", "2"
	}
	if d.State == national.Done {
		d.Settled = cmp.Or(d.Settled, n.now())
	}
	n.hold(d)
	n.post(national.KindForeign, office, d.Code, national.Foreign{Dossier: d, System: "Bộ Công an", Changed: n.now()})
	return d.Code
}
