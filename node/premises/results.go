package premises

import (
	"bytes"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/resultkind"
)

// parsedResults is the annex that was read last, with its published body.
type parsedResults struct {
	body []byte
	book resultkind.Book
}

// ResultKinds says where the results of the dossiers come from that were accepted on a day. Do not modify it.
func (r *Routes) ResultKinds(on directory.Date) resultkind.Book {
	a, _ := r.Catalogue.Annex(resultkind.Annex, on)
	last := r.results.Load()
	if last == nil || !bytes.Equal(last.body, a.Body) {
		last = &parsedResults{a.Body, resultkind.Read(a.Body)}
		r.results.Store(last)
	}
	return last.book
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
