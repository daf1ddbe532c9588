// Package selfaudit runs the checks of package consistency for one office, and keeps the last report.
//
// A whole audit reads all records. The nightly one reads what has changed since the last audit, and all that differed
// then. It finds changed dossiers by the store's feed, which no clock can disturb. An audit writes nothing but its
// report.
package selfaudit

import (
	"context"
	"fmt"
	"runtime/debug"

	"motcua/node/store/consistency"
	"motcua/node/store/env"
)

// Auditor audits an office. Its state is in the store, so several may work at once.
type Auditor struct {
	*env.Env
	// Checks lists those of all services.
	Checks func() []consistency.Check
}

// Whole audits all records.
func (a Auditor) Whole(ctx context.Context) (Report, error) { return a.audit(ctx, lastAudit{}) }

// Changes audits what has changed since the last audit. Where that is not known, it audits all records.
func (a Auditor) Changes(ctx context.Context) (Report, error) {
	last, err := readLast(a.Store)
	if err != nil {
		return Report{}, err
	}
	return a.audit(ctx, last)
}

func (a Auditor) audit(ctx context.Context, last lastAudit) (Report, error) {
	now, err := a.bookmark() // first, so that the next audit sees the work that is done during this one
	if err != nil {
		return Report{}, fmt.Errorf("audit: %w", err)
	}
	scopes := a.scopes(ctx, last, now)
	report := Report{Office: a.Code, At: a.Now().Unix(), Whole: true}
	for _, check := range a.Checks() {
		result := Result{Name: check.Name, Title: check.Title,
			Differences: []consistency.Difference{}}
		scope, err := scopes.of(ctx, check.Name)
		if err == nil {
			err = a.run(ctx, check, scope, &result.Findings)
		}
		if ctx.Err() != nil {
			return Report{}, ctx.Err()
		}
		if err != nil {
			result.Error = err.Error()
		}
		report.add(result)
		report.Whole = report.Whole && scope.Whole
	}
	if err := a.save(ctx, last, lastAudit{Bookmark: now, Report: report}); err != nil {
		a.Log.Error("the report of the audit is not stored", "err", err)
	}
	return report, nil
}

// run turns a panic into an error: a check meets the very records that no other code expects.
func (a Auditor) run(
	ctx context.Context, c consistency.Check, s consistency.Scope, f *consistency.Findings,
) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v", cause)
			a.Log.Error("a check of the audit has panicked", "err", err, "stack", string(debug.Stack()))
		}
	}()
	return c.Run(ctx, s, f)
}
