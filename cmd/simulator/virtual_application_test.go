package simulator_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/replication/bundle"
)

// An application is what the world's first citizen has handed in.
type application struct {
	alias string // the code of the submission
	code  string // of the dossier, once it is accepted
}

// apply hands in an application for an office at a portal.
func (w *world) apply(procedure string, portal, to directory.OfficeCode) *application {
	w.t.Helper()
	alias, err := w.submit(w.t.Context(), 0, portal, to, procedure)
	w.fatal(err)
	return &application{alias: alias}
}

// lineOf returns the line of an application in an office's lists.
func (w *world) lineOf(a *application, at directory.OfficeCode) (query.Line, error) {
	lines, err := w.toDo(w.t.Context(), at)
	if err != nil {
		return query.Line{}, err
	}

	i := slices.IndexFunc(lines, func(l query.Line) bool { return l.Code == a.alias || a.code != "" && l.Code == a.code })
	if i < 0 {
		return query.Line{}, fmt.Errorf("%s is not in the lists of %s", a.alias, at)
	}
	return lines[i], nil
}

// process has an office do what its lists ask for, and checks that it is these actions in this order. It waits for
// the application to arrive.
func (w *world) process(a *application, at directory.OfficeCode, kinds ...action.Kind) {
	w.t.Helper()
	for i, want := range kinds {
		step := fmt.Sprintf("action %d of %d at %s", i+1, len(kinds), at)
		var line query.Line
		w.fatal(eventually(patientFor, step, func() (err error) {
			line, err = w.lineOf(a, at)
			return err
		}))

		kind, err := w.handle(w.t.Context(), at, line)
		if err != nil {
			w.t.Fatalf("%s: %v", step, err)
		}
		if kind != want {
			w.t.Fatalf("%s: the desk offers kind %d, want %d", step, kind, want)
		}
		a.code = w.said.Accepted[a.alias]
	}
}

// awaitOutbox waits until an office's outbox holds so many transfers.
func (w *world) awaitOutbox(at directory.OfficeCode, want int) {
	w.t.Helper()
	w.fatal(eventually(patientFor, "the outbox of "+string(at), func() error {
		strip, err := w.node(at).Sendings.Strip()
		if err == nil && strip.Waiting != want {
			err = fmt.Errorf("transfers = %d, want %d", strip.Waiting, want)
		}
		return err
	}))
}

// writeBundle returns what an office writes on a USB drive for another.
func (w *world) writeBundle(from, to directory.OfficeCode) []byte {
	w.t.Helper()
	bundle, err := w.ask(string(from), http.MethodGet, "/bundle?to="+string(to), nil)
	w.fatal(err)
	return bundle
}

// readBundle has an office read a bundle. It checks how many transfers are taken, and why each other one is refused.
func (w *world) readBundle(carried []byte, at directory.OfficeCode, taken int, refused ...string) {
	w.t.Helper()
	r := askAdmin[bundle.Summary](w, string(at), "/bundle", carried)
	if r.Error != "" || !r.Complete {
		w.t.Fatalf("the bundle is not read to its end: %+v", r)
	}
	if r.Parcels != taken {
		w.t.Fatalf("transfers taken = %d, want %d: %+v", r.Parcels, taken, r)
	}
	if !slices.EqualFunc(r.Faults, refused, strings.Contains) {
		w.t.Fatalf("refused for %q, want %q", r.Faults, refused)
	}
}

// myDossier returns what the applicant is shown at a portal, by either code of the application.
func (w *world) myDossier(portal directory.OfficeCode, code string) (query.Dossier, error) {
	c, err := w.citizen(0, portal)
	if err != nil {
		return query.Dossier{}, err
	}
	return w.node(portal).Portal.MyDossier(w.signedIn(c), c, code)
}

// awaitStatus waits until a portal shows the applicant a status, either as fresh or as the last that it knows.
func (w *world) awaitStatus(a *application, portal directory.OfficeCode, want dossier.Status, fresh bool) {
	w.t.Helper()
	w.fatal(eventually(patientFor, fmt.Sprintf("%q at %s, fresh: %v", want, portal, fresh), func() error {
		v, err := w.myDossier(portal, a.alias)
		if err == nil && (v.Status != want || v.Fresh != fresh) {
			err = fmt.Errorf("it shows %q as of %v from %s", v.Status, v.AsOf, v.Source)
		}
		return err
	}))
}

// checkResult has the applicant download the result at a portal.
func (w *world) checkResult(a *application, portal directory.OfficeCode) {
	w.t.Helper()
	var v query.Dossier
	w.fatal(eventually(patientFor, "the result", func() (err error) { // the directory learns the code a moment later
		v, err = w.myDossier(portal, a.code)
		if err == nil && len(v.Results) != 1 {
			err = fmt.Errorf("results = %d, want 1", len(v.Results))
		}
		return err
	}))

	c, err := w.citizen(0, portal)
	w.fatal(err)
	_, file, err := w.node(portal).Portal.File(w.signedIn(c), c, a.code, v.Results[0].Blob)
	w.fatal(err)
	defer file.Close()

	got, err := io.ReadAll(file)
	w.fatal(err)
	if want := paper("quyết định"); !bytes.Equal(got, want) {
		w.t.Fatalf("downloaded %d bytes, not the %d of the result", len(got), len(want))
	}
}
