package bridge

import (
	"cmp"
	"context"
	"net/url"
	"path"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/integration/national"
)

// complete turns an office's record into what the nation gets: with the nation's codes, and the addresses of files.
func (s *sending) complete(ctx context.Context) error {
	d := &s.Dossier
	for i := range s.Steps {
		s.Steps[i].Code = d.Code
	}
	if s.StepsOnly {
		return nil
	}
	if d.Identity = s.TechID; s.TechID != "" {
		d.Verified = "1"
	}
	if !s.fromPortal() {
		d.Place = "2"
	}
	if err := s.addAddresses(ctx); err != nil {
		return err
	}
	entry, err := shelfOf(s.Bridge).entryOf(ctx, s.nation, d.Procedure)
	ours, _ := s.Catalogue.Current(d.Procedure, s.Today())
	addCodes(d, entry, ours, s.Routes.Cards().Of(ours).ResultCodes)
	return err
}

// addAddresses replaces tokens by addresses. A paper without a token, which release 0.2 reports, is left out.
func (s *sending) addAddresses(ctx context.Context) error {
	d := &s.Dossier
	d.Papers = slices.DeleteFunc(d.Papers, func(p national.Paper) bool { return p.URL == "" })
	if len(d.Papers)+len(d.Results) == 0 {
		return nil
	}
	key, err := s.ticketKey(ctx)
	folder, ends := s.Portal+ResultPath+url.PathEscape(d.Code)+"/", s.Now().Add(s.nation.client.Settings().AddressLife())
	for i, p := range d.Papers {
		d.Papers[i].URL = folder + key.ticket(d.Code, p.URL, ends.Unix())
	}
	for i, r := range d.Results {
		d.Results[i].URL = folder + key.ticket(d.Code, r.URL, ends.Unix())
	}
	return err
}

// addCodes sets the national codes that the nation's entry or the catalogue's card gives. Others stay empty.
func addCodes(d *national.Dossier, entry national.Procedure, ours directory.Procedure, onCard []string) {
	if len(entry.Fields) > 0 {
		d.Field, d.FieldName = cmp.Or(entry.Fields[0].Code, d.Field), cmp.Or(entry.Fields[0].Name, d.FieldName)
	}
	names := map[string]string{}
	for _, r := range ours.Requirements {
		names[r.ID] = r.Name.VI
	}
	for i, p := range d.Papers {
		d.Papers[i].Requirement = entry.PaperCode(names[p.Requirement])
	}
	for i, f := range d.Fees {
		d.Fees[i] = entry.Coded(f)
	}
	if d.State == national.Stopped { // a letter of rejection is none of the procedure's results
		return
	}
	for i, r := range d.Results {
		name := strings.TrimSuffix(r.Name, path.Ext(r.Name))
		d.Results[i].Code = cmp.Or(entry.ResultCode(name), soleResult(entry, ours, onCard))
	}
}

// soleResult is the code of what a procedure with one decision gives, "" if that is not certain.
func soleResult(entry national.Procedure, ours directory.Procedure, onCard []string) string {
	others := slices.DeleteFunc(slices.Clone(ours.Route), func(s directory.Step) bool {
		return s.Kind == directory.StepDecide
	})
	switch named := entry.ResultCode(ours.Result.VI); {
	case len(ours.Route)-len(others) != 1:
		return ""
	case named != "":
		return named
	case len(entry.Results) == 1 && entry.Results[0].Code != "":
		return entry.Results[0].Code
	case len(entry.Results) <= 1 && len(onCard) == 1:
		return onCard[0]
	}
	return ""
}
