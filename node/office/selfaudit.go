package office

import (
	"slices"

	"motcua/node/internal/records/reconcile"
	"motcua/node/internal/records/selfaudit"
)

// SelfAudit returns what audits the office, with the checks of all its services.
func (o *Office) SelfAudit() selfaudit.Auditor {
	return selfaudit.Auditor{Premises: o.Premises, Checks: o.audits}
}

func (o *Office) audits() (all []reconcile.Check) {
	for _, m := range slices.Concat(o.coreModules(), o.featureModules(), o.Arrivals.added.All()) {
		all = append(all, m.Audits...)
	}
	return all
}
