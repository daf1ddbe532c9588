package env

import (
	"time"

	"motcua/directory"
	"motcua/directory/reform"
	"motcua/node/dossier"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/terms"
	"motcua/replication"
)

// Routes places the steps of procedures at offices, and knows who stands for an office that has closed.
type Routes struct {
	*Env

	rules, departments annexCache
}

// PlanNow places the steps of a submission's procedure, as if this office accepted it today.
func (r *Routes) PlanNow(s dossier.Submission) (dossier.Plan, error) {
	p, err := r.procedure(s.Procedure, s.ProcVersion, s.Local, s.Portal)
	if err != nil {
		return dossier.Plan{}, err
	}

	selected := r.Terms(p, terms.Filed(s)).Case
	pl, err := r.planWith(selected, p, s, string(r.Code), string(r.Code), r.Today())
	pl.WithoutNode = r.withoutNode(pl.Places, string(r.Code))
	pl.Tariffs = r.Tariffs(s.FeeDay())
	return pl, err
}

// PlanOf is the plan of a root chain: by the date on which it began and the office that began it, and with the steps
// that were already asked for where they were. Nothing is planned for a submission that was handed over and nobody has
// accepted.
func (r *Routes) PlanOf(root dossier.State) (dossier.Plan, error) {
	if root.Status == dossier.StatusSubmitted {
		return dossier.Plan{}, nil
	}
	p, err := r.procedure(root.Procedure, root.ProcVersion, root.Submission.Local, root.Office, root.Origin)
	if err != nil {
		return dossier.Plan{}, err
	}

	begun := directory.DateOf(time.UnixMilli(root.Begun))
	pl, err := r.planWith(root.Case, p, root.Submission, root.Origin, root.Office, begun)
	if err != nil {
		return pl, err
	}
	pl.Tariffs = r.Tariffs(root.Submission.FeeDay())
	pl = pl.Asked(root)
	pl.WithoutNode = r.withoutNode(pl.Places, root.Office)
	return pl, nil
}

// planWith is begunBy for a case, which may send steps to a branch.
func (r *Routes) planWith(
	c *dossier.Case, p directory.Procedure, s dossier.Submission, origin, root string, on directory.Date,
) (dossier.Plan, error) {
	pl, err := r.begunBy(terms.Adjust(p, s.Filer, c), s, origin, root, on)
	pl.Case = c

	for i := range pl.Places {
		office := string(c.OfficeOf(p.Route[i].ID))
		switch office {
		case "":
		case origin:
			pl.Places[i] = root
		default:
			pl.Places[i] = r.HeirFor(office, s, root)
		}
	}
	return pl, err
}

// withoutNode names the offices that have never had a node. It is nil if there are none.
func (r *Routes) withoutNode(offices []string, root string) (names map[string]string) {
	for _, office := range offices {
		if office == root || office == string(r.Code) {
			continue
		}
		if _, err := r.Directory.Resolve(replication.Name(office)); err == nil {
			continue
		}
		if names == nil {
			names = map[string]string{}
		}
		names[office] = r.Ref(office, r.Today()).Name.VI
	}
	return names
}

// begunBy places the steps of a dossier that an office accepted on a date and another has now. The offices are those
// of that date; what is not there any more today is done by who has taken it over. Where the submission was handed
// over, a level that is not above who accepted it is looked for above the office that it was for: the version of the
// procedure may be from before a reform.
func (r *Routes) begunBy(
	p directory.Procedure, s dossier.Submission, origin, root string, on directory.Date,
) (dossier.Plan, error) {
	if other := s.ForAnother(); other != "" {
		return r.placedFor(p, s, other, root, on)
	}
	pl, err := r.placed(p, s, origin, root, on)
	if err != nil && s.Office != origin {
		return r.placed(p, s, s.Office, root, on)
	}
	return pl, err
}

// placedFor places the steps as the office in charge would, and leaves the return with the one that received.
func (r *Routes) placedFor(
	p directory.Procedure, s dossier.Submission, inCharge, root string, on directory.Date,
) (dossier.Plan, error) {
	pl, err := r.placed(p, s, inCharge, r.HeirFor(inCharge, s, ""), on)
	if err == nil {
		pl.Places[len(pl.Places)-1] = root
	}
	return pl, err
}

// placed places the steps for an office that has taken over what another began.
func (r *Routes) placed(
	p directory.Procedure, s dossier.Submission, origin, root string, on directory.Date,
) (dossier.Plan, error) {
	x := matterOf(p, s, root)
	pl, err := dossier.NewPlan(p, root, func(l directory.LevelID) (string, error) {
		return r.ancestor(origin, x, l, on)
	})
	pl.Course, pl.Register = r.Course(p, on), r.Register(p, on)
	for i, st := range p.Route {
		if err == nil && st.Level == "" && st.Office != "" {
			pl.Places[i] = string(r.Heirs().Heir(st.Office, x))
		}
	}
	return pl, err
}

// procedure is the one that a submission has brought along, or else the catalogue's. One that the directory has lost
// is fetched from the offices that have the dossier.
func (r *Routes) procedure(
	code string, version uint32, entered *localterms.Entry, offices ...string,
) (directory.Procedure, error) {
	if entered != nil {
		return r.entered.Learn(entered), nil
	}

	p, ok := r.Catalogue.Procedure(code, version)
	if !ok && isRetired(&p) {
		return p, errRetired(&p)
	}
	if !ok {
		r.Kept.Want(code, version, offices...)
		return p, directory.Errorf("find procedure", directory.NotFound,
			"version %d of procedure %s is not in this node's edition %d: connect it to the directory, "+
				"or read a newer edition from a USB drive", version, code,
			r.Directory.Number())
	}
	return p, nil
}

// ancestor is the office above at a level, or the office itself where it has that level: above the office that began a
// dossier on the date, or above the one that it is at now. Where a decision that was published later closed the office
// before that date, its last day counts. What was for an office or a level that is gone is done by its heir.
func (r *Routes) ancestor(origin string, x reform.Matter, l directory.LevelID, on directory.Date) (string, error) {
	if f, ok := r.Directory.Office(directory.OfficeCode(origin)); ok && f.Valid.To != "" {
		on = min(on, f.Valid.To)
	}
	then, known := directory.Ancestor(directory.OfficeCode(origin), l, on, r.Directory.Office)
	if known && r.IsOpen(then) {
		return string(then), nil
	}
	if now, ok := directory.Ancestor(x.Root, l, r.Today(), r.Directory.Office); ok {
		return string(now), nil
	}
	heirs := r.Heirs()
	if heir := heirs.Heir(then, x); heir != then {
		return string(heir), nil
	}
	if heir, ok := heirs.Step(l, x); ok {
		return string(heir), nil
	}
	if known {
		return string(then), nil
	}
	if head, ok := r.Branches(on).Head(l); ok {
		return string(heirs.Heir(head, x)), nil
	}
	return "", directory.Errorf("place step", directory.NotFound, "no office of level %s above %s on %s in edition %d",
		l, origin, on, r.Directory.Number())
}

// Receives tells whether an office is open and has a node to which something can be sent.
func (r *Routes) Receives(office string) bool {
	p, err := r.Directory.Resolve(replication.Name(office))
	return r.IsOpen(directory.OfficeCode(office)) && (office == string(r.Code) || err == nil && p.Keys != nil)
}

// IsOpen tells whether an office is there today.
func (r *Routes) IsOpen(code directory.OfficeCode) bool {
	f, ok := r.Directory.Office(code)
	return ok && f.Valid.Contains(r.Today())
}

// StandsFor is who does today what an office did: itself, or the one that took it over. Of several it is the first,
// if a plan has closed the office. Else it stays with the office, whose node may still finish what it has.
func (r *Routes) StandsFor(code directory.OfficeCode) directory.OfficeCode {
	return r.Heirs().Heir(code, reform.Matter{})
}

// Addressee is whom to write to in the place of an office: itself, or who took it over once its machine is no more.
func (r *Routes) Addressee(office string) string {
	if !r.IsGone(office) {
		return office
	}
	return string(r.StandsFor(directory.OfficeCode(office)))
}

// IsGone tells whether an office has closed and its machine is no more.
func (r *Routes) IsGone(office string) bool {
	p, err := r.Directory.Resolve(replication.Name(office))
	return (err != nil || !p.Revoked.IsZero()) && !r.IsOpen(directory.OfficeCode(office))
}
