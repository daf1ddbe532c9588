package bench

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"time"
)

const (
	// crowdSize is how many connections load the portal while the desk is timed.
	crowdSize = 128
	// deskGoal is how many times as long a page of the desk may take beside the crowd.
	deskGoal = 2
	// thinkTime lies between two pages of the desk.
	thinkTime = 50 * time.Millisecond
	// deskDossiers is how many dossiers the office has. Half of them are in progress.
	deskDossiers = 200
)

// desk times an officer's first page: alone, and beside a crowd at the portal.
func (r *portalRun) desk(ctx context.Context) error {
	desk, err := r.openDesk(ctx)
	if err != nil {
		return fmt.Errorf("open the desk: %w", err)
	}

	crowd := &site{base: r.site().base, client: loadClient(crowdSize)}
	if err := r.deskBeside(ctx, desk, "procedure pages", crowd.visits(procedurePaths(), false)); err != nil {
		return err
	}
	return r.deskBeside(ctx, desk, "pages made afresh", crowd.visits(procedurePaths(), true))
}

// openDesk gives the office dossiers and staff, and signs one officer in.
func (r *portalRun) openDesk(ctx context.Context) (*deskRun, error) {
	desk := &deskRun{
		Config: r.Config, office: r.office, password: rand.Text(),
		size: deskDossiers, open: deskDossiers / 2, now: time.Now(),
	}
	if err := desk.fill(ctx); err != nil {
		return nil, err
	}
	if err := r.office.Start(startTime); err != nil {
		return nil, err
	}
	return desk, desk.signIn(ctx)
}

// deskBeside emits the desk's times under one kind of load, and the rate that the crowd gets meanwhile.
func (r *portalRun) deskBeside(ctx context.Context, desk *deskRun, load string, visit Op) error {
	var alone, crowded []time.Duration
	rates := make([]float64, r.rounds)
	for i := range rates {
		r.Progress(fmt.Sprintf("the desk beside %s, round %d of %d", load, i+1, r.rounds))
		took, err := desk.timeFirstPage(ctx, r.load)
		if err != nil {
			return err
		}
		alone = append(alone, took...)

		var crowd sync.WaitGroup
		var errCrowd error
		crowd.Go(func() { rates[i], errCrowd = rate(ctx, crowdSize, r.warm, r.load, visit) })
		pause(ctx, r.warm)
		took, err = desk.timeFirstPage(ctx, r.load)
		crowd.Wait()
		if err := errors.Join(err, errCrowd); err != nil {
			return err
		}
		crowded = append(crowded, took...)
	}

	figure := func(statistic string, percent int) Measure {
		name := fmt.Sprintf("desk page beside %s/%d, %s", load, crowdSize, statistic)
		m := newMeasure(name, "ms", percentile(crowded, percent))
		return m.against("alone", percentile(alone, percent))
	}
	middle := figure("median", 50)
	return emitAll(r.emit,
		middle.goal("ratio <= ", deskGoal, middle.Ratio <= deskGoal),
		figure("p95", 95),
		newMeasure(fmt.Sprintf("%s beside the desk/%d", load, crowdSize), "1/s", median(rates)))
}

// timeFirstPage opens the desk's first page again and again for a time, and at least once.
func (r *deskRun) timeFirstPage(ctx context.Context, d time.Duration) (took []time.Duration, err error) {
	for end := time.Now().Add(d); len(took) == 0 || time.Now().Before(end); pause(ctx, thinkTime) {
		began := time.Now()
		if err := r.load(ctx, deskPage{}); err != nil {
			return nil, err
		}
		took = append(took, time.Since(began))
	}
	return took, nil
}
