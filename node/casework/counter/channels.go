package counter

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// ChannelsAnnex names the annex that says what the State takes online only.
const ChannelsAnnex = "channels"

//go:embed channels.json
var builtinChannels string

// BuiltinChannels is the body that holds while none is published.
func BuiltinChannels() []byte { return []byte(builtinChannels) }

type channels struct {
	OnlineOnly []struct {
		Procedure string           `json:"procedure"`
		Valid     directory.Period `json:"valid"`
		Basis     string           `json:"basis"`
	} `json:"online_only"`
}

// OnlineOnly is the legal basis by which a procedure is taken online only today, "" if it is not. Receive takes paper
// all the same: whether a case is an exception is for the officer to judge.
func (r *Reception) OnlineOnly(procedure string) (basis string) {
	body, today := BuiltinChannels(), r.Today()
	if a, published := r.Catalogue.Annex(ChannelsAnnex, today); published {
		body = a.Body
	}
	var all channels
	if err := json.Unmarshal(body, &all); err != nil {
		r.Log.Error("the published annex channels cannot be read", "err", err)
		return ""
	}
	for _, v := range all.OnlineOnly {
		if v.Procedure == procedure && v.Valid.Contains(today) {
			return v.Basis
		}
	}
	return ""
}

// LintChannels checks the body that an editor has written.
func LintChannels(body []byte, t catalogue.Tables) (out []catalogue.Finding) {
	var all channels
	if err := catalogue.DecodeStrictly(body, &all); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	for i, v := range all.OnlineOnly {
		found := func(code catalogue.Fault, member string, args ...string) {
			path := fmt.Sprintf("online_only[%d].%s", i, member)
			out = append(out, catalogue.Finding{Code: code, Path: path, Args: args})
		}
		if !slices.ContainsFunc(t.Procedures, func(p directory.Procedure) bool { return p.Code == v.Procedure }) {
			found(catalogue.NotInCatalogue, "procedure", v.Procedure)
		}
		if err := v.Valid.Validate(); err != nil {
			found(catalogue.BadAnnex, "valid", err.Error())
		}
		if v.Basis == "" {
			found(catalogue.AnnexText, "basis")
		}
	}
	return out
}
