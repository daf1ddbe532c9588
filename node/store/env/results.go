package env

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/resultkind"
)

// ResultKinds says where the results of the dossiers come from that were accepted on a day. Do not modify it.
func (r *Routes) ResultKinds(on directory.Date) resultkind.Book {
	a, _ := r.Catalogue.Annex(resultkind.Annex, on)
	book := parsed(&r.results, a.Body, func() resultkind.Book { return resultkind.Read(a.Body) })
	return book.WithTemplates(r.Catalogue, on)
}

// Register is the decision of a procedure that a ministry's register issues, for dossiers accepted on a day.
func (r *Routes) Register(p directory.Procedure, on directory.Date) (out dossier.Register) {
	result := r.ResultKinds(on).Of(p.Code)
	for _, st := range p.Route {
		if st.Kind == directory.StepDecide && result.At(st.ID).Kind == resultkind.Register {
			out = dossier.Register{Step: st.ID, Name: result.System.Name.VI}
		}
	}
	return out
}
