package simulator_test

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory"
	"motcua/node/dossier"
)

// historyOf tells the model what has happened to a dossier, and where its steps are done.
func (t *turn) historyOf(d *toldDossier, v chainView) model.History {
	h := v.history()
	for _, s := range v.Steps {
		step := model.Step{ID: s.ID, Kind: s.Kind, Office: string(s.Office), HasNode: t.hasNode(s.Office)}
		h.Route = append(h.Route, t.published().StepOf(d.procedure, step))
	}

	asked := 0
	for i, e := range h.Events {
		if e.Event == "asked" {
			h.Events[i].Form = d.formOf(v, e.Event, asked)
			asked++
		}
	}
	return h
}

// history has the events of a dossier, without its route and what was typed.
func (v chainView) history() model.History {
	h := model.History{Office: string(v.at), Rejects: v.Outcome == "rejected"}
	if n := len(v.Results); n > 0 {
		h.OnPaper = v.Results[n-1].Paper != ""
		h.Recalled = len(v.validResults()) == 0
	}

	h.Results, h.Desk = len(v.Results), v.Delivery.Desk
	for _, result := range v.Results {
		if result.Paper != "" {
			h.Sheets++
		}
	}

	for _, line := range v.timeline {
		action := model.Action{At: line.At, Event: line.Event}
		h.Events = append(h.Events, model.Event{Action: action, Office: string(line.Office), Step: line.Step})
	}
	return h
}

// checkPositions holds the phase, holder and punctuality of each dossier against the model.
// All have just been looked up, by the laws of [casesTheme].
func (t *turn) checkPositions() {
	exports := map[directory.OfficeCode]exportedDossiers{}
	for _, d := range t.cases.readable {
		t.whereLeft(d, func() {
			v := d.seen
			if exports[v.at] == nil {
				exports[v.at] = t.exportOf(v.at)
			}
			t.checkPosition(d, v, exports[v.at])
		})
	}
}

// checkPosition fails only at a difference that stays, because a transfer may arrive between two reads.
func (t *turn) checkPosition(d *toldDossier, v chainView, exported exportedDossiers) {
	const attempts = 3
	for attempt := 1; ; attempt++ {
		err := t.comparePosition(d, v, exported[v.ID])
		if err == nil {
			return
		}
		if attempt == attempts {
			t.fail("%s of %s: %v: %v, on the route %v", d.name(), d.procedure, err, v.timeline, v.Steps)
		}

		time.Sleep(time.Second)
		v = t.lookUp(d)
		exported = t.exportOf(v.at)
	}
}

// comparePosition reads a dossier in its keeper's API and export. It reads every portal too if the dossier has moved.
func (t *turn) comparePosition(d *toldDossier, v chainView, exported map[string]string) error {
	history := t.historyOf(d, v)
	entries, unknown := t.entriesOf(d, v)
	history.Entries = entries
	want := t.published().PositionAt(history, time.Now())
	if !t.reach.canAnswer("phases", cmp.Or(unknown, want.Unknown)) {
		return nil
	}
	t.noteRarePosition(want)

	shown := model.Position{Phase: v.Phase, OnPaper: v.HolderName != ""}
	if !v.Status.Ended() || v.Phase == "uncertified" { // else the API says who had it last
		shown.Holder = string(v.Holder)
	}
	if shown != want {
		return fmt.Errorf("the API of %s says %+v, want %+v", v.at, shown, want)
	}

	judged := t.judge(d, v)
	if err := judged.compareExport(want, exported); err != nil {
		return fmt.Errorf("the export of %s: %w", v.at, err)
	}
	if want == d.tracked.position && judged == d.tracked.judged {
		return nil
	}

	for _, code := range t.running() {
		if err := t.compareTrack(code, d, want, judged); err != nil {
			return fmt.Errorf("the portal of %s: %w", code, err)
		}
	}
	d.tracked = trackedAs{want, judged}
	return nil
}

// trackedAs is what the model said of a dossier when the portals were last asked.
type trackedAs struct {
	position model.Position
	judged   punctuality
}

// noteRarePosition lets the report say how often the seeds reach what few dossiers come to.
func (t *turn) noteRarePosition(p model.Position) {
	if slices.Contains([]string{"unsigned", "on_its_way", "recalled", "procedure_changed", "unanswered"}, p.Phase) {
		t.reach.noteAnswer("phase "+p.Phase, true)
	}
	if p.OnPaper {
		t.reach.noteAnswer("holders on paper", true)
	}
}

const dependsOnArrival = "it depends on the moment at which a transfer arrives"

// punctuality is how the model judges a dossier. It is zero where the model cannot tell.
type punctuality struct {
	known   bool
	solved  string // in the export's words; "" while it is not
	overdue bool   // its clock runs, and the date that was last promised has passed
}

func (t *turn) judge(d *toldDossier, v chainView) punctuality {
	if v.Accepted.IsZero() || v.count("procedure_changed") > 0 {
		return punctuality{known: true}
	}

	e := t.expect(d, v)
	earliest, latest := judgeNow(e.earliest), judgeNow(e.latest)
	unknown := e.unjudged()
	if unknown == "" && (e.onItsWay || earliest != latest) {
		unknown = dependsOnArrival
	}
	if !t.reach.canAnswer("punctuality", unknown) {
		return punctuality{}
	}
	return latest
}

func judgeNow(m model.Dossier) punctuality {
	words := map[string]string{"before": "Trước hạn", "on-time": "Đúng hạn", "late": "Quá hạn"}
	now := time.Now()
	return punctuality{
		known:   true,
		solved:  words[m.Timeliness(now.Add(time.Millisecond))],
		overdue: m.Settled.IsZero() && !m.Stands() && now.After(m.Promised),
	}
}

func (p punctuality) compareExport(want model.Position, row map[string]string) error {
	phase := want.Phase
	if phase == "unanswered" { // a row changes with an action, and not with time
		phase = "supplement"
	}

	err := errors.Join(differs("phase", row["ma_giai_doan"], phase),
		differs("holder", row["ma_co_quan_dang_xu_ly"], want.Holder))
	if p.known {
		err = errors.Join(err, differs("punctuality", row["tien_do"], p.solved))
	}
	return err
}

// compareTrack reads a dossier at the portal of an office, if that reaches the keeper.
func (t *turn) compareTrack(code directory.OfficeCode, d *toldDossier, want model.Position, p punctuality) error {
	if !t.isOnline(code) || !t.isOnline(d.seen.at) {
		return nil
	}

	track, err := t.node(code).Portal.Track(t.t.Context(), d.seen.Code, d.applicant.Identity[8:])
	t.reach.noteAnswer("phases at portals", err == nil && track.Fresh)
	if err != nil || !track.Fresh {
		return nil
	}

	if want.Phase == "unsigned" { // the applicant is not to come yet
		want.Phase = "decided"
	}
	s := track.Summary().At(time.Now())
	shown := model.Position{Phase: string(s.Phase), Holder: s.Holder.Office, OnPaper: s.Holder.Body != ""}

	err = differs("position", shown, want)
	if p.known {
		err = errors.Join(err, differs("overdue", s.Overdue(time.Now()), p.overdue))
	}
	return err
}

func differs[T comparable](what string, got, want T) error {
	if got == want {
		return nil
	}
	return fmt.Errorf("%s = %+v, want %+v", what, got, want)
}

// leaveUnsigned has the office without a token decide a dossier. Its sheet waits until the pile is signed for another.
func (t *turn) leaveUnsigned() {
	const pension = "1.014027" // the office drafts its decision
	d := t.newApplication(t.procedureOf(pension))
	d.keeper = islandCommune
	d.inCharge = islandCommune
	d.leftUnsigned = true

	t.receiveAtCounter(d)
	v := t.workOn(d, allSteps, dossier.StatusDone)
	t.checkPosition(d, v, t.exportOf(v.at))
}
