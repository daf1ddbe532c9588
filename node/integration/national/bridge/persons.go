package bridge

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

func mirrorSearch() lifecycle.Search {
	read := func(_ *store.Tx, m Mirror) ([]lifecycle.Record, error) { return []lifecycle.Record{m.asRecord()}, nil }
	return lifecycle.Rows("ministry_dossier", lifecycle.Book(mirrors), read).Indexed(findMirrors)
}

// mirrorLog names the access log of a mirror.
func mirrorLog(code string) digest.Digest { return digest.Of([]byte(string(mirrors) + code)) }

func (m Mirror) asRecord() lifecycle.Record {
	return lifecycle.Record{
		At: m.Accepted, Code: m.Code, What: directory.Text{VI: m.Title, EN: m.Title},
		Persons: []dossier.Applicant{{Name: m.Applicant, Identity: m.Identity, Phone: m.Phone}},
		Readers: lifecycle.Readers{Procedure: m.Procedure, Log: mirrorLog(m.Code)},
	}
}

func findMirrors(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	words := normalize.Words(who.Identity)
	if len(words) == 0 {
		return nil, nil
	}
	codes, err := byWord.List(t, words[len(words)-1]+" ", lifecycle.MaxFound)
	for _, code := range codes {
		m, _, err := mirrors.Get(t, code)
		if err != nil {
			return nil, err
		}
		all = append(all, m.asRecord())
	}
	return all, err
}
