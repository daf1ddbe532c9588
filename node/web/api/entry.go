package api

import (
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/env"
)

type resultKind struct {
	Kind     string         `json:"kind" doc:"own: the office's document. register: from a ministry's. Else unknown."`
	Register string         `json:"register,omitempty" doc:"Its id, such as civil_status, land or business."`
	Name     directory.Text `json:"register_name,omitzero"`
	Step     string         `json:"step,omitempty" doc:"The decision that the register issues."`
	Order    []string       `json:"order,omitempty" doc:"Ids of the form, in the register's order, where that is known."`
}

func resultKindOf(routes *env.Routes, p directory.Procedure) resultKind {
	r := routes.ResultKinds(routes.Today()).Of(p.Code)
	return resultKind{string(r.Kind), r.System.ID, r.System.Name, routes.Register(p, routes.Today()).Step, r.Order}
}

type registerEntry struct {
	Step     string         `json:"step"`
	Register string         `json:"register" doc:"Its name in Vietnamese."`
	Number   string         `json:"number,omitempty"`
	Volume   string         `json:"volume,omitempty"`
	Day      directory.Date `json:"day" format:"date"`
	File     dossierFile    `json:"file"`
}

func (c *call) entryOf(e query.Entry) registerEntry {
	return registerEntry{e.Step, e.Register, c.private(e.Number), c.private(e.Volume), e.Day, c.fileOf(e.File)}
}

type entryInput struct {
	Number string         `json:"number" min:"1" max:"60" doc:"That the ministry's register has given."`
	Volume string         `json:"volume,omitempty" max:"60"`
	Day    directory.Date `json:"day" format:"date"`
	File   *namedUpload   `json:"file,omitempty" doc:"It becomes the result. Left out, the recorded one stays."`
	noteInput
}

func (x *actCall) recordEntry(in entryInput) error {
	file, err := x.enclosure(in.File)
	if err != nil {
		return err
	}
	entry := dossier.Registered{
		Number: input.Line(in.Number), Volume: input.Line(in.Volume), Day: in.Day, Note: input.Text(in.Note),
	}
	return x.office.Registry.Issue(x.ctx, x.actor, x.chain, entry, file, x.token)
}
