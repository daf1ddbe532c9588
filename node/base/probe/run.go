package probe

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"
)

// Patience is how long one system may take for all its checks.
const Patience = 40 * time.Second

// grace is how long a probe has after its time to say what it found until then.
const grace = 2 * time.Second

// Run tries all configured systems side by side. The results are in the order of the systems, and hold no secret of
// any of them, nor one of the further secrets.
func Run(ctx context.Context, systems []System, further ...string) []Result {
	secrets := slices.Clone(further)
	for _, s := range systems {
		secrets = append(secrets, s.Secrets...)
	}
	redact := redactor(secrets)
	results := make([]Result, len(systems))
	var work sync.WaitGroup
	for i, s := range systems {
		results[i] = Result{System: redact(s.Name), Configured: s.Try != nil, Command: s.Command}
		if s.Try == nil {
			continue
		}
		work.Go(func() {
			for _, f := range try(ctx, s) {
				f.Check, f.Says, f.Remedy = redact(f.Check), redact(f.Says), redact(f.Remedy)
				results[i].Findings = append(results[i].Findings, f)
			}
			results[i].Verdict = worst(results[i].Findings)
		})
	}
	work.Wait()
	return results
}

// try returns in time even if the probe does not. A fault in a probe does not stop the node.
func try(ctx context.Context, s System) []Finding {
	const check = "trying it"
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	found := make(chan []Finding, 1)
	go func() {
		defer func() {
			if fault := recover(); fault != nil {
				found <- []Finding{{check, Differs, fmt.Sprint("the check has failed: ", fault), SendReport}}
			}
		}()
		found <- s.Try(ctx)
	}()
	select {
	case all := <-found:
		return all
	case <-time.After(Patience + grace):
		return []Finding{Unreachable(check, context.DeadlineExceeded)}
	}
}

// SendReport is the remedy where a system speaks otherwise than its adapter, and no setting helps.
const SendReport = "Check the address. If it is right, send this report to the makers of motcua."

// worst returns Untried only where nothing was tried.
func worst(findings []Finding) Verdict {
	for _, v := range []Verdict{Differs, Silent, Agrees} {
		for _, f := range findings {
			if f.Verdict == v {
				return v
			}
		}
	}
	return Untried
}
